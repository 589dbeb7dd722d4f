/** Benchmarks a passing program against our solution: how many messages it sends, and how long an outage lasts. */
import type { Benchmark, Check, CheckContext } from '../check.ts';
import type { Job, JobResult } from '../pool/jobs.ts';
import type { BenchmarkResult, Comparison } from '../result.ts';

/** The id of the job that measures a program. No check has it. */
export const BENCHMARK = '_benchmark';

/** Fixed, so that the results change only when the code does. */
const SEEDS = [1, 2, 3];
const REQUESTS = 20;
const PAUSE_MS = 100;
/** How often clients try while they wait for service, ms. */
const TRY_EVERY_MS = 25;

/** Wraps a benchmark in a check that asserts nothing. It calls `report` with the results if it runs to the end. */
export function measuring(
  { per, clients, ...nodes }: Benchmark,
  report: (figures: BenchmarkResult) => void,
): Check {
  const run = async (context: CheckContext) => {
    const { request, victim, pushed = () => 0 } = clients(context);
    const sent = async () => ((await context.proxy.messages()).at(-1)?.seq ?? 0) + pushed();
    let number = 0;
    while (!(await request(number++))) await context.elapse(PAUSE_MS);
    const before = await sent();
    const began = performance.now();
    for (let n = 0; n < REQUESTS; n++) await Promise.all([request(number++), context.elapse(PAUSE_MS)]);
    const messages = ((await sent()) - before) / (per ? REQUESTS : (performance.now() - began) / 1000);

    const { node, isNeeded } = await victim();
    await context.faults.kill(node);
    const killedAt = performance.now();
    if (isNeeded) await context.faults.restart(node);
    let outageMs: number | undefined;
    const note = (isServed: boolean) => {
      if (isServed) outageMs ??= performance.now() - killedAt;
    };
    while (outageMs === undefined) {
      // Requests that are still waiting when the check ends are rejected.
      request(number++).then(note, () => {});
      await context.elapse(TRY_EVERY_MS);
    }
    report({ per: per ?? 'second', messages, outageMs });
  };
  return { id: BENCHMARK, property: '', hints: ['', ''], chapter: '', ...nodes, run };
}

type Runner = (job: Job) => Promise<JobResult>;

/** @returns the means over a few seeds; undefined if a run didn't end with figures */
export async function compare(yours: Runner, ours: Runner): Promise<Comparison | undefined> {
  const [mine, reference] = await Promise.all([yours, ours].map(measure));
  return mine && reference && { yours: mine, ours: reference };
}

async function measure(run: Runner): Promise<BenchmarkResult | undefined> {
  const all: BenchmarkResult[] = [];
  for (const seed of SEEDS) {
    const { figures } = await run({ id: BENCHMARK, seed });
    if (!figures) return undefined;
    all.push(figures);
  }
  const mean = (field: 'messages' | 'outageMs') => all.reduce((sum, it) => sum + it[field], 0) / all.length;
  return { per: all[0]!.per, messages: mean('messages'), outageMs: mean('outageMs') };
}
