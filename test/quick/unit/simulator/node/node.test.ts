import { existsSync } from 'node:fs';
import { builtinModules, createRequire } from 'node:module';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { NodeProcess, World } from '../../../../../src/simulator/index.ts';
import { HARMLESS_MODULES } from '../../../../../src/simulator/node/boundary.ts';
import { buildLibrary } from '../../../../../src/simulator/node/program.ts';
import { PARAMETERS } from '../../../../../src/simulator/world/program-process.ts';
import { TypeScriptLibrary } from '../../../../../src/verify/functions/calling/typescript-library.ts';
import { NotCallable } from '../../../../../src/verify/functions/test-case.ts';
import { folderWith, runForASecond, simulate } from '../../../../support/simulated-node.ts';
import { SMALL_PROGRAMS } from '../../../../support/small-programs.ts';

const require = createRequire(import.meta.url);

const SLEEP = "import { setTimeout as sleep } from 'node:timers/promises';";
const FS = "import fs from 'node:fs';";

test.each(SMALL_PROGRAMS)(
  'a simulated node prints what a real one does: $code',
  async ({ program, printed }) => {
    expect(await simulate(await folderWith(program))).toBe(printed);
  },
);

test.each([
  [
    `${SLEEP} performance.mark('a'); await sleep(50); console.log(Math.round(performance.measure('m', 'a').duration), performance.getEntriesByType('mark').length);`,
    '50 1',
  ],
  [`${SLEEP} console.time('t'); await sleep(50); console.timeEnd('t');`, 't: 50ms'],
  [
    `${SLEEP} await sleep(9); const t = process.hrtime(); await sleep(5); console.log(Math.round(process.hrtime(t)[1] / 1e6));`,
    '5',
  ],
  [
    "console.group('g'); console.count(); console.groupEnd(); console.assert(false, 'x');",
    'g\n  default: 1\nAssertion failed: x',
  ],
  ["import { table } from 'node:console'; table([{ a: 7 }]);", expect.stringContaining('│ 7 │')],
  ["console.trace('here');", expect.stringContaining('Trace: here')],
  [
    "await new Promise((done) => process.stderr.write(Buffer.from('a'), done)); process.emitWarning('b');",
    'a\nWarning: b',
  ],
  [
    "import { debuglog } from 'node:util'; process.env.NODE_DEBUG = 'a'; debuglog('a')('%d', 1); debuglog('b')('no');",
    'A 1: 1',
  ],
  [`${FS} fs.writeSync(1, 'a\\n'); fs.appendFileSync('/dev/stderr', 'b');`, 'a\nb'],
  [
    'const t = Date.now(); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200); console.log(Date.now() - t);',
    '200',
  ],
  [
    "import { once } from 'node:events'; await once(AbortSignal.timeout(500), 'abort'); console.log(Math.round(process.uptime() * 10), process.memoryUsage().rss > 0);",
    '5 true',
  ],
  ["import { Server } from 'node:http'; new Server().listen(80, () => console.log('up'));", 'up'],
  ["export const fs = require('node:fs');", expect.stringMatching(/^ReferenceError: require is not defined/)],
  [
    "const é = 1, n = 2; if (!n) é = 0; n ??= 3; console.log('so far');\nn++;",
    expect.stringMatching(/^so far\nTypeError: Assignment to constant variable.\n.*\n.*main.ts:2:/),
  ],
  [
    "import { two } from './helper.ts'; two = 3;",
    expect.stringMatching(/^TypeError: Assignment to constant/),
  ],
  ['undeclared = 1;', expect.stringMatching(/^ReferenceError: undeclared is not defined/)],
])('a simulated node has virtual clocks, and one log for all that it prints: %s', async (code, printed) => {
  expect(await simulate(await folderWith(code))).toEqual(printed);
});

const OPEN = 'const file = await fs.promises.open(path,';
const STREAM = 'await new Promise((done) => fs.createWriteStream(path,';

