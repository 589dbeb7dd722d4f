/** A verdict is about the code that it has judged, so a recording says which code that was. */
import { join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { foldersOfNodes } from '../../course/lessons/languages.ts';
import { rethrowIfBug } from '../../machine/bugs.ts';
import { Queue } from '../../machine/queue.ts';
import { codeVersion } from '../../stack/code-version.ts';
import type { AnyCode } from '../../verify/pool/code.ts';
import type { ClusterEvent } from '../model/events.ts';
import { addToRun } from './recorder.ts';

/** How often the saved code is compared with the judged code, ms. */
const COMPARE_EVERY_MS = 2_000;

/** The `codeVersion` of each folder, by its path in the course folder. */
export type Versions = Record<string, string>;

type Emit = (event: ClusterEvent) => void;

/** The versions of the nodes' code, as it's saved right now. */
export function versionsOf(target: AnyCode & { workspace: string }): Promise<Versions> {
  const folders = foldersOfNodes(target).map((folder) => relative(target.workspace, folder));
  return versionsIn(target.workspace, folders);
}

/** Adds them to a run's recording, unless the disk is full. */
export async function noteJudgedCode(workspace: string, run: string, versions: Versions): Promise<void> {
  const event = { type: 'code-judged', versions } as const;
  await addToRun(workspace, run, [{ type: 'verify', at: Date.now(), run, event }]).catch(rethrowIfBug);
}

/** @returns a function that passes events on, and adds `code-compared` whenever the last run's code changes */
export function watchJudgedCode(workspace: string, emit: Emit, signal: AbortSignal): Emit {
  let last: { run: string; versions: Versions; isSame: boolean } | undefined;
  const compare = async (judged = last) => {
    if (!judged) return;
    const { run, versions } = judged;
    const isSame = isDeepStrictEqual(await versionsIn(workspace, Object.keys(versions)), versions);
    if (isSame === judged.isSame || signal.aborted) return;
    judged.isSame = isSame;
    emit({ type: 'verify', at: Date.now(), run, event: { type: 'code-compared', isSame } });
  };
  // Comparisons take turns, so that a slow one can't overwrite a later one.
  const turns = new Queue();
  const timer = setInterval(() => turns.run(compare), COMPARE_EVERY_MS);
  signal.addEventListener('abort', () => clearInterval(timer));
  return (event) => {
    emit(event);
    if (event.type !== 'verify' || event.event.type !== 'code-judged') return;
    last = { run: event.run, versions: event.event.versions, isSame: true };
    void turns.run(compare);
  };
}

async function versionsIn(workspace: string, folders: readonly string[]): Promise<Versions> {
  const versions: Versions = {};
  for (const folder of folders) versions[folder] = await codeVersion(join(workspace, folder));
  return versions;
}
