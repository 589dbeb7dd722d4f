import { type Caller, type PythonProgram, realTurn } from '../../simulator/index.ts';
import { leftFrom, pythonEnded, type Response } from '../functions/calling/python-library.ts';
import type { RandomRuns, RuleViolation, RunLimits } from './random-runs.ts';

/** Plays random runs of the learner's Python, one after another. python/simulation/random_runs/ does the work. */
export class PythonHost {
  readonly #caller: Caller;
  readonly #seed: number;
  #runs = 0;

  constructor(program: PythonProgram, seed: number) {
    this.#caller = program.startCaller();
    this.#seed = seed;
  }

  /** After an endless loop, no more runs are possible. @throws LeftSimulation */
  async play({ adapter, topic }: RandomRuns, limits: RunLimits): Promise<RuleViolation | undefined> {
    // An exchange blocks this thread, and on a slow machine, all runs together can take over a minute.
    await realTurn();
    const run = { adapter, topic, seed: `${this.#seed} ${++this.#runs}`, ...limits };
    const response = this.#caller.exchange([{ randomRun: run }]) as
      | Response<RuleViolation | null>
      | undefined;
    if (!response) throw pythonEnded();
    if (response.unsimulated) throw leftFrom(response.unsimulated);
    return response.outcomes[0] ?? undefined;
  }

  close(): void {
    this.#caller.end(true);
  }
}
