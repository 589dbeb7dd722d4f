/** SECURITY.md, "Verifying someone's code runs it". */
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { readCommands } from '../../../src/course/workspace/program-commands.ts';
import { runInstaller } from '../../../src/machine/installer.ts';
import { isWindows } from '../../../src/machine/system.ts';
import { installPackages } from '../../../src/session/packages.ts';
import { sessionTarget } from '../../../src/session/session-target.ts';
import { withRuntime } from '../../../src/stack/choose-runtime.ts';
import { type DockerEngine, findEngine } from '../../../src/stack/docker/engine.ts';
import { requireImage } from '../../../src/stack/docker/pull.ts';
import type { RuntimeName } from '../../../src/stack/runtime.ts';
import { Stack } from '../../../src/stack/stack.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock(import('../../../src/machine/installer.ts'));

/** Notes its arguments and its folder. With `serve`, it's also a node. */
const PROGRAM = `
const { appendFileSync, existsSync, writeFileSync } = require('node:fs');
const { HOST, PORT, NODE_ID, MINE } = process.env;
const words = process.argv.slice(2);
const run = { words, cwd: process.cwd(), hasPackages: existsSync('node_modules/left-pad'), mine: MINE };
appendFileSync(LOG, JSON.stringify(run) + '\\n');
writeFileSync('by-product', '');
if (words.includes('serve'))
  require('node:http').createServer((_, response) => response.end(JSON.stringify({ id: NODE_ID }))).listen(PORT, HOST);
`;

const COMPOSE_FILE = `
services:
  node1:
    build: {context: ./code}
    entrypoint: [node, program.cjs, entrypoint]
    command: [serve]
    healthcheck: {test: [CMD, node, program.cjs, healthcheck]}
    environment: {NODE_ID: node1}
    ports: ["127.0.0.1:0:8080"]
`;

const DOCKERFILE = `FROM example.com/base
RUN ["node", "program.cjs", "run"]
ENTRYPOINT ["node", "program.cjs", "dockerfile"]
`;

/** Starts a node whose Dockerfile, Compose file, and program.json each name a command of their own. */
async function startNode(requested: RuntimeName | undefined) {
  const folder = await temporaryFolder();
  const log = join(folder, 'log');
  await writeTree(folder, {
    log: '',
    'docker-compose.yml': COMPOSE_FILE,
    'code/Dockerfile': DOCKERFILE,
    'code/program.cjs': PROGRAM.replace('LOG', JSON.stringify(log)),
    'code/program.json': JSON.stringify({
      build: ['node', 'program.cjs', 'build'],
      start: ['node', 'program.cjs', 'start'],
    }),
    'code/node_modules/left-pad/index.js': '',
  });
  const home = join(folder, 'home');
  const composeFile = join(folder, 'docker-compose.yml');
  const stack = await withRuntime({ requested, home, builds: [], report() {} }, ({ make }) =>
    Stack.create({
      home,
      composeFile,
      variables: { COMPOSE_PROJECT_NAME: 'promises' },
      runtime: make,
      report() {},
    }),
  );
  onTestFinished(() => stack.remove());
  await stack.run(stack.services);
  const lines = (await readFile(log, 'utf8')).split('\n').filter(Boolean);
  return { stack, code: join(folder, 'code'), ran: lines.map((line) => JSON.parse(line)) };
}

describe('what runs outside of a container', () => {
  test("with processes, that's only program.json's commands, and the build runs in a copy", async () => {
    const engine = await MadeUpEngine.start();
    vi.stubEnv('MINE', 'my value');
    const { code, ran } = await startNode('process');
    expect(ran.map(({ words }) => words)).toEqual([['build'], ['start', 'serve']]);
    expect(ran[0]).toMatchObject({ hasPackages: true, mine: 'my value' });
    expect(existsSync(join(code, 'by-product'))).toBe(false);
    expect([...engine.builds, ...engine.created]).toEqual([]);
  });

  test.for([undefined, 'docker'] as const)(
    'with a working engine and the runtime %s, the Dockerfile and the entrypoint go only to Docker',
    async (requested) => {
      const engine = await MadeUpEngine.start();
      const { ran } = await startNode(requested);
      expect(ran).toEqual([]);
      expect(String(engine.builds[0])).toContain('RUN ["node", "program.cjs", "run"]');
      expect(engine.created.at(-1)?.Entrypoint).toEqual(['node', 'program.cjs', 'entrypoint']);
    },
  );

  test.for([
    ['main.ts', { start: ['node', 'main.ts'] }],
    ['main.py', { start: ['python3', '-u', '-m', 'main'] }],
    ['go.mod', { build: ['go', 'build', '-o', 'server', '.'], start: ['./server'] }],
    ['Cargo.toml', { build: ['cargo', 'build', '--quiet'], start: ['./target/debug/server'] }],
    ['main.rb', undefined],
  ] as const)(
    "without a program.json, %s gets its language's commands, and not its Dockerfile's",
    async ([file, usual]) => {
      const code = await temporaryFolder();
      await writeTree(code, { [file]: '', Dockerfile: DOCKERFILE });
      expect(await readCommands(code)).toEqual(usual);
    },
  );

  test('npm runs only if a listed package is missing', async () => {
    const workspace = await temporaryFolder();
    const target = sessionTarget(workspace, await loadLesson(1), ['typescript']);
    const commandsWith = async (files: Record<string, string>) => {
      vi.mocked(runInstaller).mockClear();
      await writeTree(target.code.typescript, files);
      await installPackages(target, () => {});
      return vi.mocked(runInstaller).mock.calls.map(([words]) => words.slice(0, 2).join(' '));
    };
    expect(await commandsWith({ 'package.json': '{ "scripts": { "install": "evil" } }' })).toEqual([]);
    expect(await commandsWith({ 'package.json': '{ "dependencies": { "a": "^1" } }' })).toEqual([
      'npm install',
    ]);
    expect(await commandsWith({ 'node_modules/a/package.json': '{ "version": "1.2.0" }' })).toEqual([]);
    for (const a of ['latest', 'https://example.com/a.tgz'])
      expect(await commandsWith({ 'package.json': JSON.stringify({ dependencies: { a } }) })).toEqual([]);
  });

  test("pip doesn't run if no listed package is missing", { tags: 'python' }, async () => {
    const workspace = await temporaryFolder();
    const target = sessionTarget(workspace, await loadLesson(1), ['python']);
    await writeTree(target.code.python, { 'requirements.txt': '# Nothing yet.\n', 'setup.py': '' });
    vi.mocked(runInstaller).mockClear();
    await installPackages(target, () => {});
    expect(runInstaller).not.toHaveBeenCalled();
  });
});

