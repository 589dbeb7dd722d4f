/** Shared servers often limit a process's addresses (`ulimit -v`). If a new thread finds none left, Node aborts. */
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { orUndefined } from './or-undefined.ts';
import { UserError } from './user-error.ts';

const GB = 2 ** 30;
/** In bytes. Only Linux has such a limit. */
const LIMIT = orUndefined(() =>
  Number(/address space +(\d+)/.exec(readFileSync('/proc/self/limits', 'utf8'))![1]),
);

/** The `resourceLimits` of every thread. By default, each would reserve half a GB more. */
export const THREAD_LIMITS = { codeRangeSizeMb: 64 };

/** How many threads can do useful work at once. */
export const PARALLELISM = LIMIT && LIMIT < 8 * GB ? 1 : availableParallelism();

/** Keeps WebAssembly from reserving all that's left. @throws UserError `address-limit` if that's too little anyway */
export function fitAddressSpace(): void {
  if (LIMIT === undefined) return;
  process.getBuiltinModule('node:v8').setFlagsFromString('--wasm-max-mem-pages=2048');
  if (LIMIT > 3.5 * GB) return;
  throw new UserError("This machine's limits are too low for dsc.", {
    code: 'address-limit',
    why: `A program may reserve only ${(LIMIT / GB).toFixed(1)} GB of memory here, and dsc needs 4.`,
    fix: 'Raise the limit, and then run the command again: ulimit -v unlimited',
  });
}
