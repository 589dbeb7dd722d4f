import { CATCH_UP } from './catch-up.ts';
import { DISKS } from './disks.ts';
import { ODD_INPUT } from './odd-input.ts';
import { RING_CHANGE } from './ring-change.ts';
import { SILENCE } from './silence.ts';
import { STEADY } from './steady.ts';

export const ATTACKS = [...STEADY, ...SILENCE, ...CATCH_UP, ...ODD_INPUT, ...RING_CHANGE, ...DISKS];
