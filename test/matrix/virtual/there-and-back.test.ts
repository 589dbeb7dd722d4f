import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { passesInTurn, THERE } from '../../suites/there-and-back.ts';

const BACK = THERE.toReversed().slice(1);

for (const language of LANGUAGES) passesInTurn([...THERE, ...BACK], language);
