/** Installs the last commit from a git URL, which makes npm build it. */
import { rm } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { serveBook } from '../../../src/book/server/serve.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { readText } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { installNpm } from '../../support/other-node.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const { stdout: COMMIT } = await execa({ cwd: packagePath() })`git rev-parse HEAD`;
const REPOSITORY = pathToFileURL(packagePath()).href;
const GIT_URL = `git+${REPOSITORY}`;
const BUILD_WITHIN_MS = 1_200_000;

/** @returns a function that runs commands in a folder, with this version of npm */
async function machineWith(npm: string, firstOnPath: string[] = [], variables = {}) {
  const PATH = [...firstOnPath, await installNpm(npm), dirname(process.execPath), process.env.PATH];
  // `npm test` has passed this checkout's .npmrc on.
  const ours = { npm_config_include: undefined, npm_config_allow_scripts: undefined };
  const env = { ...TEST_ENVIRONMENT, ...ours, ...variables, PATH: PATH.join(delimiter) };
  return (cwd: string) => execa({ cwd, env, stdin: 'ignore' });
}

test(
  'with the newest npm, npx starts a course, and a second laptop gets the same commit',
  async () => {
    const run = await machineWith('latest');
    const course = join(await temporaryFolder(), 'my course');
    onTestFinished(async () => void (await dsc(['stop'], course)));
    const start = ['start', 'session-3', '--dir', course, '--runtime', 'process', '--no-book'];
    await run(dirname(course))`npx --yes --allow-git=root ${GIT_URL} ${start}`;
    const { folder: installed } = JSON.parse((await readText(join(course, '.dsc/installation.json')))!);
    // It's in npx's cache.
    onTestFinished(() => rm(join(installed, '../..'), { recursive: true }));
    await writeSolution(course, 3);
    await run(course)`npx dsc verify`;
    expect((await run(course)`npx dsc chaos kill-leader`).stdout).toContain('killed');
    expect((await run(course)`npx dsc doctor`).stdout).not.toContain('✖');
    expect(await readText(join(installed, 'dist/book/index.html'))).toContain('mdbook-searchbar');
    expect((await readProgress(course)).dsc).toMatchObject({ source: REPOSITORY, hash: COMMIT });

    await run(course)`npx dsc stop`;
    await rm(join(course, '.dsc'), { recursive: true });
    expect((await run(course)`npx dsc doctor`).stderr).toContain(`again, from ${REPOSITORY}`);
    const { fromCourse } = JSON.parse((await readText(join(course, '.dsc/installation.json')))!);
    expect((await run(join(course, fromCourse))`git rev-parse HEAD`).stdout).toBe(COMMIT);
    expect(await readText(join(course, fromCourse, 'dist/bundle/cli.js'))).toBeDefined();
  },
  BUILD_WITHIN_MS,
);

test(
  'with npm 11, and no way to get mdBook, the book has plain pages, and doctor notices a missing one',
  async () => {
    const [project, tools, cache] = [
      await temporaryFolder(),
      await temporaryFolder(),
      await temporaryFolder(),
    ];
    const failing = ['mdbook', 'micromamba', 'mamba', 'cargo'];
    await writeTree(tools, Object.fromEntries(failing.map((name) => [name, '#!/bin/sh\nexit 1\n'])));
    await execa({ cwd: tools })`chmod +x ${failing}`;
    const run = await machineWith('11', [tools], { XDG_CACHE_HOME: cache, PIP_NO_INDEX: '1' });
    await run(project)`npm install ${GIT_URL}`;
    expect((await run(project)`npx dsc doctor`).stdout).not.toContain('✖');

    const book = join(project, 'node_modules/dsc/dist/book');
    const server = await serveBook(book, 0);
    onTestFinished(server.close);
    const address = `${server.url}/fundamentals/02-message-passing.html`;
    const page = await (await fetch(address)).text();
    expect(page).toContain('These pages are plain. mdBook');
    const files = [...page.matchAll(/(?:src|stylesheet" href)="([^"]+)"/g)].map(([, path]) => path!);
    for (const path of [...files, '../assets/mermaid.tiny.js', '../'])
      expect((await fetch(new URL(path, address))).status, path).toBe(200);

    await rm(join(book, 'index.html'));
    const { stdout } = await run(project)({ reject: false })`npx dsc doctor`;
    expect(stdout).toContain("isn't completely installed");
  },
  BUILD_WITHIN_MS,
);

test('with --ignore-scripts, the first command names the tarball', async () => {
  const project = await temporaryFolder();
  const run = await machineWith('latest');
  await run(project)`npm install --allow-git=root --ignore-scripts ${GIT_URL}`;
  expect(await run(project)({ reject: false })`npx dsc start session-3`).toMatchObject({
    exitCode: ExitCode.environment,
    stderr: expect.stringMatching(/not built.*dsc-[\d.]+tgz/s),
  });
});
