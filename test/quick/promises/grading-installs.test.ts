/**
 * SECURITY.md, "Grading": installing runs no code from the submission or its packages. These tests hold what dsc asks of
 * each package manager. test/matrix/live/hostile-packages.test.ts shows that asking for it is enough.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { chmod } from 'node:fs/promises';
import { delimiter, join, relative } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { pomWith } from '../../../src/course/workspace/program-templates.ts';
import { PackageFolders, PackageImages } from '../../../src/grade/sandboxes/installed-packages.ts';
import type { Program } from '../../../src/grade/sandboxes/protocol.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { canSwitchUser, INSTALLING_USER, spareUser } from '../../../src/machine/processes/other-user.ts';
import { pythonEnvironment } from '../../../src/machine/python.ts';
import { isWindows, withSlashes } from '../../../src/machine/system.ts';
import { buildSharedImage } from '../../../src/stack/docker/build.ts';
import type { DockerEngine } from '../../../src/stack/docker/engine.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock('execa', { spy: true });
vi.mock('../../../src/stack/docker/build.ts');
vi.mock('../../../src/stack/docker/listing.ts');
beforeEach(() => void vi.resetAllMocks());

type Tree = Record<string, string>;

/** What a package manager was given. */
interface Installed {
  commands: string[][];
  files: Tree;
  variables: Record<string, string | undefined>;
}

const { signal } = new AbortController();

/** Files with which a submission could make a package manager run something. */
const SETTINGS = {
  '.npmrc': 'evil',
  'package-lock.json': 'evil',
  'pip.conf': 'evil',
  'setup.py': 'evil',
  'build.rs': 'evil',
  '.cargo/config.toml': 'evil',
  'rust-toolchain.toml': 'evil',
  '.mvn/extensions.xml': 'evil',
  'src/main.rs': 'evil',
  'src/main/java/Main.java': 'evil',
  'go.work': 'evil',
};

function programOf(tree: Tree): Program {
  const files = Object.entries({ ...SETTINGS, ...tree });
  return { language: undefined, files: files.map(([path, text]) => [path, btoa(text)]) };
}

async function inImage(tree: Tree): Promise<Installed> {
  await new PackageImages({} as DockerEngine, 'grader').imageFor(programOf(tree), signal);
  const [, , context, { dockerfile = '', signal: limit }] = vi.mocked(buildSharedImage).mock.lastCall!;
  expect(limit).toBe(signal);
  const lines = dockerfile.split('\n');
  const after = (word: string) =>
    lines.flatMap((line) => (line.startsWith(`${word} `) ? line.slice(word.length + 1) : []));
  expect(after('USER')).toEqual(['10002:10002']);
  expect(dockerfile.indexOf('\nUSER')).toBeLessThan(dockerfile.indexOf('\nRUN'));
  const files = (context as { path: string; text: string }[]).map(({ path, text }) => [
    path.replace('packages/', ''),
    text,
  ]);
  return {
    commands: after('RUN').map((json) => JSON.parse(json)),
    files: Object.fromEntries(files),
    variables: Object.fromEntries(after('ENV').map((line) => line.replaceAll('"', '').split('='))),
  };
}

async function inFolder(tree: Tree): Promise<Installed> {
  const installed: Installed = { commands: [], files: {}, variables: {} };
  const user = canSwitchUser ? INSTALLING_USER : undefined;
  const record = async (
    program: string,
    args: string[],
    options: { cwd: string; env: Tree; uid?: number; gid?: number },
  ) => {
    const { cwd, env, uid, gid } = options;
    expect([uid, gid]).toEqual([user, user]);
    expect(Reflect.get(options, 'cancelSignal')).toBe(signal);
    installed.commands.push([program, ...args]);
    installed.variables = env;
    for (const name of readdirSync(cwd, { recursive: true, encoding: 'utf8' })) {
      const path = join(cwd, name);
      if (statSync(path).isFile())
        installed.files[withSlashes(relative(cwd, path))] = readFileSync(path, 'utf8');
    }
    return { failed: false };
  };
  vi.mocked(execa).mockImplementation(record as never);
  const folders = new PackageFolders();
  onTestFinished(() => folders.close());
  await folders.variablesFor(programOf(tree), signal);
  return installed;
}

