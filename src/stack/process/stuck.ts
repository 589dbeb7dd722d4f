/**
 * Asks a node in TypeScript or Python where it's stuck. Both load a small module first, whose thread waits for a file
 * (machine/processes/stuck-preload.ts, python/preload). It writes a stack trace next to that file, and then deletes the
 * file. The node's log won't do, because a loop can flood it.
 */
import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { rethrowIfBug } from '../../machine/bugs.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { timeoutScaleFactor } from '../../machine/load.ts';
import { withPreload } from '../../machine/processes/preload.ts';
import { until } from '../../machine/wait.ts';
import { recordsFolder } from './records.ts';

/** Programs in other languages never respond, and neither does one inside a call to the system. On an idle machine, ms. */
const RESPONDS_WITHIN_MS = 1_500;

/** Adds what a node needs for `askWhereStuck` to its environment. @param home the stack's folder */
export function askable(environment: NodeJS.ProcessEnv, home: string, service: string): NodeJS.ProcessEnv {
  return withPreload('stuck-preload', { ...environment, DSC_STUCK_FILE: fileOf(home, service) });
}

/** See `Runtime.askWhereStuck`. */
export async function askWhereStuck(home: string, service: string): Promise<string[]> {
  const file = fileOf(home, service);
  await writeFile(file, '');
  const withinMs = RESPONDS_WITHIN_MS * timeoutScaleFactor();
  const waiting = { withinMs, everyMs: 10, what: `${service} to say where it's stuck` };
  await until(() => !existsSync(file), waiting).catch(rethrowIfBug);
  const trace = await readFile(`${file}.txt`, 'utf8').catch(ifMissing(''));
  for (const each of [file, `${file}.txt`]) await rm(each, { force: true });
  return trace ? trace.split(/\r?\n/) : [];
}

function fileOf(home: string, service: string): string {
  return resolve(recordsFolder(home), `stuck-${service}`);
}
