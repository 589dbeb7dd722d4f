/**
 * Keeps local processes from taking the machine's memory. Node sizes its heap by the machine, so it uses
 * more than in a container. That's why `mem_limit` counts only once all nodes together use a lot.
 */
import { appendFile, mkdir, writeFile } from 'node:fs/promises';
import { join, parse } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as v from 'valibot';
import { readCache } from '../../machine/files/json-file.ts';
import { kill, memoryOf, pause } from '../../machine/processes/processes.ts';
import { type ProcessRecord, recordsFolder } from './records.ts';
import { askWhereStuck } from './stuck.ts';

const SHARED_BYTES = 2 ** 30;

/** How often to measure, and how often once half of that is used and it keeps growing, ms. */
const EVERY_MS = { usually: 250, nearLimit: 25 };

/** Anything less between two measurements isn't growth. On a Mac and on Windows, even idle nodes can use half the limit. */
const GROWTH_BYTES = 2 ** 21;

const LimitSchema = v.object({ bytes: v.optional(v.number()), isExceeded: v.boolean() });

/** Call it before each start of a node. @param home the stack's folder @param bytes undefined for no limit */
export async function writeMemoryLimit(
  home: string,
  service: string,
  bytes: number | undefined,
): Promise<void> {
  await mkdir(recordsFolder(home), { recursive: true });
  await writeFile(fileOf(home, service), JSON.stringify({ bytes, isExceeded: false }));
}

/**
 * Gives a JVM the heap that it would choose in a small container: half of the limit. Otherwise, it lets garbage pile up
 * far beyond that. Other commands stay as they are, and so does one that names a size.
 */
export function withHeapLimit(command: readonly string[], bytes: number | undefined): string[] {
  const [program = '', ...args] = command;
  const isJava = parse(program).name === 'java';
  if (!bytes || !isJava || args.some((arg) => /^-Xm[sx]/.test(arg))) return [...command];
  return [program, `-Xmx${Math.ceil(bytes / 2 / 2 ** 20)}m`, ...args];
}

/** @returns the node's limit, if that's what killed its latest process */
export async function readExceededBytes(home: string, service: string): Promise<number | undefined> {
  const limit = await readCache(fileOf(home, service), LimitSchema);
  return limit?.isExceeded ? limit.bytes : undefined;
}

/** @param running the nodes that are running right now */
export async function enforceMemoryLimits(home: string, running: () => ProcessRecord[]): Promise<never> {
  let before = 0;
  for (;;) {
    const nodes = running();
    const used = await memoryOf(nodes);
    const total = used.reduce((sum, bytes) => sum + bytes, 0);
    // A full or read-only disk must not stop the reaper.
    if (total > SHARED_BYTES) await Promise.allSettled(nodes.map((node, n) => enforce(home, node, used[n]!)));
    const isNearLimit = total > SHARED_BYTES / 2 && total - before > GROWTH_BYTES;
    before = total;
    await sleep(isNearLimit ? EVERY_MS.nearLimit : EVERY_MS.usually);
  }
}

async function enforce(home: string, node: ProcessRecord, usedBytes: number): Promise<void> {
  const file = fileOf(home, node.service);
  const { bytes = Infinity } = (await readCache(file, LimitSchema)) ?? {};
  if (usedBytes <= bytes) return;
  try {
    const trace = await askWhereStuck(home, node.service);
    pause(node);
    await appendFile(join(home, 'logs', `${node.service}.log`), ['', ...trace, ''].join('\n'));
    await writeFile(file, JSON.stringify({ bytes, isExceeded: true }));
  } finally {
    kill(node);
  }
}

function fileOf(home: string, service: string): string {
  return join(recordsFolder(home), `memory-${service}.json`);
}
