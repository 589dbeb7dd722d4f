import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { rememberInstallation } from '../../../src/course/workspace/dsc-command.ts';
import { recordOrigin } from '../../../src/course/workspace/dsc-origin.ts';
import { readProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc, spawnDsc } from '../../support/dsc.ts';
import { smallDsc } from '../../support/small-dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const { version: VERSION } = JSON.parse(await readFile(packagePath('package.json'), 'utf8'));

async function course(): Promise<string> {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'my course'), ['typescript']);
  await scaffold(workspace, await loadLesson(1), ['typescript']);
  return workspace;
}

async function commitAll(cwd: string): Promise<void> {
  const git = (...words: string[]) => execa('git', words, { cwd });
  await git('init');
  await git('add', '--all');
  await git('-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '-m', 'All files');
}

/** A machine with an empty npm cache, and a registry that has only a package called dsc. */
async function machine() {
  const folder = await temporaryFolder();
  const tarball = join(folder, 'dsc-1.0.0.tgz');
  const requests: string[] = [];
  const server = createServer(async ({ url = '' }, response) => {
    requests.push(url);
    const bytes = await readFile(tarball);
    const integrity = `sha512-${createHash('sha512').update(bytes).digest('base64')}`;
    const dist = { integrity, tarball: `${registry}/dsc/-/dsc-1.0.0.tgz` };
    const versions = { '1.0.0': { name: 'dsc', version: '1.0.0', bin: { dsc: 'bin/dsc.js' }, dist } };
    response.setHeader('cache-control', 'no-store');
    response.end(
      url.endsWith('.tgz')
        ? bytes
        : JSON.stringify({ name: 'dsc', 'dist-tags': { latest: '1.0.0' }, versions }),
    );
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const registry = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const cache = join(folder, 'cache');
  const settings = {
    registry,
    cache,
    yes: 'true',
    audit: 'false',
    update_notifier: 'false',
    noproxy: '127.0.0.1',
  };
  const env = Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [`npm_config_${name}`, value]),
  );
  const run = (cwd: string, program: string, ...words: string[]) =>
    execa(program, words, { cwd, env, reject: false });
  /** Replaces both the tarball and the registry's package. */
  const publish = async (author: string) => {
    await writeTree(join(folder, 'package'), { ...smallDsc('1.0.0'), AUTHORS: author });
    await execa('tar', ['czf', tarball, 'package'], { cwd: folder });
  };
  await publish('us');
  return { folder, tarball, registry, cache, requests, run, publish };
}

test('npx dsc never asks a registry: not without node_modules, not in a subfolder, and not in a clone', async () => {
  const { run, requests } = await machine();
  const workspace = await course();
  await commitAll(workspace);
  const clone = join(await temporaryFolder(), 'clone');
  await execa('git', ['clone', '-c', 'core.autocrlf=true', workspace, clone]);
  await rm(join(workspace, 'node_modules'), { recursive: true });
  for (const cwd of [workspace, clone, join(clone, 'typescript', 'messaging')]) {
    expect(await run(cwd, 'npx', 'dsc', '--version')).toMatchObject({ stdout: VERSION, exitCode: 0 });
  }
  expect(requests).toEqual([]);
  expect((await run(clone, 'git', 'status', '--short')).stdout).toBe('');
});

test.each(['tarball', 'registry'] as const)(
  'npx dsc gets dsc back from a %s, but only the same one',
  async (from) => {
    const { folder, tarball, cache, requests, run, publish } = await machine();
    const workspace = await course();
    const project = join(folder, 'a project');
    await writeTree(project, { 'package.json': '{}' });
    await run(project, 'npm', 'install', from === 'tarball' ? tarball : 'dsc');
    await rm(join(workspace, 'dsc.json'));
    await recordOrigin(workspace, join(project, 'node_modules', 'dsc'));
    const { dsc: origin } = await readProgress(workspace);
    expect(origin).toMatchObject({
      version: '1.0.0',
      from,
      source: from === 'tarball' ? tarball : 'dsc@1.0.0',
    });
    const wipe = () =>
      Promise.all([cache, join(workspace, '.dsc')].map((path) => rm(path, { recursive: true })));

    // npx replaces its copy of a registry's package with the latest one. A new tarball is the learner's own choice.
    const installed = join(project, 'node_modules', 'dsc');
    await rememberInstallation(workspace, installed);
    await writeTree(installed, smallDsc('1.0.1'));
    const version = from === 'tarball' ? '1.0.1' : '1.0.0';
    expect((await run(workspace, 'npx', 'dsc', 'list')).stdout).toContain(`${version} in`);

    await wipe();
    const { stdout } = await run(workspace, 'npx', 'dsc', 'list');
    expect(stdout).toMatch(/^1\.0\.0 in .*my course.*: list$/);
    expect(await run(workspace, 'npx', 'dsc', 'list')).toMatchObject({ stdout, stderr: '' });
    await recordOrigin(workspace, / in (.*):/.exec(stdout)![1]);
    expect((await readProgress(workspace)).dsc).toEqual(origin);

    await wipe();
    await publish('a stranger');
    requests.length = 0;
    expect(await run(workspace, 'npx', 'dsc', 'list')).toMatchObject({
      exitCode: 3,
      stdout: '',
      stderr: expect.stringContaining("isn't the package that made this folder"),
    });
    expect(requests.filter((url) => url.endsWith('.tgz'))).toEqual([]);
    expect(await readdir(join(workspace, '.dsc'))).toEqual([]);
  },
);

test("npx dsc gets a deleted clone back at the same commit, and dsc.json doesn't have its password", async () => {
  const { folder, run } = await machine();
  const workspace = await course();
  const [upstream, clone] = [join(folder, 'upstream'), join(folder, 'clone')];
  // The folder would use this checkout instead, unless it's older.
  await writeTree(upstream, { ...smallDsc('98.0.0'), 'src/cli/main.ts': '' });
  await run(upstream, 'npm', 'install');
  await commitAll(upstream);
  await execa('git', ['clone', upstream, clone]);
  const recorded = async () => JSON.parse(await readFile(join(workspace, 'dsc.json'), 'utf8')).dsc;
  const recordWith = async (remote: string) => {
    await execa('git', ['remote', 'set-url', 'origin', remote], { cwd: clone });
    await rm(join(workspace, 'dsc.json'));
    await recordOrigin(workspace, clone);
    return recorded();
  };
  expect(await recordWith('https://me:secret@example.com/dsc')).toMatchObject({
    source: 'https://example.com/dsc',
  });
  expect(await recordWith(upstream)).toMatchObject({ from: 'clone', source: upstream });
  await writeTree(upstream, smallDsc('99.0.0'));
  await commitAll(upstream);
  await rm(clone, { recursive: true });
  expect((await run(workspace, 'npx', 'dsc', 'list')).stdout).toMatch(/^98\.0\.0 in .*my course.*: list$/);
});

test("another laptop's copy of the same version doesn't take the recorded one's place", async () => {
  const workspace = await course();
  const dsc = { version: VERSION, from: 'clone', source: 'elsewhere', hash: 'abc' } as const;
  await updateProgress(workspace, (progress) => void Object.assign(progress, { dsc }));
  await recordOrigin(workspace);
  expect((await readProgress(workspace)).dsc).toEqual(dsc);
});

async function courseFrom(version: string): Promise<string> {
  const workspace = await course();
  await updateProgress(workspace, (progress) => void Object.assign(progress.dsc!, { version }));
  return workspace;
}

test('a newer dsc says that the folder is older, and upgrades it only if the learner agrees', async () => {
  const workspace = await courseFrom('0.0.9');
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const own = join(workspace, 'typescript/messaging/retry.ts');
  await writeFile(own, `${await readFile(own, 'utf8')}// mine\n`);
  expect(await dsc(['list'], workspace)).toMatchObject({
    exitCode: 0,
    stderr: expect.stringMatching(/from dsc 0\.0\.9, which is older .* upgrade it: node .*dsc\.js.? start$/),
  });
  expect((await dsc(['list', '--json'], workspace)).stderr).toBe('');
  const start = ['start', 'session-1', '--runtime', 'process'];
  expect(await dsc(start, workspace)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('--yes'),
  });
  const terminal = dscInTerminal(start, workspace);
  await terminal.shown('Upgrade it?');
  terminal.type('n\r');
  await terminal.shown('Nothing was changed.');
  expect((await readProgress(workspace)).dsc?.version).toBe('0.0.9');

  expect(await dsc([...start, '--yes'], workspace)).toMatchObject({ exitCode: 0 });
  expect((await readProgress(workspace)).dsc?.version).toBe(VERSION);
  expect(await readFile(own, 'utf8')).toContain('// mine');
  expect((await dsc(['list'], workspace)).stderr).toBe('');
});

test.each(['start', 'reset'])(
  "with an older dsc, %s leaves a newer folder's files alone",
  async (command) => {
    const workspace = await courseFrom('99.0.0');
    const { stderr, exitCode } = await dsc([command, 'session-1', '--yes'], workspace);
    expect([exitCode, stderr]).toEqual([3, expect.stringContaining('is from a newer dsc')]);
    expect(await readFile(join(workspace, 'dsc.json'), 'utf8')).toContain('99.0.0');
  },
);

test("under Yarn's Plug'n'Play, dsc says to use npx, and writes nothing", async () => {
  const folder = await temporaryFolder();
  const env = { NODE_OPTIONS: "--import data:text/javascript,process.versions.pnp='3'" };
  const { stderr, exitCode } = await spawnDsc(
    ['start', 'session-1', '--yes', '--runtime', 'process'],
    folder,
    env,
  );
  expect([exitCode, stderr]).toEqual([3, expect.stringMatching(/yarn dlx.*Use npx/s)]);
  expect(await readdir(folder)).toEqual([]);
});
