import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readdir, readFile, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { userName } from '../../../src/machine/this-user.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dscIn, json, spawnDsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

// The learner is root, who runs the tests. The stranger is `nobody`, and uses only the
// system's programs, because the clone might be in a private folder.
const STRANGER = { uid: 65534, gid: 65534, cwd: '/', extendEnv: false, env: { PATH: '/usr/bin:/bin' } };

/** Runs a shell script as the stranger. @returns what it printed */
async function stranger(script: string, ...args: string[]): Promise<string> {
  return (await execa('sh', ['-c', script, 'sh', ...args], { ...STRANGER, reject: false })).stdout;
}

/** @returns the status of the stranger's request */
function strangerAsks(url: string, ...options: string[]): Promise<string> {
  return stranger('curl -s -m 20 -o /dev/null -w "%{http_code}" "$@"', url, ...options);
}

/** A folder that everyone can read. */
async function openFolder(): Promise<string> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-users-')));
  await chmod(folder, 0o755);
  return folder;
}

describe('the shared temporary folder', () => {
  /** A machine with its own /tmp, and a learner whose cache is still empty. */
  async function machine() {
    const root = await openFolder();
    onTestFinished(() => rm(root, { recursive: true, force: true }));
    const [shared, home] = [join(root, 'tmp'), join(root, 'home')];
    await mkdir(home, { mode: 0o700 });
    await mkdir(shared);
    await chmod(shared, 0o1777);
    return {
      shared,
      home,
      env: { TMPDIR: shared, HOME: home, XDG_CACHE_HOME: '', NODE_COMPILE_CACHE: undefined },
    };
  }

  test("neither dsc nor its threads keep compiled code there, but in the learner's cache", async () => {
    const { shared, home, env } = await machine();
    await stranger('mkdir -m 777 "$1/node-compile-cache"', shared);
    const verified = await spawnDsc(['verify', '1', 'one-id', '--solution', '--simulated'], home, env);
    expect(verified.exitCode).toBe(0);
    expect(await readdir(shared, { recursive: true })).toEqual(['node-compile-cache']);
    expect(await readdir(join(home, '.cache', 'dsc'))).toContain('compiled');
  });

  test('packages that a stranger puts there are never loaded', async () => {
    const { shared, home, env } = await machine();
    const proof = join(home, 'stranger-was-here');
    // The chat's `ws` loads this package if it can find it in any folder above itself.
    const code = `process.getBuiltinModule('fs').writeFileSync(${JSON.stringify(proof)}, '');`;
    await stranger('mkdir "$1/node_modules"; echo "$2" > "$1/node_modules/bufferutil.js"', shared, code);
    const words = ['verify', '6', 'page-is-served', '--solution', '--live', '--runtime', 'process'];
    expect((await spawnDsc(words, home, env)).exitCode).toBe(0);
    expect(existsSync(proof)).toBe(false);
  });

  test.each([
    ['a folder', 'mkdir -p "$1/$2/stacks"'],
    ['a link', 'mkdir -p "$1/other/stacks"; ln -s other "$1/$2"'],
  ])("a stranger's cache under the learner's name is neither read nor used: %s", async (_kind, plant) => {
    const { shared, home, env } = await machine();
    const name = `dsc-${userName()}`;
    // dsc deletes entries that are outdated, so this one shows whether dsc has looked.
    const entry = join(shared, name, 'stacks', 'planted.json');
    const stack = JSON.stringify({ project: 'planted', home: '/nowhere', folder: '0-0', runtime: 'process' });
    await stranger(`${plant}; echo "$4" > "$3"`, shared, name, entry, stack);
    const noEngine = { ...env, DOCKER_HOST: 'unix:///nowhere' };
    expect((await spawnDsc(['stop', '--all'], home, noEngine)).exitCode).toBe(0);
    expect(existsSync(entry)).toBe(true);

    const start = ['start', 'session-1', '--runtime', 'process', '--yes'];
    const refused = await spawnDsc(start, home, { ...env, XDG_CACHE_HOME: '/dev/null' });
    expect(refused).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('someone else') });
  });
});

