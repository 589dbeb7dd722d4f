import { passesInTurn, THERE } from '../../suites/there-and-back.ts';

// Afterward, back to an earlier session of the same system, and to another system.
passesInTurn([...THERE, 8, 4], 'typescript');
