/** SECURITY.md, "Grading": which user runs a submission's code with `--no-container`, and within which limits. */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { PhaseRequest, Program } from '../../../src/grade/sandboxes/protocol.ts';
import { cacheFolder } from '../../../src/machine/files/cache-folder.ts';
import { identify } from '../../../src/machine/processes/processes.ts';
import { isLinux } from '../../../src/machine/system.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock('node:child_process', async (original) => {
  const { recordedSpawns } = await import('../../support/recorded-spawns.ts');
  return recordedSpawns(await original());
});
vi.mock(import('node:fs/promises'), async (original) => ({ ...(await original()), chown: async () => {} }));

beforeEach(() => void vi.clearAllMocks());

describe.runIf(isLinux)('with --no-container', () => {
  const NEVER = new AbortController().signal;

  /** Loads dsc as a user with this id. @param judge JavaScript that takes the judge's place */
  async function sandboxesOf(id: number, judge: string) {
    const getuid = vi.spyOn(process, 'getuid').mockReturnValue(id);
    vi.resetModules();
    const { processes, runPhase } = await import('../../../src/grade/sandboxes/sandboxes.ts');
    const otherUser = await import('../../../src/machine/processes/other-user.ts');
    getuid.mockRestore();
    const endProcessesOf = vi.spyOn(otherUser, 'endProcessesOf');
    const program = join(await temporaryFolder(), 'judge.cjs');
    await writeFile(program, judge);
    const sandboxes = await processes(program, false, () => {});
    onTestFinished(() => sandboxes.close());
    const run = (phase: PhaseRequest['phase'], timeIsUp = NEVER, program: Partial<Program> = {}) =>
      runPhase(
        sandboxes,
        { phase, language: 'typescript', files: [], session: 1, ids: [], seed: 1, ...program },
        timeIsUp,
        NEVER,
      );
    return { sandboxes, run, endProcessesOf };
  }

  /** What each judge was started with. */
  const judges = () =>
    vi
      .mocked(spawn)
      .mock.calls.map(([, [, home, user], { uid, gid, env }]) => ({ home, user, uid, gid, env }));

  test("as root, each phase's code runs as a new user, whose processes and files are removed", async () => {
    const { sandboxes, run, endProcessesOf } = await sandboxesOf(0, '');
    const phases = ['virtual', 'live', 'virtual', 'live', 'virtual'] as const;
    for (const phase of phases) await run(phase);
    expect(sandboxes).toMatchObject({ isolation: 'user', atOnce: 1 });
    const users = judges().map(({ user }) => Number(user));
    // The ids are random, so two can be the same.
    expect(new Set(users).size).toBeGreaterThan(1);
    expect(Math.min(...users)).toBeGreaterThan(60_000);
    // In virtual time, their code runs inside the judge. The live judge stays root, and is told the nodes' user.
    const ids = phases.map((phase, index) => (phase === 'virtual' ? users[index] : undefined));
    expect(judges().map(({ uid }) => uid)).toEqual(ids);
    expect(judges().map(({ gid }) => gid)).toEqual(ids);
    expect(endProcessesOf.mock.calls.flat()).toEqual(users);
    expect(judges().filter(({ home }) => existsSync(home!))).toEqual([]);
  });

  test.for<Partial<Program>>([{ language: 'python' }, { language: undefined }, { incident: 'session-1' }])(
    "as root, %o doesn't run as root in virtual time, either",
    async (program) => {
      await (await sandboxesOf(0, '')).run('virtual', NEVER, program);
      expect(judges()[0]!.uid).toBeGreaterThan(60_000);
    },
  );

  test("otherwise, the code runs in your cache, and dsc says that it isn't separated", async () => {
    const { sandboxes, run } = await sandboxesOf(1000, '');
    await run('virtual');
    expect(sandboxes.isolation).toBe('none');
    expect(judges()).toMatchObject([{ user: '', uid: undefined }]);
    expect(dirname(judges()[0]!.home!)).toBe(cacheFolder('code'));
  });

  test("a phase doesn't get your other variables", async () => {
    vi.stubEnv('GRADEBOOK_TOKEN', 'secret');
    onTestFinished(() => void vi.unstubAllEnvs());
    await (await sandboxesOf(0, '')).run('virtual');
    expect(judges()[0]!.env).not.toHaveProperty('GRADEBOOK_TOKEN');
  });

  test.for(['stdout', 'stderr'])('output on %s is limited', async (stream) => {
    const { run } = await sandboxesOf(0, `process.${stream}.write('x'.repeat(2 ** 20 + 1));`);
    expect(await run('virtual')).toBe('It printed too much.');
  });

  test('time is limited, and then the judge is killed', async () => {
    const { run } = await sandboxesOf(1000, "process.on('SIGTERM', () => {}); setInterval(() => {}, 1000);");
    const time = new AbortController();
    const running = run('virtual', time.signal);
    await expect.poll(judges).toHaveLength(1);
    const judge: ChildProcess = vi.mocked(spawn).mock.results[0]!.value;
    onTestFinished(() => void judge.kill('SIGKILL'));
    time.abort('Time is up.');
    expect(await running).toBe('Time is up.');
    await expect.poll(() => identify(judge.pid!)).toBeUndefined();
  });
});
