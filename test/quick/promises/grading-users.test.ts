/**
 * SECURITY.md, "Grading": which user runs a submission's code, in the live judge and with `--no-container`.
 * Only root can switch users, so these tests record what dsc asks for, and then run it as the test's own user.
 */
import { type ChildProcess, execFileSync, fork, type SpawnOptions, spawn } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { judgePhase } from '../../../src/grade/sandboxes/phase.ts';
import type { PhaseRequest, Program } from '../../../src/grade/sandboxes/protocol.ts';
import { toProgram } from '../../../src/grade/uploads/copy.ts';
import { cacheFolder } from '../../../src/machine/files/cache-folder.ts';
import { withLock } from '../../../src/machine/files/lock.ts';
import { identify } from '../../../src/machine/processes/processes.ts';
import { pythonEnvironment } from '../../../src/machine/python.ts';
import { isLinux } from '../../../src/machine/system.ts';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { loadStages } from '../../../src/verify/load-checks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const real = await vi.importActual<typeof import('node:child_process')>('node:child_process');

vi.mock('node:child_process', async (original) => {
  const real = await original<typeof import('node:child_process')>();
  const asThisUser = ({ uid, gid, ...options }: SpawnOptions = {}) => options;
  return {
    ...real,
    spawn: vi.fn((program, args, options) => real.spawn(program, args, asThisUser(options))),
    spawnSync: () => ({ status: 0 }),
    execFileSync: vi.fn((program, args, options) => real.execFileSync(program, args, asThisUser(options))),
    fork: vi.fn(real.fork),
  };
});
vi.mock(import('node:fs/promises'), async (original) => ({ ...(await original()), chown: async () => {} }));

beforeEach(() => void vi.clearAllMocks());

const spawned = () => vi.mocked(spawn).mock.calls.map(([, , options]) => options);

describe.runIf(isLinux)('the live judge', () => {
  const USER = 10001;

  /** @returns the report, and the processes that were started for it, and the number of threads */
  async function judgeLive(program: Program, id: string) {
    // The first lock starts a thread, which has none of their code.
    await withLock(await temporaryFolder(), 'test', async () => {});
    const children: ChildProcess[] = [];
    let threads = 0;
    const onChild = (message: unknown) => void children.push((message as { process: ChildProcess }).process);
    const onThread = () => void threads++;
    subscribe('child_process', onChild);
    subscribe('worker_threads', onThread);
    onTestFinished(() => {
      unsubscribe('child_process', onChild);
      unsubscribe('worker_threads', onThread);
    });
    const sandbox = { workspace: join(await temporaryFolder(), 'course'), user: USER };
    const request: PhaseRequest = { ...program, phase: 'live', session: 1, ids: [id], seed: 1 };
    const report = await judgePhase(request, sandbox, () => '');
    return { report, children, threads };
  }

  /** Only the proxy, which has none of their code, is the judge's own. */
  function expectNodesOfOtherUser(): void {
    const [proxy, ...nodes] = spawned();
    expect(proxy!.env).toHaveProperty('PROXY_CONFIG');
    expect(nodes.length).toBeGreaterThan(0);
    for (const node of nodes) {
      expect(node).toMatchObject({ uid: USER, gid: USER, env: { NODE_ID: expect.any(String) } });
      // They mustn't be able to change the compiled code that the judge loads.
      expect(node.env!.NODE_COMPILE_CACHE).not.toContain(cacheFolder());
    }
  }

  test.for([
    ['Python', 'python', {}],
    ['TypeScript with one of our functions', 'typescript', { ours: ['backoffMs'] }],
    ['the fix for an incident', 'typescript', { incident: 'session-1' }],
  ] as const)('never loads %s, and runs its nodes as another user', async ([, language, more]) => {
    vi.stubEnv('DSC_READY_PYTHON', await pythonEnvironment(() => {}));
    onTestFinished(() => void vi.unstubAllEnvs());
    const loadedBy = join(await temporaryFolder(), 'loaded-by');
    const trap = {
      typescript: `process.getBuiltinModule('fs').appendFileSync('${loadedBy}', (process.env.NODE_ID ?? 'judge') + ' ');`,
      python: `import os; open("${loadedBy}", "a").write(os.environ.get("NODE_ID", "judge") + " ")`,
    }[language];
    const files = new Map(await solutionOf(language, 1));
    for (const [path, text] of files) if (/\.(ts|py)$/.test(path)) files.set(path, `${text}\n${trap}\n`);
    // Nodes that exit at once are enough, and take less time.
    files.set(language === 'python' ? 'main.py' : 'main.ts', trap);
    const program = { ...toProgram(language, files), ...structuredClone<object>(more) };

    const { report, children, threads } = await judgeLive(program, 'echo-comes-back');
    expect(report.outcomes).toEqual({ 'echo-comes-back': 'failed' });
    expect(await readFile(loadedBy, 'utf8')).toMatch(/^(node\d )+$/);
    expect(threads).toBe(0);
    expect(children).toHaveLength(spawned().length);
    expectNodesOfOtherUser();
  });

  test("gives up root for good before it runs program.json's build, and starts the result as that user", async () => {
    const folder = await temporaryFolder();
    const log = join(folder, 'log');
    const preload = join(folder, 'preload.mjs');
    await writeFile(
      preload,
      `import { appendFileSync } from 'node:fs';
      for (const name of ['setgroups', 'setgid', 'setegid', 'setuid', 'seteuid'])
        process[name] = (id) => appendFileSync('${log}', name + ' ' + JSON.stringify(id) + '\\n');`,
    );
    vi.mocked(fork).mockImplementationOnce((program, args, options) =>
      real.fork(program, args, { ...options, execArgv: ['--import', pathToFileURL(preload).href] }),
    );
    const commands = { build: ['sh', 'step.sh', 'build'], start: ['sh', 'step.sh', 'start'] };
    const files = new Map([
      ['program.json', JSON.stringify(commands)],
      ['step.sh', `echo $1 >> '${log}'`],
      ['Dockerfile', 'RUN ["sh", "step.sh", "run"]\nENTRYPOINT ["sh", "step.sh", "entrypoint"]'],
    ]);
    const [firstStage] = await loadStages(1);

    const { children, threads } = await judgeLive(toProgram(undefined, files), firstStage!.id);
    const steps = `^setgroups \\[]\nsetgid ${USER}\nsetuid ${USER}\nbuild\n(start\n)+$`;
    expect(await readFile(log, 'utf8')).toMatch(new RegExp(steps));
    expect(threads).toBe(0);
    expect(children).toHaveLength(spawned().length + 1);
    expectNodesOfOtherUser();
  });

  test("writes to a node's disk as that user, who could have put a link there", async () => {
    const home = await temporaryFolder();
    await new ProcessRuntime(home, { user: USER, built: home }).writeData(
      'node1',
      'log',
      Buffer.from('torn'),
    );
    const asUser = expect.objectContaining({ uid: USER, gid: USER, input: Buffer.from('torn') });
    expect(execFileSync).toHaveBeenCalledExactlyOnceWith(process.execPath, expect.anything(), asUser);
  });
});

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
