import { leadsAgain } from '../../store/leads-again.ts';

export const check = leadsAgain(['/draft-1', '/draft-2', '/draft-3']);
