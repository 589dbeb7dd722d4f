/** Failures that haven't been fixed yet. Later runs reuse their seeds, so that a rare bug can't seem fixed by chance. */
import * as v from 'valibot';
import { isOfExtension } from '../course/derive/extensions.ts';
import { formatLanguages } from '../course/lessons/languages.ts';
import { stateFolder } from '../course/workspace/workspace.ts';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { readCache } from '../machine/files/json-file.ts';
import type { Plan } from '../verify/engine.ts';
import { isFailure } from '../verify/outcome.ts';
import type { VerifyResult } from '../verify/result.ts';
import type { SessionTarget } from './session-target.ts';

/** A check or function, and a seed with which it has failed, but not passed since. */
export type OpenFailure = v.InferOutput<typeof FailureSchema>;

const FailureSchema = v.object({ id: v.string(), seed: v.number() });

/** By `keyOf`, newest first. */
const FileSchema = v.record(v.string(), v.array(FailureSchema));

/** The newest open failure of this session's code, if it has one. */
export async function lastFailure(target: SessionTarget): Promise<OpenFailure | undefined> {
  const saved = await readCache(fileOf(target), FileSchema);
  return saved?.[keyOf(target)]?.[0];
}

/** Saves a run's failures, and forgets those that it has shown to be fixed. */
export async function updateFailures(
  target: SessionTarget,
  run: VerifyResult,
  phases: Plan['phases'],
): Promise<void> {
  const { seed, results, needLive } = run;
  const failed = results.filter(({ outcome }) => isFailure(outcome)).map(({ id }) => id);
  const passed = results.filter(({ outcome }) => outcome.kind === 'passed').map(({ id }) => id);
  // The failure may have been in a phase that this run left out.
  const fixed = phases === 'live' ? [] : passed.filter((id) => !needLive.includes(id));
  const isLeftOut = (id: string) => !run.extension && isOfExtension(id, target.lesson.extension);
  const isJudged = (id: string) =>
    (run.passed && !isLeftOut(id)) || fixed.includes(id) || failed.includes(id);
  const saved = (await readCache(fileOf(target), FileSchema)) ?? {};
  const older = saved[keyOf(target)]?.filter((open) => open.seed !== seed || !isJudged(open.id)) ?? [];
  saved[keyOf(target)] = [...failed.map((id) => ({ id, seed })), ...older];
  await atomicWrite(fileOf(target), `${JSON.stringify(saved, null, 2)}\n`);
}

function keyOf({ lesson, track, languages }: SessionTarget): string {
  return `${lesson.number} ${track.kind} ${formatLanguages(languages)}`;
}

function fileOf({ workspace }: SessionTarget): string {
  return stateFolder(workspace, 'failures.json');
}
