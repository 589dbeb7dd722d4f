/**
 * Programs that print the same in Node and in the simulator. The quick tests simulate them, and `test/ci` runs them in
 * Node. Python's are `EVERYDAY`, in python/tests/test_ordinary_code.py.
 */
type Row = [code: string, printed: string];

const FS = "import fs from 'node:fs';";

const MODULES: Row[] = [
  ["import { two } from './helper.ts'; console.log(two);", '2'],
  [
    "console.log((await import('./helper.ts')).two, (await import('node:os')).EOL.at(-1) === '\\n');",
    '2 true',
  ],
  ["import settings from './settings.json' with { type: 'json' }; console.log(settings.limit);", '3'],
  ["import tiny from 'tiny'; console.log(tiny());", 'b'],
  [
    "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url); console.log(require('./settings.json').limit, require('tiny')());",
    '3 b',
  ],
  [`${FS} console.log(fs.readFileSync(import.meta.dirname + '/settings.json').length);`, '14'],
  [
    `${FS} console.log(fs.existsSync('app/settings.json'), fs.existsSync(process.cwd() + '/app'));`,
    'true true',
  ],
  ['const { filename, main } = import.meta; console.log(filename.slice(-7), main);', 'main.ts false'],
  ["console.log('import.meta.url', /import.meta/.source);", 'import.meta.url import.meta'],
  ['class NotLeader { static make = () => new NotLeader(); } console.log(NotLeader.name);', 'NotLeader'],
  ["import { two as other } from './helper.ts'; function two() {} console.log(two.name, other);", 'two 2'],
  ['globalThis.verbose ??= 1; verbose++; debugger; console.log(globalThis.verbose);', '2'],
  [
    "import { AsyncLocalStorage } from 'node:async_hooks'; const s = new AsyncLocalStorage(); s.run(4, () => setTimeout(() => console.log(s.getStore()), 5));",
    '4',
  ],
  ["try { await import('optional'); } catch { console.log('without'); }", 'without'],
  [
    `${FS} fs.mkdirSync('d'); fs.writeFileSync('d/a', ''); fs.copyFileSync('d/a', 'd/b'); fs.renameSync('d/b', 'd/c'); fs.rmSync('d/a'); console.log(...fs.readdirSync('d'));`,
    'c',
  ],
  [
    `${FS} const { env } = process; try { process.loadEnvFile(); } catch (e) { env.A = e.code; } fs.writeFileSync('.env', 'A=1\\nB=2'); process.loadEnvFile(); console.log(env.A, env.B);`,
    'ENOENT 2',
  ],
  [`${FS} console.log(fs.readdirSync(process.env.DATA_DIR));`, '[]'],
];

/** Each begins in a folder with the file `file`, and the folder `folder`, which has the file `inner`. */
const WITH_FILES = `${FS} const at = (name) => process.env.DATA_DIR + '/' + name, file = at('file'), folder = at('folder');
  fs.writeFileSync(file, 'old'); fs.mkdirSync(folder); fs.writeFileSync(folder + '/inner', '');`;