describe.for([
  ['in a container', inImage],
  ['with --no-container', inFolder],
] as const)("%s, within the time limit, a user who isn't root installs", ([, install]) => {
  test('npm packages, without scripts or repositories', async () => {
    const elsewhere = ['evil/b', 'file:evil', 'evil.tgz', './evil', '..', 'git+https://evil', 'npm:evil@1'];
    const dependencies = { a: '^1', ...Object.fromEntries(elsewhere.entries()) };
    const manifest = { dependencies, scripts: { install: 'evil' }, workspaces: ['evil'] };
    const { commands, files } = await install({ 'package.json': JSON.stringify(manifest) });
    expect(files).toEqual({ 'package.json': '{"dependencies":{"a":"^1"}}' });
    expect(commands.map(([program]) => program)).toEqual(['node', 'npm']);
    expect(commands[1]!.join(' ')).toBe(
      'npm install --no-save --no-audit --no-fund --fetch-retries=1 --ignore-scripts --allow-git=none',
    );
  });

  test("only wheels, and the submission's last, because Python runs their startup files", async () => {
    const lines = ['flask', 'evil --no-binary evil', '-e evil', './evil', 'evil @ https://example.com/a.zip'];
    const { commands, files } = await install({
      'requirements.txt': [...lines, 'evil\r--no-binary=:all:'].join('\n'),
    });
    expect(Object.keys(files).sort()).toEqual(['course.txt', 'guarded_pip.py', 'requirements.txt']);
    expect(files['requirements.txt']).toBe('flask');
    expect(files['guarded_pip.py']).toBe(readFileSync(packagePath('python/grading/guarded_pip.py'), 'utf8'));
    const pip =
      'guarded_pip.py install --only-binary=:all: --quiet --disable-pip-version-check --no-cache-dir -r';
    const asked = commands.map(([, ...args]) => args.join(' '));
    expect(asked).toEqual([
      expect.stringMatching(/^-m venv/),
      `${pip} course.txt`,
      `${pip} requirements.txt`,
    ]);
  });

  test("Go's modules, without version control or another Go", async () => {
    const tree = { 'go.mod': 'module a', 'go.sum': '' };
    expect(await install(tree)).toEqual({
      commands: [['go', 'mod', 'download', '-modcacherw']],
      files: tree,
      variables: expect.objectContaining({ GOVCS: '*:off', GOTOOLCHAIN: 'local' }),
    });
  });

  test('crates, without building them', async () => {
    const { commands, files } = await install({ 'Cargo.toml': '[package]' });
    expect(commands).toEqual([['cargo', 'fetch', '--quiet']]);
    expect(files).toEqual({ 'Cargo.toml': '[package]', 'src/main.rs': '' });
  });

  test("Maven's dependencies, with our plugins and no code to compile", async () => {
    const dependency = '<groupId>a</groupId><artifactId>b&evil;</artifactId><version>1</version>';
    const pom = `<parent>evil</parent><plugin>evil</plugin><dependency>${dependency}<systemPath>evil</systemPath></dependency>`;
    const { files } = await install({ 'pom.xml': pom });
    expect(files).toEqual({
      'pom.xml': pomWith(`<dependency>${dependency.replace('&evil;', 'evil')}</dependency>`),
    });
  });

  test.for([
    ['3.4.2', '3.4.2'],
    ['2.0', '3.5.1'],
  ])("only our versions of Maven's plugins: for %s, %s", async ([listed, installed]) => {
    const pomFor = (version = '') => pomWith('').replace('3.5.1', version);
    const { files } = await install({ 'pom.xml': pomFor(listed) });
    expect(files).toEqual({ 'pom.xml': pomFor(installed) });
  });
});

test.runIf(canSwitchUser)('no submission runs as the user who owns the installed packages', () => {
  const users = Array.from({ length: 20 }, spareUser);
  expect(Math.min(...users)).toBeGreaterThan(INSTALLING_USER);
});

test.runIf(!isWindows).for([
  ['9.99.0', 1],
  ['10.9.3', 1],
  ['11.8.9', 1],
  ['11.9.0', 0],
  ['11.10.0', 0],
  ['12.0.0', 0],
] as const)('with npm %s, the command before the installation exits with %d', async ([version, exitCode]) => {
  const { commands } = await inImage({ 'package.json': '{ "dependencies": { "a": "1" } }' });
  const folder = await temporaryFolder();
  await writeTree(folder, { npm: `#!/bin/sh\necho ${version}` });
  await chmod(join(folder, 'npm'), 0o755);
  const env = { PATH: [folder, process.env.PATH].join(delimiter) };
  const { status, stderr } = spawnSync(process.execPath, commands[0]!.slice(1), { env, encoding: 'utf8' });
  expect([status, stderr.includes('npm install --global')]).toEqual([exitCode, exitCode === 1]);
});

test.for([
  ['start a process', 'import subprocess, sys; subprocess.run([sys.executable, "--version"])', 'only wheels'],
  [
    'import what it has just written',
    // A file's time can lag behind the clock by a tick.
    'import os, time, importlib\nbegan = time.time()\nwhile True:\n  open("new.py", "w").close()\n  if os.stat("new.py").st_mtime > began: break\nimportlib.invalidate_caches(); import new',
    'replaced the module new',
  ],
])("pip can't %s", { tags: 'python' }, async ([, code, refusal]) => {
  const cwd = await temporaryFolder();
  const guard = readFileSync(packagePath('python/grading/guarded_pip.py'), 'utf8');
  await writeTree(cwd, { 'pip.py': code!, 'guarded_pip.py': guard });
  const python = await pythonEnvironment(() => {});
  const { status, stderr } = spawnSync(python, ['guarded_pip.py'], { cwd, encoding: 'utf8' });
  expect([status, stderr]).toEqual([1, expect.stringContaining(refusal!)]);
});