test.each([
  ["fs.writeFileSync(path + '~', 'ab', { flush: true }); fs.renameSync(path + '~', path);", 'ab'],
  ["await fs.promises.writeFile(path, ['a', 'b'], { flush: true });", 'ab'],
  ["await new Promise((done) => fs.appendFile(path, 'ab', { flush: true }, done));", 'oldab'],
  ["fs.appendFileSync(path, 'ab', { flag: 'as' });", 'oldab'],
  ["fs.writeSync(fs.openSync(path, 'rs+'), Buffer.from('ab'), null, null, 1);", 'oab'],
  ["fs.writevSync(fs.openSync(path, O_WRONLY | O_APPEND | O_DSYNC), [Buffer.from('ab')]);", 'oldab'],
  [`${OPEN} O_WRONLY | O_CREAT | O_SYNC); await file.write(Buffer.from('ab'), { offset: 1 });`, 'bld'],
  [`${OPEN} O_WRONLY | O_TRUNC); await file.writeFile('ab'); fs.fsyncSync(file.fd);`, 'ab'],
  [`${OPEN} 'a'); await fs.promises.appendFile(file, 'ab'); await file.datasync();`, 'oldab'],
  [`${OPEN} 'rs+'); await file.write('ab', fs.fstatSync(file.fd).size);`, 'oldab'],
  [`${STREAM} { flush: true }).end('ab').on('close', done));`, 'ab'],
  [`${STREAM} { flags: 'as' }).write('ab', done));`, 'oldab'],
  [
    "fs.mkdirSync('/data/new'); fs.writeFileSync('/data/new/a', 'ab', { flush: true }); fs.rmSync(path); fs.renameSync('/data/new', '/data/node1');",
    'ab',
  ],
  ["fs.writeFileSync('/data/node1//./a', 'ab', { flush: true });", 'ab'],
  ["fs.writeFileSync(path, 'ab', { flush: false });", 'old'],
  [`${OPEN} O_WRONLY | O_APPEND); await file.write('ab');`, 'old'],
  [`${STREAM} { flags: 'a' }).end('ab').on('close', done));`, 'old'],
])('a write survives a crash only if it has waited for the disk: %s', async (code, survivor) => {
  const world = new World(1);
  world.disk.write('/data/node1/a', Buffer.from('old'));
  const folder = await folderWith(`${FS} const path = '/data/node1/a', began = performance.now();
    const { O_WRONLY, O_CREAT, O_TRUNC, O_APPEND, O_SYNC, O_DSYNC } = fs.constants;
    ${code} console.log(performance.now() - began > 0.3);`);
  expect(await simulate(folder, world)).toBe(`${survivor !== 'old'}`);
  expect(`${world.disk.files.get('/data/node1/a')!.synced}`).toBe(survivor);
});

const SERVER = `import http from 'node:http'; import net from 'node:net';
  const say = (what) => () => console.log(what, Math.round(performance.now() / 100)), url = 'http://a:81';
  let handle = () => {};
  const server = http.createServer((request, response) => handle(request, response)).listen(81);`;
const REDIRECT = `handle = (request, response) => request.url === '/b'
  ? request.pipe(response) : response.writeHead(307, { location: '/b' }).end();`;

test.each([
  ["http.get(url, { agent: new http.Agent({ timeout: 200 }) }).on('timeout', say('late'));", 'late 2'],
  ["http.get(url).on('socket', (socket) => socket.setTimeout(200, say('late')));", 'late 2'],
  ["server.setTimeout(300); http.get(url).on('error', say('cut'));", 'cut 3'],
  [
    "handle = (_, response) => response.setTimeout(300, () => response.end()); http.get(url, say('ok'));",
    'ok 3',
  ],
  [
    "net.createServer((far) => setTimeout(() => far.write('a'), 200)).listen(82); net.connect(82).setTimeout(300, say('idle'));",
    'idle 5',
  ],
  [
    `${REDIRECT} const agent = new http.Agent({ maxSockets: 1 }); http.get(url, { agent }, () => http.get(url, { agent }, say('ok')));`,
    'ok 0',
  ],
])('an option of a connection has its effect: %s', async (code, printed) => {
  expect(await simulate(await folderWith(`${SERVER} ${code}`))).toBe(printed);
});

test('modules can import each other after a top-level await', async () => {
  const code =
    "import './helper.ts'; import { twice } from './other.ts'; export const n = 4; console.log(twice());";
  const other =
    "import { n } from './main.ts'; import { two } from './helper.ts'; export const twice = () => two * n;";
  expect(await simulate(await folderWith(code, { 'app/other.ts': other }))).toBe('8');
});

