/**
 * Looks for false failures: verifies the complete solutions over and over while every core is busy.
 *   npm run accuracy -- soak [--runs 50] [--session n] [--runtime process|docker|both]
 *     [--idle] [--stop] [--seed n]
 * The runs of a session alternate between languages, mixes of languages, and runtimes. With --stop, dsc
 * itself is suspended again and again for 0.5 to 5 s, as if by Ctrl-Z, and checks can be inconclusive. Any
 * verdict other than `pass` is printed with its evidence, and the exit code is 1.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { parseArgs } from 'node:util';
import { parseLanguages } from '../src/course/lessons/languages.ts';
import { availableSessions } from '../src/course/lessons/sessions.ts';
import type { RuntimeName } from '../src/stack/runtime.ts';
import { isProblem } from '../src/verify/outcome.ts';
import { burnEveryCore } from './burn-every-core.ts';
import { shard } from './shard.ts';
import { verifySolution } from './verify-solution.ts';

const CLUSTERS = ['ts', 'py', 'ts,py', 'py,ts', 'ts,ts,py', 'py,py,ts'];

const { values: args } = parseArgs({
  options: {
    runs: { type: 'string', default: '50' },
    session: { type: 'string' },
    runtime: { type: 'string', default: 'both' },
    idle: { type: 'boolean', default: false },
    stop: { type: 'boolean', default: false },
    seed: { type: 'string', default: String(shard()) },
  },
});

const sessions = args.session ? [Number(args.session)] : await availableSessions();
const helpers = [...(args.idle ? [] : burnEveryCore()), ...(args.stop ? [suspendAgainAndAgain()] : [])];
const runs = sessions.flatMap((session) => {
  return Array.from({ length: Number(args.runs) }, (_, run) => ({ session, run }));
});
const failures: string[] = [];
let checks = 0;
try {
  for (const each of runs) await soakOnce(each);
} finally {
  for (const helper of helpers) helper.kill('SIGKILL');
}
const machine = args.idle ? 'on an idle machine' : 'with every core busy';
console.log(
  `${runs.length} runs of correct solutions ${machine}, with ${checks} checks; ${failures.length} runs did not pass`,
);
for (const failure of failures) console.log(`  ${failure}`);
process.exitCode = failures.length > 0 ? 1 : 0;

async function soakOnce({ session, run }: { session: number; run: number }): Promise<void> {
  const cluster = CLUSTERS[run % CLUSTERS.length]!;
  const runtime = runtimeOf(run);
  const languages = parseLanguages(cluster);
  const result = await verifySolution({ session, languages, runtime, seed: Number(args.seed) + run });
  const { verdict, seed, timeoutScale, results } = result;
  checks += results.length;
  const name = `session ${session} ${cluster} ${runtime}`;
  const seconds = (result.ms / 1000).toFixed(1);
  const again = results.filter(({ attempts }) => attempts > 1).map(({ id }) => id);
  console.log(
    `${name} run ${run + 1}: ${verdict} in ${seconds} s, timeout scale ${timeoutScale.toFixed(1)}`,
    again.length > 0 ? `(tried twice: ${again.join(', ')})` : '',
  );
  if (verdict === 'pass' || (args.stop && verdict === 'inconclusive')) return;
  failures.push(`${name} seed ${seed}`);
  const broken = results.filter(({ outcome }) => isProblem(outcome));
  console.log(JSON.stringify(broken, null, 2));
}

/** Containers take longer, so with both runtimes, only every third round uses them. */
function runtimeOf(run: number): RuntimeName {
  if (args.runtime !== 'both') return args.runtime as RuntimeName;
  const round = Math.floor(run / CLUSTERS.length);
  return round % 3 === 1 ? 'docker' : 'process';
}

/** Keeps suspending and resuming this process until it ends. */
function suspendAgainAndAgain(): ChildProcess {
  const loop = `
    const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
    for (;;) {
      await pause(2_000 * Math.random());
      process.kill(${process.pid}, 'SIGSTOP');
      await pause(500 + 4_500 * Math.random());
      process.kill(${process.pid}, 'SIGCONT');
    }`;
  return spawn(process.execPath, ['--input-type=module', '-e', loop], { stdio: 'ignore' });
}