const FILES: Row[] = [
  ['fs.mkdirSync(folder);', 'EEXIST'],
  ['await fs.promises.mkdir(process.env.DATA_DIR);', 'EEXIST'],
  ['fs.mkdirSync(file, { recursive: true });', 'EEXIST'],
  ["fs.mkdirSync(at('a/b'));", 'ENOENT'],
  ["fs.mkdirSync(at('a/b'), { recursive: true }); return fs.readdirSync(at(''));", 'a,file,folder'],
  [
    "fs.mkdirSync(at('a/b'), { recursive: true }); fs.rmSync(at('a/b'), { recursive: true }); return fs.readdirSync(at('a')).length;",
    '0',
  ],
  [
    "fs.mkdirSync('./logs'); fs.writeFileSync(process.cwd() + '/app/../logs/a', 'b'); return fs.readFileSync('logs/a');",
    'b',
  ],
  ["fs.writeFileSync(at('a/b'), '');", 'ENOENT'],
  ["await fs.promises.open(at('a/b'), 'a');", 'ENOENT'],
  ["fs.writeFileSync(file + '/a', '');", 'ENOTDIR'],
  ["fs.writeFileSync(folder, '');", 'EISDIR'],
  ['fs.readFileSync(folder);', 'EISDIR'],
  ['fs.readdirSync(file);', 'ENOTDIR'],
  ["fs.writeFileSync(at('ü'.repeat(128)), '');", 'ENAMETOOLONG'],
  ["fs.writeFileSync(at('a\\0'), '');", 'ERR_INVALID_ARG_VALUE'],
  ["fs.writeFileSync(undefined, '');", 'ERR_INVALID_ARG_TYPE'],
  ["fs.writeFileSync(file, ['a']);", 'ERR_INVALID_ARG_TYPE'],
  ['fs.appendFileSync(file, 7);', 'ERR_INVALID_ARG_TYPE'],
  ["fs.writeFile(file, 'no callback');", 'ERR_INVALID_ARG_TYPE'],
  ["fs.openSync(file, 'rw');", 'ERR_INVALID_ARG_VALUE'],
  ["fs.writeSync(fs.openSync(file, 'r'), 'a');", 'EBADF'],
  ["fs.writeSync(fs.openSync(file, fs.constants.O_APPEND), 'a');", 'EBADF'],
  ["await (await fs.promises.open(file)).appendFile('a');", 'EBADF'],
  ["await (await fs.promises.open(file, 'a')).readFile();", 'EBADF'],
  ["fs.ftruncateSync(fs.openSync(file, 'r'));", 'EINVAL'],
  ["const fd = fs.openSync(file, 'a'); fs.closeSync(fd); fs.writeSync(fd, 'a');", 'EBADF'],
  ["const fd = fs.openSync(file, 'a'); fs.closeSync(fd); fs.closeSync(fd);", 'EBADF'],
  ["fs.close(fs.openSync(file, 'a')); return 'closed';", 'closed'],
  ["const log = await fs.promises.open(file, 'a'); await log.close(); await log.sync();", 'EBADF'],
  [
    "const log = await fs.promises.open(file, 'a'); await Promise.all([log.sync(), log.close(), log.close()]); return 'closed';",
    'closed',
  ],
  ['fs.rmSync(folder, { recursive: true }); return fs.existsSync(folder);', 'false'],
  ['fs.rmSync(folder, { force: true });', 'ERR_FS_EISDIR'],
  ["fs.unlinkSync(folder + '/inner'); return fs.readdirSync(at(''));", 'file,folder'],
  ["fs.renameSync(file, at('a/b'));", 'ENOENT'],
  ['fs.renameSync(file, folder);', 'EISDIR'],
  ["fs.mkdirSync(at('a')); fs.renameSync(at('a'), folder);", 'ENOTEMPTY'],
  [
    "fs.mkdirSync(folder + '/a'); fs.renameSync(folder, at('b')); return [fs.existsSync(folder), fs.readdirSync(at('b'))];",
    'false,a,inner',
  ],
  ["fs.copyFileSync(file, at('a/b'));", 'ENOENT'],
  ["fs.copyFileSync(file, folder + '/inner', fs.constants.COPYFILE_EXCL);", 'EEXIST'],
];

const WITH_TIMERS =
  "import { setTimeout as sleep } from 'node:timers/promises'; let fired = 0; const fire = () => fired++;";

const TIMERS: Row[] = [
  ['const t = setTimeout(fire, 1); clearTimeout(t); t.refresh(); await sleep(20); return fired;', '0'],
  [
    'const t = setInterval(() => { fire(); clearInterval(t); t.refresh(); }, 1); await sleep(20); return fired;',
    '1',
  ],
  ['const t = setTimeout(fire, 1); await sleep(20); t.refresh(); await sleep(20); return fired;', '2'],
  ['clearTimeout(setImmediate(fire)); await sleep(20); return fired;', '1'],
  ['const t = setTimeout(fire, 1); return Number(t) === Number(t);', 'true'],
  ["await sleep('10');", 'ERR_INVALID_ARG_TYPE'],
  ['await sleep(1, 0, { signal: AbortSignal.abort() });', 'ABORT_ERR'],
  ['AbortSignal.timeout(12.5);', 'ERR_OUT_OF_RANGE'],
  ['AbortSignal.timeout(-1);', 'ERR_OUT_OF_RANGE'],
  ['AbortSignal.timeout(Infinity);', 'ERR_OUT_OF_RANGE'],
  ["AbortSignal.timeout('10');", 'ERR_INVALID_ARG_TYPE'],
  [
    'const signal = AbortSignal.any([AbortSignal.timeout(0)]); await sleep(20); return signal.reason.name;',
    'TimeoutError',
  ],
];

/** `get` and `fetch` reach `handle`. `inHandler` returns what a handler throws. */
const WITH_SERVER = `import http from 'node:http'; import { text } from 'node:stream/consumers';
  let handle = (request, response) => response.end('Zürich');
  const server = http.createServer((request, response) => handle(request, response));
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  const url = 'http://127.0.0.1:' + server.address().port;
  const get = (options) => new Promise((resolve, reject) =>
    http.get(url, options, (response) => text(response).then(resolve, reject)).on('error', reject));
  const inHandler = (act) => new Promise((resolve, reject) => {
    handle = async (request, response) => { try { resolve(await act(response.on('error', reject))); } catch (error) { reject(error); } };
    get({}).catch(() => {});
  });
  const withLength = (length) => { handle = (request, response) => response.writeHead(200, { 'Content-Length': length }).end('Zürich'); };`;

