import { passesInTurn, THERE_AND_BACK } from '../../suites/there-and-back.ts';

passesInTurn(THERE_AND_BACK, 'python');
