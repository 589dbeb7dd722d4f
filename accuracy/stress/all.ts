import { CATCH_UP } from './catch-up.ts';
import { ODD_INPUT } from './odd-input.ts';
import { SILENCE } from './silence.ts';
import { STEADY } from './steady.ts';

export const ATTACKS = [...STEADY, ...SILENCE, ...CATCH_UP, ...ODD_INPUT];
