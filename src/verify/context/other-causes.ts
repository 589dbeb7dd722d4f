import { listenerOn } from '../../machine/listening.ts';
import { UserError } from '../../machine/user-error.ts';
import { READ_ONLY } from '../../stack/startup/known-causes.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import { refusedByMachine } from '../../stack/startup/refused-by-machine.ts';
import { describeCodeError } from '../../stack/startup/start-failure.ts';
import type { Inconclusive } from '../outcome.ts';
import type { StackContext } from './context.ts';
import { type PropertyBroken, TooLate } from './endings.ts';
import type { TimeoutScale } from './timeout-scale.ts';

/* What looks like a broken property can have another cause that says nothing about the learner's code. */

/** The code of the error for a node that lost its port to another program. */
export const PORT_TAKEN = 'port-taken';

/** How far two clocks can drift apart during a check without being set, ms. */
const DRIFT_MS = 20;

/**
 * @throws UserError if a node was removed, if the machine or its clock is to blame, or if another program might have
 * responded in its place
 */
export async function expectOwnNodes(context: StackContext): Promise<void> {
  for (const service of context.services) {
    if (!context.record.stopped.has(service) && (await context.stack.state(service)).status === 'absent') {
      throw new UserError(`${service} was removed during a check.`, {
        code: 'node-removed',
        why: 'No check does that, so something else must have removed it.',
        fix: 'Run dsc start, and then dsc verify again.',
      });
    }
    const refusal = refusedByMachine(service, await context.output(service));
    if (refusal) throw refusal;
  }
  if (context.begunAt !== undefined) await expectSteadyClock(context);
  const lost = await context.lostPort();
  if (!lost) return;
  const program = (await listenerOn(lost.port)) ?? 'another program';
  throw new UserError(`Port ${lost.port} was taken by ${program} while ${lost.node} was down.`, {
    code: PORT_TAKEN,
    why: `It might have responded in place of ${lost.node}, so this says nothing about your code.`,
    fix: `Run dsc verify again: ${lost.node} will get another port.`,
  });
}

/** A virtual machine's clock is set whenever it has drifted too far. Times from before and after can't be compared. */
async function expectSteadyClock({ stack, proxy }: StackContext): Promise<void> {
  const { aheadMs, toleranceMs } = await stack.clock.measure();
  const jumpMs = Math.abs(aheadMs - proxy.clock.aheadMs);
  if (jumpMs <= toleranceMs + proxy.clock.toleranceMs + DRIFT_MS) return;
  throw new UserError(`The nodes' clock jumped by ${Math.round(jumpMs)} ms during a check.`, {
    code: 'clock-jumped',
    why: "Their times don't fit together, so this says nothing about your code.",
    fix: 'Run dsc verify again.',
  });
}

/**
 * Looks for something that the nodes' images lack.
 * @returns a warning, if they lack something but nothing shows that it mattered
 * @throws ImageProblem if a node ran into it
 */
export async function checkImages(context: StackContext): Promise<string | undefined> {
  let warning: string | undefined;
  for (const node of context.services) {
    for (const problem of await context.stack.imageProblems(node, await context.output(node))) {
      if (problem.isCause) throw problem;
      warning ??= `${problem.message} ${problem.fix}`;
    }
  }
  return warning;
}

/**
 * Detects a node that tried to write to a read-only folder. Such code works everywhere except in a container.
 * @returns undefined if no node did
 */
export async function findReadOnlyFile(
  context: StackContext,
): Promise<Pick<Inconclusive, 'why' | 'next'> | undefined> {
  for (const node of context.services) {
    const output = await context.output(node);
    const line = output.find((text) => READ_ONLY.pattern.test(text));
    if (line === undefined) continue;
    const error = await context.stack.codeError(node, output);
    const what = error && READ_ONLY.pattern.test(error.message) ? describeCodeError(error) : line.trim();
    return { why: `${node} couldn't write a file: ${what}`, next: READ_ONLY.fix };
  }
  return undefined;
}

/**
 * Detects a node whose code might be too new for its container.
 * @returns undefined unless a node in an older image has printed an error that fits
 */
export async function findTooNewCode(
  context: StackContext,
): Promise<Pick<Inconclusive, 'why' | 'next'> | undefined> {
  const { stack } = context;
  if (stack.runtimeName !== 'docker') return undefined;
  for (const node of context.services) {
    const error = await stack.codeError(node, await context.output(node));
    const older = error && (await stack.olderImage(node, error));
    if (older)
      return { ...older, why: `${older.why} In the container, it ran into ${describeCodeError(error)}` };
  }
  return undefined;
}

/**
 * Rules out an overloaded machine as the cause of a timeout.
 * @throws UserError if the check gave up waiting, and this machine is too slow for that to mean anything
 */
export async function expectTimeEnough(
  error: PropertyBroken | NodeDidNotStart,
  context: StackContext,
  timeoutScale: TimeoutScale,
): Promise<void> {
  const waited = error instanceof TooLate || (error instanceof NodeDidNotStart && error.isLate);
  if (!waited) return;
  const wasAtItsEnd = timeoutScale.isAtLimit;
  timeoutScale.measure();
  if (!wasAtItsEnd && !timeoutScale.isAtLimit) return;
  // No amount of time would have helped a node that has crashed.
  for (const node of context.services)
    if (!context.record.stopped.has(node) && (await context.stack.state(node)).status === 'exited') return;
  const awaited =
    error instanceof NodeDidNotStart
      ? `${error.node} responds to GET /health`
      : `${error.how.expected} (seen: ${error.how.seen})`;
  throw new UserError('This machine is too busy for a verdict.', {
    code: 'machine-too-busy',
    why: `The check was waiting for this: ${awaited}. It didn't happen in time, but right now, anything would be late.`,
    fix: 'Close some programs, and then run dsc verify again.',
  });
}
