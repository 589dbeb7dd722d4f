/** Finds the exceptions and exits behind a failed stage. They say more than the check that happened to fail. */
import type { Lesson } from '../../course/lessons/lesson.ts';
import { projectFiles } from '../../course/workspace/programs.ts';
import { describeExit, describeOutOfMemory, USE_LESS_MEMORY } from '../../stack/startup/explain-failure.ts';
import { findErrors } from '../../stack/startup/printed-error.ts';
import type { Invariant } from '../check.ts';
import type { StackContext } from '../context/context.ts';
import type { BrokenProperty, NodeError } from '../outcome.ts';
import type { Attempt } from '../run.ts';
import { NOT_IMPLEMENTED } from './not-implemented.ts';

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

/**
 * @param notRestarted the node that didn't start again, if that's why the check ended
 * @returns the fields to replace in the failure, and the first method that was called although it isn't written yet
 */
export async function findCrash(
  context: StackContext,
  lesson: Lesson,
  notRestarted: string | undefined,
): Promise<Pick<Attempt, 'stub'> & { crash: Partial<BrokenProperty> }> {
  const suspects = context.services.filter((node) => !context.record.failedDisks.has(node));
  const all = (await Promise.all(suspects.map((node) => errorsOf(node, context, lesson)))).flat();
  const bugs = all.filter(({ message }) => !NOT_IMPLEMENTED.test(message));
  const [stub] = all.flatMap(({ message, place }) => {
    const name = NOT_IMPLEMENTED.exec(message)?.[1];
    return name ? { name, place } : [];
  });
  return { stub, crash: await describeCrash(suspects, bugs, notRestarted, context) };
}

/** @returns no fields if none of these nodes has exited or printed an error from its own code */
async function describeCrash(
  suspects: readonly string[],
  errors: readonly NodeError[],
  notRestarted: string | undefined,
  { record, stack }: StackContext,
): Promise<Partial<BrokenProperty>> {
  const lastOf = (node: string) => errors.findLast((error) => error.node === node);
  if (notRestarted) return { invariant: STARTS_AGAIN, error: lastOf(notRestarted) };

  for (const node of suspects) {
    const state = await stack.state(node);
    if (state.status !== 'exited' || record.stopped.has(node)) continue;
    const expected = `${node} keeps running`;
    const outOfMemory = describeOutOfMemory(state);
    if (outOfMemory) return { invariant: FITS_IN_MEMORY, expected, seen: `it ${outOfMemory}` };
    const seen = `it exited on its own${describeExit(state)}`;
    return { invariant: KEEPS_RUNNING, expected, seen, error: lastOf(node) };
  }

  const request = record.messages.at(-1);
  const inHandler = request?.status === 500 && lastOf(request.to);
  if (inHandler) return { invariant: HANDLES_REQUESTS, error: inHandler };
  // The node might have caught and logged this one, so the failure stays what it is.
  return { error: errors.find(({ place }) => place) };
}

/** Oldest first. In a project, the place is in the learner's files whenever the stack trace has one there. */
async function errorsOf(node: string, context: StackContext, lesson: Lesson): Promise<NodeError[]> {
  const code = await context.stack.ownCode(node);
  if (!code) return [];
  const lines = await context.output(node);
  const files = projectFiles(code.folder, lesson);
  const inProject = findErrors(
    lines,
    (path) => code.isOwn(path) && files.includes(code.within(code.find(path)!)),
  );
  return findErrors(lines, code.isOwn).map((error, index) => {
    const place = inProject[index]?.place ?? error.place;
    return {
      node,
      message: [error.name, code.shorten(error.message)].filter(Boolean).join(': '),
      place: place && `${code.find(place.file)}:${place.line}`,
    };
  });
}