const REDIRECT = `handle = (request, response) => request.url === '/b'
  ? request.pipe(response) : response.writeHead(307, { location: '/b' }).end();`;

const HTTP: Row[] = [
  ['withLength(7); return get({});', 'Zürich'],
  ['withLength(6); return (await fetch(url)).text();', 'Züric'],
  ['withLength(6); return get({});', 'HPE_INVALID_CONSTANT'],
  ['withLength(NaN); await get({}).catch(() => { throw new Error(); });', 'Error'],
  ['withLength(8); await (await fetch(url, { signal: AbortSignal.timeout(100) })).text();', 'TimeoutError'],
  ['await inHandler((response) => response.writeHead(200).writeHead(500));', 'ERR_HTTP_HEADERS_SENT'],
  ['await inHandler((response) => response.end().writeHead(500));', 'ERR_HTTP_HEADERS_SENT'],
  ["await inHandler((response) => response.writeHead(200).removeHeader('a'));", 'ERR_HTTP_HEADERS_SENT'],
  ['await inHandler((response) => response.writeHead(undefined));', 'ERR_HTTP_INVALID_STATUS_CODE'],
  [
    "await inHandler((response) => { response.statusCode = 'ENOENT'; response.end(); });",
    'ERR_HTTP_INVALID_STATUS_CODE',
  ],
  ["await inHandler((response) => response.writeHead(500, 'a\\nb'));", 'ERR_INVALID_CHAR'],
  ["await inHandler((response) => response.setHeader('Key', '日本'));", 'ERR_INVALID_CHAR'],
  ["await inHandler((response) => response.setHeader('a b', 'c'));", 'ERR_INVALID_HTTP_TOKEN'],
  [
    'await inHandler((response) => response.writeHead(200, { Leader: undefined }));',
    'ERR_HTTP_INVALID_HEADER_VALUE',
  ],
  ['await inHandler((response) => response.end({}));', 'ERR_INVALID_ARG_TYPE'],
  [
    "await inHandler((response) => new Promise(() => response.end('a').end('b')));",
    'ERR_STREAM_WRITE_AFTER_END',
  ],
  ["await get({ path: '/a b' });", 'ERR_UNESCAPED_CHARACTERS'],
  ["await get({ path: '/日本' });", 'ERR_UNESCAPED_CHARACTERS'],
  ["await get({ method: 'GET /' });", 'ERR_INVALID_HTTP_TOKEN'],
  ["await get({ headers: { key: 'a\\nb' } });", 'ERR_INVALID_CHAR'],
  ['await get({ headers: { key: undefined } });', 'ERR_HTTP_INVALID_HEADER_VALUE'],
  ["await get({ timeout: '100' });", 'ERR_INVALID_ARG_TYPE'],
  ['await get({ timeout: -1 });', 'ERR_OUT_OF_RANGE'],
  ["http.get(url.replace('http', 'https'));", 'ERR_INVALID_PROTOCOL'],
  ['await get({ signal: AbortSignal.abort() });', 'ABORT_ERR'],
  ["await fetch(url.replace('http', 'https'));", 'TypeError'],
  [
    "await fetch(url, { method: 'PUT', body: 'a', headers: { 'transfer-encoding': 'chunked' } });",
    'TypeError',
  ],
  [
    'const stop = new AbortController(), response = await fetch(url, stop); stop.abort(); await response.text();',
    'AbortError',
  ],
  [
    `${REDIRECT} const r = await fetch(url, { method: 'PUT', body: 'x' }); return [r.url.slice(-2), await r.text()];`,
    '/b,x',
  ],
  [`${REDIRECT} return (await fetch(url, { redirect: 'manual' })).status;`, '307'],
  ['server.listen(0);', 'ERR_SERVER_ALREADY_LISTEN'],
];

/** Makes programs that print what their code returns, or else its error's code or name. */
function attempts(rows: Row[], before: string) {
  return rows.map(([code, printed]) => {
    const program = `${before}
      const nameOf = ({ code, name }) => (typeof code === 'string' ? code : name);
      console.log(String(await (async () => { ${code} })().catch(nameOf)));
      process.exit();`;
    return { code, program, printed };
  });
}

export const SMALL_PROGRAMS = [
  ...MODULES.map(([code, printed]) => ({ code, program: code, printed })),
  ...attempts(FILES, WITH_FILES),
  ...attempts(TIMERS, WITH_TIMERS),
  ...attempts(HTTP, WITH_SERVER),
];
