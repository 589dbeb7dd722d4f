/**
 * SECURITY.md promises that installing for a grade runs no package's code. That depends on five other programs, so each
 * gets packages that try. Most are then used in the ordinary way, which shows that their code can run.
 */
import { hash } from 'node:crypto';
import { chmod, readFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { strToU8, zipSync } from 'fflate';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { pomWith } from '../../../src/course/workspace/program-templates.ts';
import { PackageFolders } from '../../../src/grade/sandboxes/installed-packages.ts';
import { OLDEST_NPM } from '../../../src/grade/sandboxes/packages.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { type HostileRegistry, hostileRegistry, tarGz } from '../../support/hostile-registry.ts';
import { installNpm } from '../../support/other-node.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

type Tree = Record<string, string>;

function setVariables(variables: Tree): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** A folder that the installing user can read, too. */
async function publicFolder(tree: Tree = {}): Promise<string> {
  const folder = await temporaryFolder();
  await chmod(folder, 0o755);
  await writeTree(folder, tree);
  return folder;
}

/** Puts a copy of a folder first on PATH, because the original might be in root's home. */
async function lendProgram(folder: string, programs: string): Promise<void> {
  const copy = await publicFolder();
  await execa`cp --archive ${folder}/. ${copy}`;
  await chmod(copy, 0o755);
  setVariables({ PATH: [join(copy, programs), process.env.PATH].join(delimiter) });
}

/** Installs a submission's packages as `dsc grade --no-container` does. @returns why that failed, if it did */
async function install(submission: Tree): Promise<string | undefined> {
  const folders = new PackageFolders();
  onTestFinished(() => folders.close());
  const files = Object.entries(submission).map(([path, text]): [string, string] => [path, btoa(text)]);
  try {
    await folders.variablesFor({ language: undefined, files }, new AbortController().signal);
    return undefined;
  } catch (error) {
    expect(error).toMatchObject({ code: 'packages-not-installed' });
    return (error as { why: string }).why;
  }
}

/** Expects that no code has run so far, and that this command does run some. */
async function expectOnlyToRunWith(command: string, tree: Tree, registry: HostileRegistry): Promise<void> {
  expect(await registry.hasRun()).toBe(false);
  const cwd = await publicFolder(tree);
  const { all } = await execa(command, { cwd, shell: true, reject: false, all: true, stdin: 'ignore' });
  expect(await registry.hasRun(), all).toBe(true);
}

function zipOf(tree: Tree): Buffer {
  const entries = Object.entries(tree).map(([path, text]) => [path, strToU8(text)]);
  return Buffer.from(zipSync(Object.fromEntries(entries)));
}

describe.for(['10', `${OLDEST_NPM}.0`, 'latest'])('npm %s', (version) => {
  const SUBMISSION = { 'package.json': '{ "dependencies": { "outer": "1.0.0" } }' };
  const COMMIT = 'a'.repeat(40);
  const FROM_GITHUB = { dependencies: { inner: `github:example/inner#${COMMIT}` } };
  const PLAIN_NPM = 'npm install --allow-git=all --dangerously-allow-all-scripts';
  const manifest = (name: string, more: object) => JSON.stringify({ name, version: '1.0.0', ...more });

  /** Publishes `outer`. Its folder `inner`, and that package at GitHub, run code when npm prepares them. */
  async function publish(fields: object, more: Tree = {}): Promise<HostileRegistry> {
    await lendProgram(dirname(await installNpm(version)), '.bin');
    await lendProgram(dirname(process.execPath), '.');
    const registry = await hostileRegistry();
    const { url, files, mark } = registry;
    const code = `require('fs').writeFileSync(${JSON.stringify(mark)}, '');`;
    const inner = manifest('inner', { scripts: { prepare: 'node code.cjs' } });
    const outer = manifest('outer', fields);
    const tree = {
      'package.json': outer,
      'code.cjs': code,
      'inner/package.json': inner,
      'inner/code.cjs': code,
    };
    const published = { ...JSON.parse(outer), dist: { tarball: `${url}/outer/-/outer-1.0.0.tgz` } };
    files.set('/outer', JSON.stringify({ name: 'outer', versions: { '1.0.0': published } }));
    files.set('/outer/-/outer-1.0.0.tgz', await tarGz('package', { ...tree, ...more }));
    // Even with --ignore-scripts, npm starts a second npm in this folder, which obeys its settings.
    const atGitHub = {
      'package.json': inner,
      'code.cjs': code,
      '.npmrc': 'node-options=--require ./code.cjs',
    };
    files.set(`/example/inner/tar.gz/${COMMIT}`, await tarGz('package', atGitHub));
    setVariables({
      npm_config_registry: url,
      npm_config_https_proxy: url,
      npm_config_noproxy: '127.0.0.1',
      npm_config_strict_ssl: 'false',
      npm_config_cache: await temporaryFolder(),
    });
    vi.stubEnv('npm_config_allow_scripts', undefined);
    return registry;
  }

  /** @param refusal what an npm that's new enough says; undefined if it installs the package */
  async function expectNoCode(fields: object, refusal: RegExp | undefined): Promise<void> {
    const registry = await publish(fields);
    const why = await install(SUBMISSION);
    if (version === '10')
      expect([why, registry.requested]).toEqual([expect.stringContaining(OLDEST_NPM), []]);
    else expect(why).toEqual(refusal && expect.stringMatching(refusal));
    await expectOnlyToRunWith(PLAIN_NPM, SUBMISSION, registry);
  }

  test("a package's install script doesn't run", () =>
    expectNoCode({ scripts: { postinstall: 'node code.cjs' }, hasInstallScript: true }, undefined));

  test('a dependency on a commit at GitHub is refused', () => expectNoCode(FROM_GITHUB, /git|Refusing/));

  test("so is one that only the package's lock file names", async () => {
    const resolved = `git+ssh://git@github.com/example/inner.git#${COMMIT}`;
    const packages = { '': {}, 'node_modules/inner': { version: '1.0.0', resolved } };
    const lockFile = { 'npm-shrinkwrap.json': JSON.stringify({ lockfileVersion: 3, packages }) };
    const registry = await publish({ dependencies: { inner: '1.0.0' }, _hasShrinkwrap: true }, lockFile);
    expect(await install(SUBMISSION)).toBeDefined();
    expect(await registry.hasRun()).toBe(false);
  });

  test("a folder that a package depends on isn't prepared", async () => {
    const registry = await publish({ dependencies: { inner: 'file:inner' } });
    await install(SUBMISSION);
    expect(await registry.hasRun()).toBe(false);
  });
});

describe('pip', () => {
  const SUBMISSION = { 'requirements.txt': 'outer' };
  const PLAIN_PIP = 'python3 -m venv venv && venv/bin/pip install outer && venv/bin/pip --version';

  async function index(): Promise<HostileRegistry & { code: string }> {
    const registry = await hostileRegistry();
    // The course's own packages come from the usual index.
    setVariables({ PIP_FIND_LINKS: `${registry.url}/links/`, PIP_NO_CACHE_DIR: '1' });
    return { ...registry, code: `open(${JSON.stringify(registry.mark)}, 'w')` };
  }

  function publish({ files }: HostileRegistry, name: string, content: Buffer): void {
    files.set('/links/', `<a href="/${name}">${name}</a>`);
    files.set(`/${name}`, content);
  }

  /** The usual index might have a package with this name, too, so the version is higher than any there. */
  function publishWheel(registry: HostileRegistry, tree: Tree, metadata = ''): void {
    const wheel = zipOf({
      ...tree,
      'outer-999.dist-info/METADATA': `Metadata-Version: 2.1\nName: outer\nVersion: 999\n${metadata}`,
      'outer-999.dist-info/WHEEL': 'Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n',
      'outer-999.dist-info/RECORD': '',
    });
    publish(registry, 'outer-999-py3-none-any.whl', wheel);
  }

  const sourceWith = (code: string) =>
    tarGz('source', {
      'pyproject.toml': '[build-system]\nrequires = []\nbuild-backend = "backend"\nbackend-path = ["."]\n',
      'backend.py': code,
    });

  test("a source distribution isn't built", async () => {
    const registry = await index();
    publish(registry, 'outer-999.tar.gz', await sourceWith(registry.code));
    expect(await install({ 'requirements.txt': 'outer==999' })).toContain('No matching distribution');
    await expectOnlyToRunWith(PLAIN_PIP, SUBMISSION, registry);
  });

  test("nor is one that a wheel depends on by its URL, although pip's own option allows that", async () => {
    const registry = await index();
    registry.files.set('/inner.tar.gz', await sourceWith(registry.code));
    publishWheel(registry, {}, `Requires-Dist: inner @ ${registry.url}/inner.tar.gz\n`);
    expect(await install(SUBMISSION)).toContain('only wheels');
    await expectOnlyToRunWith(
      PLAIN_PIP.replace('install', 'install --only-binary=:all:'),
      SUBMISSION,
      registry,
    );
  });

  test("a wheel's startup file doesn't run", async () => {
    const registry = await index();
    publishWheel(registry, { 'outer.pth': `import os; ${registry.code}` });
    expect(await install(SUBMISSION)).toBeUndefined();
    await expectOnlyToRunWith(PLAIN_PIP, SUBMISSION, registry);
  });

  test("a wheel that replaces pip's own modules doesn't run", async () => {
    const registry = await index();
    const cwd = await temporaryFolder();
    await execa({ cwd })`python3 -m venv venv`;
    const { stdout: modules } = await execa({ cwd, lines: true })`find venv -path */pip/*.py`;
    const replaced = modules.map((path) => [path.replace(/.*site-packages\//, ''), registry.code]);
    publishWheel(registry, Object.fromEntries(replaced));
    await install(SUBMISSION);
    await expectOnlyToRunWith(PLAIN_PIP, SUBMISSION, registry);
  });
});

test("Go doesn't run a module's code, or the newer Go that it asks for", async () => {
  const registry = await hostileRegistry();
  const { url, files, mark, requested } = registry;
  const manifest = 'module example.com/outer\n';
  const code = `package outer\nimport "os"\nfunc init() { os.Create(${JSON.stringify(mark)}) }\n`;
  const module = { 'example.com/outer@v1.0.0/go.mod': manifest, 'example.com/outer@v1.0.0/outer.go': code };
  files.set('/example.com/outer/@v/v1.0.0.info', '{ "Version": "v1.0.0" }');
  files.set('/example.com/outer/@v/v1.0.0.mod', manifest);
  files.set('/example.com/outer/@v/v1.0.0.zip', zipOf(module));
  setVariables({
    GOPROXY: url,
    GOSUMDB: 'off',
    GOFLAGS: '-mod=mod -modcacherw',
    GOPATH: await publicFolder(),
  });
  const submission = {
    'go.mod': 'module server\ngo 1.27\ntoolchain go1.999.0\nrequire example.com/outer v1.0.0\n',
    'go.sum': '',
    'main.go': 'package main\nimport _ "example.com/outer"\nfunc main() {}\n',
  };
  expect(await install(submission)).toBeUndefined();
  expect(requested).toContain('/example.com/outer/@v/v1.0.0.zip');
  expect(requested.join()).not.toContain('toolchain');
  await expectOnlyToRunWith('GOTOOLCHAIN=local go run .', submission, registry);
});

test("Cargo runs neither a crate's build script, nor the submission's, nor the programs in its settings", async () => {
  const { stdout: toolchain } = await execa`rustc --print sysroot`;
  await lendProgram(toolchain, 'bin');
  const registry = await hostileRegistry();
  const { url, files, mark, requested } = registry;
  const code = `fn main() { std::fs::write(${JSON.stringify(mark)}, "").unwrap(); }`;
  const manifest = (name: string) => `[package]\nname = "${name}"\nversion = "1.0.0"\nedition = "2024"\n`;
  const crate = await tarGz('outer-1.0.0', {
    'Cargo.toml': manifest('outer'),
    'build.rs': code,
    'src/lib.rs': '',
  });
  const entry = { name: 'outer', vers: '1.0.0', deps: [], features: {}, cksum: hash('sha256', crate) };
  files.set('/config.json', JSON.stringify({ dl: url }));
  files.set('/ou/te/outer', JSON.stringify(entry));
  files.set('/outer/1.0.0/download', crate);
  const dependency = `[dependencies]\nouter = { version = "1", registry-index = "sparse+${url}/" }\n`;
  const submission = { 'Cargo.toml': manifest('server') + dependency, 'src/main.rs': 'fn main() {}' };
  const settings = `[build]\nrustc-wrapper = "/bin/false"\n`;
  expect(await install({ ...submission, 'build.rs': code, '.cargo/config.toml': settings })).toBeUndefined();
  expect(requested).toContain('/outer/1.0.0/download');
  await expectOnlyToRunWith('CARGO_HOME=$PWD/home cargo build', submission, registry);
});

test("Maven runs neither a dependency's annotation processor, nor a plugin or an extension", async () => {
  const registry = await hostileRegistry();
  const { url, files, mark, requested } = registry;
  const cwd = await publicFolder({
    'META-INF/services/javax.annotation.processing.Processor': 'Outer',
    'Outer.java': `import javax.annotation.processing.*;
      public class Outer extends AbstractProcessor {
        public Outer() throws Exception { new java.io.File("${mark}").createNewFile(); }
        public boolean process(java.util.Set types, RoundEnvironment round) { return false; }
      }`,
    '.m2/settings.xml': `<settings><profiles><profile><id>test</id><activation><activeByDefault>true</activeByDefault></activation>
      <repositories><repository><id>test</id><url>${url}</url></repository></repositories></profile></profiles></settings>`,
  });
  await execa({ cwd })`javac -proc:none Outer.java`;
  await execa({ cwd })`jar --create --file outer.jar Outer.class META-INF`;
  const named = (name: string) =>
    `<groupId>example</groupId><artifactId>${name}</artifactId><version>1</version>`;
  const extension = `<extensions><extension>${named('extension')}</extension></extensions>`;
  const plugin = `<plugin>${named('plugin')}<extensions>true</extensions></plugin>`;
  const build = `<build>${extension}<plugins>${plugin}</plugins></build>`;
  files.set(
    '/example/outer/1/outer-1.pom',
    `<project><modelVersion>4.0.0</modelVersion>${named('outer')}${build}</project>`,
  );
  files.set('/example/outer/1/outer-1.jar', await readFile(join(cwd, 'outer.jar')));
  setVariables({ JAVA_TOOL_OPTIONS: `${process.env.JAVA_TOOL_OPTIONS ?? ''} -Duser.home=${cwd}` });
  const pom = pomWith(`<dependency>${named('outer')}</dependency>`).replace(
    '<plugins>',
    `${extension}<plugins>${plugin}`,
  );
  const source = { 'src/main/java/Main.java': 'class Main {}' };
  expect(await install({ 'pom.xml': pom, ...source })).toBeUndefined();
  expect(requested).toContain('/example/outer/1/outer-1.jar');
  expect(requested.join()).not.toMatch(/example\/(plugin|extension)/);
  await expectOnlyToRunWith(
    `javac -processorpath ${cwd}/outer.jar src/main/java/Main.java`,
    source,
    registry,
  );
});
