/** Finds the exceptions and exits behind a failed check. They say more than the check that happened to fail. */
import { describeExit, describeOutOfMemory, USE_LESS_MEMORY } from '../../stack/startup/explain-failure.ts';
import { findErrors } from '../../stack/startup/printed-error.ts';
import type { Invariant } from '../check.ts';
import type { StackContext } from '../context/context.ts';
import type { Mismatch } from '../outcome.ts';
import type { Attempt } from '../run.ts';
import { isFromStub, NOT_IMPLEMENTED, stubsIn } from './not-implemented.ts';
import { isBadValue, type TracedError } from './traced-error.ts';

const KEEPS_RUNNING: Invariant = {
  property: 'A node never crashes',
  hint: 'Fix this first, because everything else may follow from it. Any request to another node can fail, even one that your code never waits for.',
};

const FITS_IN_MEMORY: Invariant = { property: 'A node stays within its memory limit', hint: USE_LESS_MEMORY };

const STARTS_AGAIN: Invariant = {
  property: 'A node starts again after it has been stopped',
  hint: "What did the node find in `DATA_DIR`? After a crash, whatever it hadn't synced can be missing or cut off.",
};

const HANDLES_REQUESTS: Invariant = {
  property: 'A node handles a request without crashing',
  hint: 'Fix this error first, because everything else may follow from it.',
};

/** @param notRestarted the node that didn't start again, if that's why the check ended */
export async function findCrash(
  context: StackContext,
  notRestarted: string | undefined,
): Promise<Pick<Attempt, 'asStage' | 'error' | 'stub' | 'stubFrames'>> {
  const suspects = context.services.filter((node) => !context.record.failedDisks.has(node));
  const all = (await Promise.all(suspects.map((node) => errorsOf(node, context)))).flat();
  const bugs = all.filter(({ message }) => !isFromStub(message));
  const stubs = all.filter(({ message }) => isFromStub(message));
  const { error, ...asStage } = await describeCrash(suspects, bugs, notRestarted, context);
  return { asStage, error, stub: stubs[0], stubFrames: stubs.map(({ frames }) => frames) };
}

/** The first error that a stub has caused in a check that passed. */
export async function findStub(context: StackContext): Promise<TracedError | undefined> {
  for (const node of context.services) {
    if (!stubsIn(await context.output(node))) continue;
    return (await errorsOf(node, context)).find(({ message }) => NOT_IMPLEMENTED.test(message));
  }
  return undefined;
}

/** @returns no fields if none of these nodes has exited or printed an error from its own code */
async function describeCrash(
  suspects: readonly string[],
  errors: readonly TracedError[],
  notRestarted: string | undefined,
  { record, stack }: StackContext,
): Promise<Partial<Mismatch> & Pick<Attempt, 'error'> & { invariant?: Invariant }> {
  const lastOf = (node: string) => errors.findLast((error) => error.node === node);
  if (notRestarted) return { invariant: STARTS_AGAIN, error: lastOf(notRestarted) };

  for (const node of suspects) {
    const state = await stack.state(node);
    if (state.status !== 'exited' || record.stopped.has(node)) continue;
    const expected = `${node} keeps running`;
    const outOfMemory = describeOutOfMemory(state);
    if (outOfMemory)
      return { invariant: FITS_IN_MEMORY, expected, seen: `it ${outOfMemory}`, error: lastOf(node) };
    const seen = `it exited on its own${describeExit(state)}`;
    const error = lastOf(node);
    const { hint } = error && isBadValue(error) ? HANDLES_REQUESTS : KEEPS_RUNNING;
    return { invariant: { ...KEEPS_RUNNING, hint }, expected, seen, error };
  }

  const request = record.messages.at(-1);
  const inHandler = request?.status === 500 && lastOf(request.to);
  if (inHandler) return { invariant: HANDLES_REQUESTS, error: inHandler };
  // The node might have caught and logged this one, so the failure stays what it is.
  return { error: errors.find(({ frames }) => frames.length > 0) };
}

/** Oldest first. */
async function errorsOf(node: string, context: StackContext): Promise<TracedError[]> {
  const code = await context.stack.ownCode(node);
  if (!code) return [];
  return findErrors(await context.output(node), code.isOwn).map(({ name, message, frames }) => ({
    node,
    message: [name, code.shorten(message)].filter(Boolean).join(': '),
    folder: code.folder,
    frames: frames.map(({ file, line }) => ({ file: code.within(code.find(file)!), line })),
  }));
}