test("a top-level await that never ends keeps functions from being called, but isn't a bug in dsc", async () => {
  const program = await buildLibrary(await folderWith('await new Promise(() => {}); export {};'), [
    'app/main',
  ]);
  await expect(new TypeScriptLibrary(program).perform([{ calls: [] }])).rejects.toThrow(NotCallable);
});

test('a debug file is only on the simulated disk, and what is appended to it is shown', async () => {
  const folder = await folderWith(`${FS}
    const path = import.meta.dirname + '/debug.log';
    fs.writeFileSync(path, 'a');
    fs.appendFileSync(path, 'b');
    await fs.promises.appendFile(path, 'c');
    await new Promise((done) => fs.createWriteStream(path, { flags: 'a' }).end('d', done));
    for await (const text of fs.createReadStream(path, 'utf8')) console.log(text);`);
  expect(await simulate(folder)).toBe('b\nc\nd\nabcd');
  expect(existsSync(join(folder, 'app/debug.log'))).toBe(false);
});

test.each([
  ['child_process.execSync', "try { (await import('child_process')).execSync('sleep 9'); } catch {}"],
  ['dns.promises.lookup', "(await import('dns')).promises.lookup('a');"],
  ['fs/promises.glob', "fs.promises.glob('*');"],
  ['FileHandle.chmod', "(await fs.promises.open('a', 'w')).chmod(1);"],
  ['fs.Stats.mtime', "fs.statSync('main.ts').mtime;"],
  ['the standard input', 'fs.readFileSync(0);'],
  ['process.stdin.on', "process.stdin.on('data', () => {});"],
  ['Atomics.wait', 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);'],
  ['http.ClientRequest.addTrailers', "(await import('http')).request('http://a').addTrailers({});"],
  [
    "more requests at once than an agent's maxSockets",
    "import http from 'http'; const agent = new http.Agent({ maxSockets: 1 }); for (const _ of 'ab') http.get({ agent });",
  ],
  ['import.meta.resolve', "import.meta.resolve('tiny');"],
  [expect.stringContaining("can't load"), "if (process.env.NEVER) await import('not-installed');"],
])('%s leaves the simulation, and names the line', async (what, code) => {
  await expect(simulate(await folderWith(`${FS}\n${code}`))).rejects.toMatchObject({
    by: { node: 'node1', what, place: { file: 'app/main.ts', line: 2 } },
  });
});

test.each([
  ["http.request({ method: 'PUT', headers: { 'content-length': 1 } }).end('ü');", 'Content-Length'],
  ["http.request({ method: 'PUT', headers: { 'content-length': 3 } }).end('ü');", 'Content-Length'],
  ["http.request({ method: 'DELETE' }).end('{}');", 'Content-Length'],
  ["fetch('http://a', { method: 'PUT', headers: { 'content-length': '1' }, body: 'ü' });", 'Content-Length'],
  ["http.get({ path: '/Zürich' });", 'percent-encoded'],
  ["http.get({ method: 'VOTE' });", 'the method VOTE'],
  ["http.get({ headers: { token: 'x'.repeat(20_000) } });", 'headers of more than'],
])('a request that a real server might refuse leaves the simulation: %s', async (code, words) => {
  await expect(simulate(await folderWith(`import http from 'node:http'; ${code}`))).rejects.toMatchObject({
    by: { node: 'node1', what: expect.stringContaining(words) },
  });
});

test('an empty folder survives a restart, but not a wipe', async () => {
  const world = new World(1);
  const folder = await folderWith(
    `${FS} console.log(fs.readdirSync('/data/node1').length); fs.mkdirSync('/data/node1/a', { recursive: true });`,
  );
  expect([await simulate(folder, world), await simulate(folder, world)]).toEqual(['0', '1']);
  world.disk.wipe('/data/node1');
  expect(await simulate(folder, world)).toBe('0');
});

/** The functions that a program gets from the real Node, although their module or global is replaced. */
const GENUINE =
  /^(Math|Date|AbortSignal|Atomics|crypto|os|util|zlib)\.|^console\.Console$|^process\.(nextTick|\w+Usage|\w+Memory|get\w+id)$|^http\.(Agent|validate|isValid|websocket)|^net\.(is|get|BlockList|SocketAddress)|^module\.isBuiltin$|^perf_hooks\.createHistogram$|^v8\.((de)?serialize|getHeap\w*Statistics)$/;

