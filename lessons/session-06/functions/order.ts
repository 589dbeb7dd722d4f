import { join } from './join.ts';
import { leave } from './leave.ts';
import { onClose } from './on-close.ts';
import { onPing } from './on-ping.ts';
import { publish } from './publish.ts';
import { sweep } from './sweep.ts';

/** `onClose` comes last, because it calls `leave`. */
export const functions = [join, leave, publish, onPing, sweep, onClose];