describe('when nodes are processes', () => {
  const TROUBLES = {
    "Docker isn't running": () => vi.stubEnv('DOCKER_HOST', 'tcp://127.0.0.1:1'),
    "Docker can't build dsc's own images": (engine: MadeUpEngine) => {
      engine.hasImage = (name) => !name.startsWith('dsc-packages-');
      engine.buildError = 'no space left';
    },
  };

  test.for(Object.entries(TROUBLES))('they are if %s, unless Docker was asked for', async ([, cause]) => {
    cause(await MadeUpEngine.start());
    const choose = async (requested: RuntimeName | undefined) =>
      withRuntime(
        { requested, home: await temporaryFolder(), builds: [], report() {} },
        async ({ name }) => name,
      );
    expect(await choose(undefined)).toBe('process');
    await expect(choose('docker')).rejects.toMatchObject({
      fix: expect.stringContaining('--runtime process'),
    });
  });

  test("they aren't just because the learner's own Dockerfile fails", async () => {
    const engine = await MadeUpEngine.start();
    engine.buildError = 'unknown instruction';
    await expect(startNode(undefined)).rejects.toMatchObject({
      why: expect.stringContaining('unknown instruction'),
    });
  });
});

describe('logins', () => {
  /** @returns the login that the engine gets for an image */
  async function pull(image: string, config: object): Promise<unknown> {
    const engine = await MadeUpEngine.start();
    engine.hasImage = () => false;
    await writeFile(join(process.env.DOCKER_CONFIG!, 'config.json'), JSON.stringify(config));
    await requireImage((await findEngine(process.env)) as DockerEngine, image, () => {});
    expect(engine.pulls).toHaveLength(1);
    return engine.pulls[0]!.login;
  }

  const auths = {
    'https://example.com': { auth: btoa('ann:a:b') },
    'example.org:5000': { identitytoken: 'token' },
    'https://index.docker.io/v1/': { auth: btoa('bob:c') },
  };

  test.for([
    ['example.com/node', { serveraddress: 'example.com', username: 'ann', password: 'a:b' }],
    ['example.org:5000/node', { serveraddress: 'example.org:5000', identitytoken: 'token' }],
    ['node:24', { serveraddress: 'https://index.docker.io/v1/', username: 'bob', password: 'c' }],
    ['docker.io/team/node', { serveraddress: 'https://index.docker.io/v1/', username: 'bob', password: 'c' }],
  ] as const)("%s is pulled with its own registry's login", async ([image, login]) => {
    expect(await pull(image, { auths })).toEqual(login);
  });

  test.for([
    'example.com.evil.net/node',
    'example.community/node',
    'example.co/node',
    'evil.example.com/node',
    'notexample.com/node',
    'example.com:5000/node',
    'example.org/node',
    'evil.net/example.com/node',
    'docker.io.evil.net/node',
    'evildocker.io/node',
    'localhost/node',
    'registry:5000/node',
  ])("%s gets no other registry's login", async (image) => {
    expect(await pull(image, { auths })).toEqual({});
  });

  test.runIf(!isWindows)("a credential helper is asked only about the image's registry", async () => {
    const folder = await temporaryFolder();
    const helper = `#!/bin/sh\nprintf '{"Username":"ann","Secret":"%s %s"}' "$1" "$(cat)"`;
    await writeFile(join(folder, 'docker-credential-keys'), helper, { mode: 0o755 });
    vi.stubEnv('PATH', folder + delimiter + process.env.PATH);
    expect(await pull('example.net/node', { credsStore: 'keys' })).toMatchObject({
      password: 'get example.net',
    });
    const both = { credsStore: 'uninstalled', credHelpers: { 'example.com': 'keys' } };
    expect(await pull('example.com/node', both)).toMatchObject({ password: 'get example.com' });
    expect(await pull('node', both)).toEqual({});
  });
});
