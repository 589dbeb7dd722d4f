import { shareOf } from '../../../accuracy/shard.ts';
import { passesInTurn, THERE } from '../../suites/there-and-back.ts';

// Afterward, back to an earlier session of the same system, and to another system.
passesInTurn([...THERE, 8, 4], 'typescript');

// The matrix has all sessions in Python, too.
passesInTurn(shareOf(THERE, 4), 'python');
