/** Measures how long learners wait for the verdict of `dsc verify`, as a whole command, with their nodes running. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { ExitCode } from '../src/machine/user-error.ts';
import { type Measured, quietMedian } from './quiet.ts';
import { eachSession } from './sessions.ts';
import { seconds, withLimit } from './table.ts';
import { DSC, inWorkspace } from './workspace.ts';

/** Each run has a different seed, and some seeds take longer than others. */
const RUNS = 3;

/** @returns the lines of the report */
export async function measureVerify(hasDocker: boolean): Promise<string[]> {
  const tables = await eachSession(async (session, lang) => {
    const onProcesses = await inWorkspace({ session, lang, runtime: 'process' }, async (workspace) => {
      const starter = await quietMedian(RUNS, () => timeToVerdict(workspace, [], ExitCode.checksFailed));
      await writeSolution(workspace, session);
      const first = await quietMedian(RUNS, () => timeToVerdict(workspace, ['--simulated']));
      return { starter, first, both: await quietMedian(RUNS, () => timeToVerdict(workspace, [])) };
    });
    const { starter, first, both } = onProcesses;
    const show = ({ ms, isDisturbed }: Measured, limitMs: number) =>
      `${withLimit(ms, seconds, { atMost: limitMs })}${isDisturbed ? '†' : ''}`;
    const inDocker = () =>
      inWorkspace({ session, lang, runtime: 'docker' }, async (workspace) => {
        await writeSolution(workspace, session);
        return show(await quietMedian(1, () => timeToVerdict(workspace, [])), 18_000);
      });
    return [
      ['an untouched starter', show(starter, 2_000)],
      ['a correct solution, only in virtual time', show(first, lang === 'ts' ? 3_000 : 8_000)],
      ['in virtual time, and then on local processes', show(both, 10_000)],
      ['in virtual time, and then in Docker', hasDocker ? await inDocker() : 'needs Docker'],
    ];
  });
  return [
    `From typing \`dsc verify\` to its verdict. Each time is the median of ${RUNS} runs, except for a single run in Docker.`,
    ...tables,
  ];
}

/**
 * Runs `dsc verify`, which restarts the learner's nodes after it has printed the result.
 * @returns ms until the result
 * @throws Error if it ends with another exit code
 */
async function timeToVerdict(
  workspace: string,
  options: string[],
  expected: ExitCode = ExitCode.ok,
): Promise<number> {
  const began = performance.now();
  const child = spawn(process.execPath, [DSC, 'verify', '--json', ...options], {
    cwd: workspace,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(child, 'exit');
  await once(child.stdout.resume(), 'data');
  const ms = performance.now() - began;
  const [status] = await ended;
  if (status !== expected) throw new Error(`verify ${options.join(' ')} ended with ${status}.`);
  return ms;
}