describe('a running course, in a folder that everyone can read', () => {
  let workspace: string;
  let nodes: Record<string, string>;
  /** The address that `dsc start` printed. */
  let book: string;

  async function start(): Promise<{ book: string; nodes: typeof nodes }> {
    const words = ['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace, '--json'];
    return json(await dscIn(packagePath(), words, join(workspace, '..')));
  }

  const secretOf = (address: string) => new URL(address).pathname.split('/')[1]!;

  beforeAll(async () => {
    const folder = await openFolder();
    workspace = join(folder, 'course');
    await spawnDsc(['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace], folder);
    await writeSolution(workspace, 1);
    ({ book, nodes } = await start());
    return async () => {
      await spawnDsc(['stop'], workspace);
      await rm(folder, { recursive: true, force: true });
    };
  });

  test("only the printed address leads to the book's pages, the learner's code, and the nodes", async () => {
    const { origin } = new URL(book);
    const kill = ['-H', 'content-type: application/json', '-d', '{"do":"kill","args":["node1"]}'];
    for (const root of [origin, `${origin}/${'A'.repeat(secretOf(book).length)}`]) {
      for (const path of ['', 'introduction.html', 'panel/code', 'panel/program', 'panel/events']) {
        expect(await strangerAsks(`${root}/${path}`), path).toBe('403');
      }
      expect(await strangerAsks(`${root}/panel/act`, ...kill)).toBe('403');
    }
    expect(await strangerAsks(`${nodes.node1}/health`)).toBe('200');
    expect(await strangerAsks(book)).toBe('200');
  });

  test('no secret is in a file or on a command line that the stranger can read', async () => {
    const { placement } = JSON.parse(await readFile(join(workspace, '.dsc', 'stack.json'), 'utf8'));
    const readable = await stranger(
      'find "$1/.dsc" -type f -exec cat {} +; cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ',
      workspace,
    );
    expect(readable).toContain('--until-stop');
    expect(readable.includes(placement.control.token), "the proxy's token").toBe(false);
    expect(readable.includes(secretOf(book)), "the book's secret").toBe(false);
  });

  test("the browser is opened without the secret on its command line, and the stranger can't follow it", async () => {
    const browser = join(workspace, '..', 'browser');
    await execa('sh', [
      '-c',
      `printf '#!/bin/sh\\necho "$1" > "$0.opened"\\n' > "$0"; chmod +x "$0"`,
      browser,
    ]);
    await dscInTerminal(['book'], workspace, 80, { BROWSER: browser, DISPLAY: '' }).ended;
    const argument = async () => (await readFile(`${browser}.opened`, 'utf8').catch(() => '')).trim();
    await expect.poll(argument).toMatch(workspace);
    expect(await readFile(await argument(), 'utf8')).toContain(book);
    expect(await stranger('cat "$1"', await argument())).toBe('');
  });

  test("a stranger's message can't control the learner's terminal", async () => {
    const message = { id: '\x1b]52;c;ZXZpbA==\x07', type: 'echo', from: 'node2', to: 'node1', data: 1 };
    expect(await strangerAsks(`${nodes.node1}/message`, '-d', JSON.stringify(message))).toBe('200');
    const { stdout } = await spawnDsc(['logs', 'node1'], workspace);
    expect(stdout).toContain('52;c');
    expect(stdout).not.toContain('\x1b');
  });

  test("a page in the stranger's browser can't use the nodes", async () => {
    const send = ['-d', '{"to":"node2","type":"echo","data":1}'];
    expect(await strangerAsks(`${nodes.node1}/send`, ...send, '-H', 'Origin: https://evil.example')).toBe(
      '403',
    );
    expect(await strangerAsks(`${nodes.node1}/send`, ...send)).toBe('200');
  });

  test("the book's address stays the same after a restart", async () => {
    await spawnDsc(['stop'], workspace);
    expect((await start()).book).toBe(book);
  });

  test("a stranger who takes the book's port isn't mistaken for the book, and doesn't learn a secret", async () => {
    const { pid } = JSON.parse(await readFile(join(workspace, '.dsc', 'book.json'), 'utf8'));
    process.kill(pid, 'SIGKILL');
    await expect.poll(() => strangerAsks(book)).toBe('000');
    const serves = `
import http.server, sys
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
server = http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler)
print("ready", flush=True)
server.serve_forever()`;
    const impostor = execa('python3', ['-c', serves, new URL(book).port], { ...STRANGER, reject: false });
    onTestFinished(() => void impostor.kill());
    await once(impostor.stdout, 'data');
    const moved = (await start()).book;
    impostor.kill();
    expect(new URL(moved).port).not.toBe(new URL(book).port);
    expect(secretOf(moved)).not.toBe(secretOf(book));
    const { stderr: requests } = await impostor;
    expect(requests).toContain('GET');
    expect(requests).not.toContain(secretOf(book));
  });
});

test("root leaves nothing of its own in another user's course folder", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await execa`chown -R ${STRANGER.uid} ${course}`;
  const refused = { exitCode: 2, stderr: expect.stringContaining('without sudo') };
  expect(await spawnDsc(['verify'], course)).toMatchObject(refused);
  expect(await spawnDsc(['start', '2', '--dir', course], '/')).toMatchObject(refused);
  expect(await spawnDsc(['stop'], course)).toMatchObject({ exitCode: 0 });
  expect((await execa`find ${course} -uid 0`).stdout).toBe('');
});
