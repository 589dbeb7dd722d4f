import { languageOf } from '../../course/lessons/languages.ts';
import { LeftSimulation, type PythonProgram, realNow } from '../../simulator/index.ts';
import { type Job, type JobResult, leftSimulation, type NodeProgram, type Setup } from '../pool/jobs.ts';
import { explainViolation } from './explain-violation.ts';
import { PythonHost } from './python-host.ts';
import type { RandomRuns, RuleViolation, RunLimits } from './random-runs.ts';
import { TypeScriptHost } from './typescript-host.ts';

/** Three nodes are the easiest to follow. */
const BEST_SIZE = 3;

type Play = (limits: RunLimits) => Promise<RuleViolation | undefined>;

/** Plays a stage's runs until one breaks a rule. The same seed gives the same runs. */
export async function judgeRandomRuns(
  stage: RandomRuns,
  { seed, endless = [] }: Job,
  setup: Setup & NodeProgram,
  python: PythonProgram | undefined,
  counter: Int32Array<ArrayBuffer>,
): Promise<JobResult> {
  const began = realNow();
  const language = languageOf(setup.languages, 0);
  const runs = stage.runs[language];
  const host =
    language === 'python'
      ? new PythonHost(python!, seed)
      : new TypeScriptHost(setup.protocol!, seed, counter, endless);
  const play: Play = (limits) => host.play(stage, limits);
  const ended = (result: Pick<JobResult, 'outcome'> & Partial<JobResult>): JobResult => {
    return { events: [], ...result, ms: realNow() - began, virtualMs: 0 };
  };
  try {
    for (let run = 0; run < runs; run++) {
      const violation = await play({});
      if (violation) return ended(explainViolation(await simplest(violation, play, runs), stage, setup));
    }
    const fact = `${2 * runs} runs with two to five nodes, and the rules were checked after every step`;
    return ended({ outcome: { kind: 'passed', facts: [fact] } });
  } catch (error) {
    if (!(error instanceof LeftSimulation)) throw error;
    return ended({ outcome: leftSimulation(error.by), unsimulated: error.by });
  } finally {
    host.close();
  }
}

/** Looks for a run that breaks the same rule with three nodes, or else sooner. */
async function simplest(first: RuleViolation, play: Play, runs: number): Promise<RuleViolation> {
  // It takes seconds to notice each of these.
  if (first.rule === 'no-endless-loop' || first.rule === 'no-flood') return first;
  let best = first;
  for (let run = 0; run < runs; run++) {
    // Some bugs need more nodes, or an even number, so give up on three after a while.
    const size = run < runs / 2 ? BEST_SIZE : best.size;
    const other = await play(size === best.size ? { size, untilMs: best.at } : { size });
    if (other?.rule === 'no-endless-loop') break;
    if (other?.rule === first.rule) best = other;
  }
  return best;
}
