import type { Lesson } from '../../course/lessons/lesson.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { sleep } from '../../machine/wait.ts';
import { definitionOf } from '../../stack/faults/fault.ts';
import type { InjectedFault } from '../../stack/faults/ledger.ts';
import type { Stack } from '../../stack/stack.ts';
import { loadPredictions } from '../../verify/load-checks.ts';
import { LiveProbe } from '../../verify/predictions/live-probe.ts';
import type {
  MeasuredAnswer,
  PassingFault,
  PredictionQuestion,
} from '../../verify/predictions/prediction.ts';
import { readChaosStep } from './chaos-step.ts';
import { expectAlive } from './inject-fault.ts';

export interface FaultToPredict {
  stack: Stack;
  lesson: Lesson;
  /** As for `dsc chaos`. */
  fault: string;
  args: readonly string[];
  /** How long the fault lasts, ms. Default: 5000. */
  lastsMs?: number | undefined;
}

/** A fault that hasn't been injected yet. */
export interface PredictableFault {
  /** "node2 paused, for 5 s" */
  what: string;
  /** A sentence to show once it has been injected. */
  did: string;
  questions: readonly PredictionQuestion[];
  /** Injects the fault, undoes it, and returns what happened, in the order of the questions. */
  measure(): Promise<MeasuredAnswer[]>;
}

/** Long enough for an election. */
const LASTS_MS = 5_000;

/**
 * Finds the questions to ask about a fault.
 * @param signal aborts the measurement
 * @param use called with the fault, which is undone afterward, even if `use` fails
 * @throws UserError if there's no such fault, or if the nodes aren't ready for it
 */
export async function predictFault<T>(
  { stack, lesson, fault: name, args, lastsMs = LASTS_MS }: FaultToPredict,
  signal: AbortSignal,
  use: (fault: PredictableFault) => Promise<T>,
): Promise<T> {
  const read = name === 'random' ? undefined : await readChaosStep(stack, lesson, name, args);
  if (read?.step.kind !== 'fault') {
    throw new UserError(`There's nothing to predict about ${name}.`, {
      code: 'nothing-to-predict',
      why: '--predict is for a single fault that lasts a while.',
      fix: `dsc chaos pause ${stack.services[0]} --predict`,
      exitCode: ExitCode.usage,
    });
  }
  const { fault } = read.step;
  await expectAlive(stack, fault);
  const { nodes, words, did } = definitionOf(fault);
  const cluster = new LiveProbe(stack, nodes(fault), lastsMs, signal);
  let injected: InjectedFault | undefined;
  let lasting = Promise.resolve();
  const passing: PassingFault = {
    begin: async () => {
      injected = await stack.faults.inject(fault);
      lasting = sleep(lastsMs, signal);
    },
    lasts: async () => {
      await lasting;
      signal.throwIfAborted();
    },
    end: async () => {
      if (injected) await stack.faults.undo(injected);
    },
  };
  try {
    const prediction = await (await loadPredictions(lesson.number))(cluster);
    if (!prediction) throw notReady(lesson.number);
    return await use({
      what: `${words(fault)}, for ${lastsMs / 1000} s`,
      did: read.choice?.did ?? did(fault),
      questions: prediction.questions,
      measure: () => stack.undisturbed('chaos --predict', () => prediction.measure(passing)),
    });
  } finally {
    cluster.end();
    await passing.end();
  }
}

function notReady(session: number): UserError {
  return new UserError("Your nodes aren't ready for this prediction.", {
    code: 'not-ready',
    why: "Something is already broken, or part of your code hasn't been written yet.",
    fix: `dsc chaos heal, or dsc start session-${session} --solution, which runs our code`,
    exitCode: ExitCode.inconclusive,
  });
}
