/** What Node has added since the oldest version that we accept. CI also runs this folder on that one, and on the newest. */
import crypto from 'node:crypto';
import http from 'node:http';
import util from 'node:util';
import { expect, test, vi } from 'vitest';
import { World } from '../../../../../src/simulator/index.ts';
import { EPOCH } from '../../../../../src/simulator/world/clock.ts';
import { folderWith, simulate } from '../../../../support/simulated-node.ts';

// What some later Node might add. The simulator looks at Node when it loads, so this comes before the imports.
vi.hoisted(() => {
  const later = () => 'real';
  for (const name of ['crypto', 'os', 'util', 'zlib'])
    Object.assign(process.getBuiltinModule(name)!, { later });
  for (const holder of [globalThis, Atomics]) Object.assign(holder, { later });
  Object.assign(globalThis, { Later: { Now: { read: later } } });
  Object.defineProperty(process.getBuiltinModule('http').ClientRequest.prototype, 'later', { get: later });
});

const IMPORTS = ['crypto', 'fs', 'http', 'os', 'util', 'zlib'].map(
  (name) => `import ${name} from '${name}';`,
);
const SLEEP = 'await new Promise((done) => setTimeout(done, 500));';

const ARGON2 = `const options = { message: 'a', nonce: '12345678', parallelism: 1, tagLength: 16, memory: 8192, passes: 2 };
  const key = await util.promisify(crypto.argon2)('argon2id', options);`;

const run = async (code: string, seed = 1) =>
  simulate(await folderWith(`${IMPORTS.join(' ')}\n${code}`), new World(seed));

/** The cases that this Node can show. Each begins with whether it has the feature. */
function onThisNode(cases: [isThere: boolean, ...rest: string[]][]): string[][] {
  return cases.filter(([isThere]) => isThere).map(([, ...rest]) => rest);
}

test.each(
  onThisNode([
    [true, 'later', 'later();'],
    [true, 'Later.Now.read', 'globalThis.Later.Now.read();'],
    [true, 'Atomics.later', 'Atomics.later();'],
    [true, 'crypto.later', 'crypto.later();'],
    [true, 'os.later', 'os.later();'],
    [true, 'util.later', 'util.later();'],
    [true, 'zlib.later', 'zlib.later();'],
    [true, 'http.ClientRequest.later', "http.request('http://a').later;"],
    ['debounce' in util, 'util.debounce', 'util.debounce(() => {}, 100);'],
    ['throttle' in util, 'util.throttle', 'util.throttle(() => {}, 1, 100);'],
    ['locks' in navigator, 'navigator.locks.request', "navigator.locks.request('a', () => {});"],
    ['sessionStorage' in globalThis, 'sessionStorage.setItem', "sessionStorage.setItem('a', 'b');"],
    [
      'signal' in http.IncomingMessage.prototype,
      'http.IncomingMessage.signal',
      "http.createServer((request) => request.signal).listen(81); http.get('http://a:81');",
    ],
  ]),
)('%s leaves the simulation, and names the line', async (what, code) => {
  await expect(run(code!)).rejects.toMatchObject({ by: { what, place: { file: 'app/main.ts', line: 2 } } });
});

test.each(
  onThisNode([
    [true, 'console.log(navigator.hardwareConcurrency > 0, typeof later);', 'true function'],
    [true, "console.log(util.format('%d', 1), zlib.crc32('') + crypto.hash('md5', '').length);", '1 32'],
    [
      'DisposableStack' in globalThis,
      "for (const n of [1, 2]) try { using _ = { [Symbol.dispose]() {} }; if (n < 2) throw 0; console.log('fine'); } catch { console.log('failed'); }",
      'failed\nfine',
    ],
    ['argon2' in crypto, `${ARGON2} console.log(key.length, Math.floor(performance.now()));`, '16 0'],
    [
      'websocketMask' in http,
      'const bytes = Buffer.from([1]); http.websocketUnmask(bytes, Buffer.from([3, 0, 0, 0])); console.log(bytes[0]);',
      '2',
    ],
    [
      'randomUUIDv7' in crypto,
      `${SLEEP} const [, high, low] = /^(.{8})-(.{4})-7...-[89ab]...-.{12}$/.exec(crypto.randomUUIDv7());
       console.log(parseInt(high + low, 16));`,
      `${EPOCH + 500}`,
    ],
    [
      'Temporal' in globalThis,
      `${SLEEP} const { Now, Duration } = Temporal;
       console.log(Now.instant().epochMilliseconds, \`\${Now.plainDateTimeISO('UTC')} \${Now.plainDateISO('UTC')}\`,
         \`\${Now.plainTimeISO('+01:00')} \${Duration.from({ seconds: 1 })}\`);`,
      `${EPOCH + 500} 2026-01-01T12:00:00.5 2026-01-01 13:00:00.5 PT1S`,
    ],
  ]),
)('it is harmless, or follows virtual time: %s', async (code, printed) => {
  expect(await run(code!)).toBe(printed);
});

test("a program has a newer feature only if this Node has it, and the seed decides every UUID's bits", async () => {
  const code = "console.log('Temporal' in globalThis, 'randomUUIDv7' in crypto, crypto.randomUUIDv7?.());";
  const printed = await run(code);
  expect(printed).toContain(`${'Temporal' in globalThis} ${'randomUUIDv7' in crypto}`);
  expect(await run(code)).toBe(printed);
});