test('every public member of what the simulation replaces is simulated, harmless, or leaves', async () => {
  const world = new World(1);
  const values = await new NodeProcess(world, 'node1', async (...given) => given, []).load([], {});
  const given = Object.fromEntries(
    PARAMETERS.map((name, index) => [name, (values as unknown[])[index]]),
  ) as Record<string, object> & { __builtIn(name: string): object };
  const modules = builtinModules.filter(
    (name) => !/^(_|node:|sys$)/.test(name) && !HARMLESS_MODULES.test(name),
  );
  const globals = PARAMETERS.filter((name) => name in globalThis && !name.match(/^(global|require|__)/));
  const pairs = [
    ...modules.map((name) => [name, require(name), given.__builtIn(name)]),
    ...globals.map((name) => [name, Reflect.get(globalThis, name), given[name]]),
  ];
  const wrong: string[] = [];
  let leaving = 0;
  for (const [name, genuine, simulated] of pairs) {
    if (simulated.name === 'leaving' && name in globalThis) continue;
    const keys = new Set(typeof genuine === 'function' ? [] : Object.getOwnPropertyNames(genuine));
    for (const key in genuine) keys.add(key);
    for (const key of [...keys].filter((each) => !/^(_|constructor$)/.test(each))) {
      const { value } = Object.getOwnPropertyDescriptor(genuine, key) ?? { value: genuine[key] };
      if (!(key in simulated)) wrong.push(`${name}.${key} is missing`);
      else if (typeof value !== 'function' || `${name}.${key}` === 'process.binding') continue;
      else if (simulated[key] === value && !GENUINE.test(`${name}.${key}`))
        wrong.push(`${name}.${key} is real`);
      else if (simulated[key].name === 'leaving') {
        world.unsimulated = undefined;
        expect(simulated[key]).toThrow();
        expect(world.unsimulated).toMatchObject({ what: `${name}.${key}` });
        leaving++;
      }
    }
  }
  expect(wrong).toEqual([]);
  expect(leaving).toBeGreaterThan(200);
});

test('simulated servers, sockets, and messages have no member that a library could take for its own', async () => {
  const folder = await folderWith(`
    import http from 'node:http';
    import net from 'node:net';
    const namesOf = (it) => (it ? [...Object.getOwnPropertyNames(it), ...namesOf(Object.getPrototypeOf(it))] : []);
    const server = http.createServer((request, response) => {
      response.end();
      const objects = { server, request, response, connection: request.socket, outgoing, socket };
      for (const [kind, it] of Object.entries(objects)) console.log(namesOf(it).map((name) => kind + '.' + name).join(' '));
      process.exit();
    });
    await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
    const socket = net.connect(server.address().port, '127.0.0.1');
    const outgoing = http.get({ host: '127.0.0.1', port: server.address().port });`);
  const real = (await execa(process.execPath, [join(folder, 'main.ts')])).stdout.split(/\s/);
  const simulated = (await simulate(folder)).split(/\s/);
  expect(simulated).toContain('response.end');
  // Unlike Node's, our outgoing messages are real streams.
  const ofStreams = new Writable({ final() {} });
  expect(simulated.filter((name) => !real.includes(name) && !(name.split('.')[1]! in ofStreams))).toEqual([]);
});

test.for([
  ['', 'a loop that repeats POST /again without a pause'],
  ['await sleep(10);', undefined],
] as const)('a storm is noticed long before its end: %s', async ([pause, what]) => {
  const world = new World(1);
  const code = `${SLEEP} import http from 'node:http';
    http.createServer((request, response) => response.end()).listen(8000);
    for (const _ of [1, 2, 3]) (async () => { for (;;) { await fetch('http://127.0.0.1:8000/again', { method: 'POST' }); ${pause} } })();`;
  await simulate(await folderWith(code), world).catch(() => {});
  expect(world.unsimulated?.what).toBe(what);
});

test.each([
  ['', 0],
  ["import http from 'node:http'; http.createServer(); process.exitCode = 3;", 3],
  ["import http from 'node:http'; http.createServer().listen(80);", undefined],
  [
    "import http from 'node:http'; void import('./helper.ts').then(() => http.createServer().listen(80));",
    undefined,
  ],
])('a program ends by itself only if it has started nothing: %s', async (code, exitCode) => {
  const node = await runForASecond(await folderWith(code));
  expect(node.exit?.exitCode).toBe(exitCode);
});
