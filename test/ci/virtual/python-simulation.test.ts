import { readdirSync, readFileSync } from 'node:fs';
import { execa } from 'execa';
import { afterAll, expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { pythonEnvironment } from '../../../src/machine/python.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { simulatedSolution } from '../../support/virtual-time.ts';

/** In session 1, every message to another node passes through here. */
const FILE = 'messaging/retry.py';
const ATTEMPT = '            reply = await attempt(';

const workers = new Workers(1);

afterAll(() => workers.close());

test.each([
  { how: 'as processes', env: {}, modules: ['discover'] },
  {
    how: 'in one interpreter',
    env: { TOGETHER: '1' },
    modules: ['test_simulation', 'test_ordinary_code', 'test_isolation'],
  },
])('programs in Python run in virtual time, $how', async ({ env, modules }) => {
  const python = await pythonEnvironment(() => {});
  const tests = await execa(python, ['-m', 'unittest', ...modules], {
    cwd: packagePath('python', 'tests'),
    all: true,
    reject: false,
    env: { ...env, PYTHONDONTWRITEBYTECODE: '1' },
  });
  expect(tests.all).toMatch(/\nOK$/);
});

test.each(['time.sleep(0.01)', 'await asyncio.to_thread(time.sleep, 0.01)'])(
  '%s takes virtual time',
  async (code) => {
    expect(await judgeWith(code)).toMatchObject({ outcome: { kind: 'passed' } });
  },
);

test('an enum that a decorator has made keeps its hash', async () => {
  const code = 'import http.client; assert http.client.responses[404] and http.HTTPStatus.OK in {200}';
  expect(await judgeWith(code)).toMatchObject({ outcome: { kind: 'passed' } });
});

test('aiohttp can serve a file', async () => {
  const code = [
    'from aiohttp import ClientSession, web',
    'app = web.Application()',
    'app.router.add_static("/", __import__("os").path.dirname(__file__))',
    'runner = web.AppRunner(app)',
    'await runner.setup()',
    'port = __import__("random").randrange(20_000, 60_000)',
    'await web.TCPSite(runner, "127.0.0.1", port).start()',
    'client = ClientSession()',
    'assert "add_static" in await (await client.get(f"http://127.0.0.1:{port}/retry.py")).text()',
    'await client.close()',
  ];
  expect(await judgeWith(code.join('; '))).toMatchObject({ outcome: { kind: 'passed' } });
});

test.each([
  { what: 'a thread', code: '__import__("threading").Thread(target=print).start()' },
  { what: 'a dbm database', code: '__import__("_gdbm")' },
  ...(process.platform === 'win32'
    ? []
    : [
        { what: 'a file opened with O_SYNC or O_DSYNC', code: 'import os; os.open(os.devnull, os.O_DSYNC)' },
        { what: 'os.sync', code: '__import__("os").sync()' },
        { what: 'F_FULLFSYNC', code: '__import__("fcntl").fcntl(1, 51)' },
      ]),
  ...['close_clients', 'abort_clients'].map((method) => ({
    what: `Server.${method}`,
    code: `(await asyncio.start_server(print, port=81)).${method}()`,
  })),
  { what: 'a child process', code: '__import__("subprocess").run(["true"])' },
  {
    what: 'a socket of its own',
    code: '__import__("urllib.request").request.urlopen("http://127.0.0.1:1")',
  },
])('$what can only be judged live', async ({ what, code }) => {
  const { outcome, unsimulated } = await judgeWith(code);
  const place = { file: FILE, line: expect.any(Number) };
  expect({ outcome, unsimulated }).toMatchObject({
    outcome: { kind: 'not-judged', reason: 'not-simulated' },
    unsimulated: { node: 'node1', what, place },
  });
});

test.runIf(process.platform === 'linux')(
  'nodes share a CPU with their thread, until the check is over',
  async () => {
    const code = 'assert len(__import__("os").sched_getaffinity(0)) == 1';
    expect(await judgeWith(code)).toMatchObject({ outcome: { kind: 'passed' } });
    const allowed = readdirSync('/proc/self/task').map(
      (thread) => /^Cpus_allowed:.*/m.exec(readFileSync(`/proc/self/task/${thread}/status`, 'utf8'))![0],
    );
    expect(new Set(allowed).size).toBe(1);
  },
);

test('a server on threads can only be judged live, even if it starts while its module loads', async () => {
  const server = 'import http.server as h; h.ThreadingHTTPServer(("", 0), h.BaseHTTPRequestHandler)';
  const by = (source: string) => `${server}\n${source}`;
  workers.setUp(await simulatedSolution(1, { languages: ['python'], change: { file: FILE, by } }));
  expect(await workers.judge({ id: 'echo-comes-back', seed: 1 })).toMatchObject({
    outcome: { kind: 'not-judged', reason: 'not-simulated' },
    unsimulated: { what: 'a socket of its own', place: { file: FILE, line: 1 } },
  });
});

test("once a thread has blocked, the other jobs don't wait for it again", async () => {
  const { unsimulated } = await judgeWith(
    'await asyncio.to_thread(lambda: __import__("queue").SimpleQueue().get())',
  );
  expect(unsimulated).toMatchObject({ hasBlocked: true, place: { file: FILE } });
  expect(await workers.judge({ id: 'adds-up', seed: 1 })).toMatchObject({ unsimulated, ms: 0 });
});

test('what a node logs is in the timeline of a failure, and so is its last, unfinished line', async () => {
  const code = '__import__("logging").error("whole"); print("half", end=""); __import__("os")._exit(1)';
  const { outcome } = await judgeWith(code);
  expect(JSON.stringify(outcomeAs('broken', { outcome }).timeline)).toMatch(/ERROR:root:whole.*half/);
});

test('a node can print very many lines at once', async () => {
  expect(await judgeWith('print("x\\n" * 200_000)')).toMatchObject({ outcome: { kind: 'passed' } });
});

test('a node that waits by yielding still gets its messages', async () => {
  const code = [
    'task = asyncio.ensure_future(attempt(message, 100))',
    'while not task.done(): await asyncio.sleep(0)',
    'return task.result(), attempts',
  ].join('\n            ');
  expect(await judgeWith(code)).toMatchObject({ outcome: { kind: 'passed' } });
});

test('a loop that yields without end fails', async () => {
  expect(await judgeWith('while True: await asyncio.sleep(0)')).toMatchObject({
    outcome: { kind: 'broken' },
  });
});

test('each run gets its own code, even if the one before it was replaced before it began', async () => {
  const [replaced, own] = [await simulatedSolution(2), await simulatedSolution(1, { languages: ['python'] })];
  const task = { id: 'echo-comes-back', seed: 1 };
  workers.setUp(own);
  const running = workers.judge(task);
  // It takes longer to load this session, because it wasn't needed before.
  workers.setUp(replaced);
  workers.setUp(own);
  for (const judged of [await running, await workers.judge(task), await workers.judge(task)])
    expect(judged).toMatchObject({ outcome: { kind: 'passed' } });
});

/** Judges our solution for session 1 in Python, with this code before each attempt to send a message. */
async function judgeWith(code: string) {
  const by = (source: string) => source.replace(ATTEMPT, `            ${code}\n${ATTEMPT}`);
  workers.setUp(await simulatedSolution(1, { languages: ['python'], change: { file: FILE, by } }));
  return workers.judge({ id: 'echo-comes-back', seed: 1 });
}
