import { passesInTurn, THERE } from '../../suites/there-and-back.ts';

passesInTurn(THERE, 'python');
