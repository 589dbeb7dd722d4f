import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../src/course/workspace/track.ts';
import { ProcessRuntime } from '../../src/stack/process/runtime.ts';
import { Stack } from '../../src/stack/stack.ts';
import type { Check } from '../../src/verify/check.ts';
import { verifyLive } from '../../src/verify/live-phase.ts';
import type { CheckResult } from '../../src/verify/result.ts';
import { writeSmallCluster } from './small-cluster.ts';

/**
 * Runs a check that a test defines, with one node.
 * @param settings additional environment variables for the node
 */
export async function verifyOne(
  stack: Stack,
  node: string,
  run: Check['run'],
  settings: Record<string, string> = {},
): Promise<CheckResult> {
  return (await verifyAll(stack, node, [run], settings))[0]!;
}

/** Runs several checks, one after another. */
export async function verifyAll(
  stack: Stack,
  node: string,
  runs: readonly Check['run'][],
  settings: Record<string, string> = {},
): Promise<CheckResult[]> {
  const checks: Check[] = runs.map((run, index) => ({
    id: `made-up-${index + 1}`,
    property: 'A property that a test made up',
    hints: ['There is none.', 'There is none here either.'],
    chapter: 'fundamentals/01-what-is-ds.md',
    services: [node],
    settings,
    run,
  }));
  const { results } = await verifyLive({
    lesson: await loadLesson(1),
    checks,
    stack,
    track: GUIDED,
    languages: ['typescript'],
    seed: 1,
    all: true,
    code: { typescript: '', python: '' },
    onEvent: () => {},
    signal: new AbortController().signal,
  });
  return results;
}

/**
 * Creates a small cluster of processes, without starting its nodes.
 * @returns the stack, and a function that removes it and its files
 */
export async function smallStack(): Promise<{ stack: Stack; remove: () => Promise<void> }> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-test-')));
  const { composeFile } = await writeSmallCluster(folder);
  const home = join(folder, 'home');
  const stack = await Stack.create({
    home,
    composeFile,
    variables: { COMPOSE_PROJECT_NAME: 'made-up' },
    runtime: () => new ProcessRuntime(home),
    report: () => {},
  });
  const remove = async () => {
    await stack.remove();
    await rm(folder, { recursive: true, force: true });
  };
  return { stack, remove };
}
