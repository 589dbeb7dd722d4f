/**
 * SECURITY.md, "What dsc protects" and "What it doesn't protect": the cache, and the temporary folder.
 * unit/machine/files/cache-folder.test.ts shows where the cache is, and that its replacement is private.
 */
import { mkdir, readdir, stat, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { programForPages } from '../../../src/book/clusters/page-scripts.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import {
  cacheFolder,
  cacheFolders,
  compileCache,
  createCodeFolder,
} from '../../../src/machine/files/cache-folder.ts';
import { isWindows } from '../../../src/machine/system.ts';
import { userName } from '../../../src/machine/this-user.ts';
import { solutionTarget } from '../../../src/session/session-target.ts';
import { Copies } from '../../../src/verify/pool/copies.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { spawnDsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let home: string;
let shared: string;
/** Where dsc keeps its cache if yours isn't writable. */
let replacement: string;

beforeEach(async () => {
  [home, shared] = [await temporaryFolder(), await temporaryFolder()];
  replacement = join(shared, `dsc-${userName()}`);
  for (const name of ['HOME', 'USERPROFILE']) vi.stubEnv(name, home);
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, shared);
  vi.stubEnv('XDG_CACHE_HOME', undefined).stubEnv('NODE_COMPILE_CACHE', undefined);
  onTestFinished(() => void vi.unstubAllEnvs().restoreAllMocks());
});

async function makeCacheUnwritable(): Promise<void> {
  await writeFile(join(home, '.cache'), '');
}

test('the code that dsc runs is in your cache', async () => {
  const { code: copied } = await new Copies().ofFiles(
    await loadLesson(1),
    'typescript',
    new Map([['main.ts', '']]),
  );
  const { code: solution } = await solutionTarget(home, '1');
  for (const folder of [copied.typescript, solution.typescript])
    expect(folder).toContain(join(home, '.cache', 'dsc', 'code'));
  expect(await readdir(shared)).toEqual([]);
});

test("a page's program gets no package from the temporary folder", async () => {
  await writeTree(shared, { 'node_modules/planted/index.js': 'console.log("from someone else");' });
  const code = new Map([
    ['main.ts', "import 'planted';"],
    ['messaging/main.ts', "import 'planted';"],
  ]);
  expect(await programForPages(code, 'messaging').catch(String)).not.toContain('from someone else');
});

test("dsc's own compiled code is in your cache, too", async () => {
  expect(await spawnDsc(['list'], home)).toMatchObject({ exitCode: 0 });
  expect(await readdir(join(home, '.cache', 'dsc', 'compiled'))).not.toEqual([]);
  expect(await readdir(shared)).toEqual([]);
});

test("if your cache isn't writable, dsc says which folder it uses instead", async () => {
  await makeCacheUnwritable();
  // This needs the cache, but ends before any check runs.
  const { stderr } = await spawnDsc(['verify', '1', '--solution', '--only', 'nothing'], home);
  expect(stderr).toContain(`isn't writable, so dsc keeps its cache in ${replacement}.`);
});

test("compiled code isn't kept in the temporary folder, even without a home folder", () => {
  vi.stubEnv('HOME', 'relative');
  expect(compileCache()).toBeUndefined();
});

describe.runIf(!isWindows)('in the temporary folder', () => {
  test("dsc's folders are private", async () => {
    await makeCacheUnwritable();
    const umask = process.umask(0);
    onTestFinished(() => void process.umask(umask));
    for (const folder of [createCodeFolder('test'), replacement])
      expect((await stat(folder)).mode & 0o777).toBe(0o700);
  });

  test.for(
    Object.entries({
      "another user's folder": async () => {
        await mkdir(replacement);
        vi.spyOn(process, 'getuid').mockReturnValue((await stat(replacement)).uid + 1);
      },
      'a link to a folder of yours': () => symlink(home, replacement),
    }),
  )('%s is neither searched nor used', async ([, plant]) => {
    await plant();
    await makeCacheUnwritable();
    expect(cacheFolders('python')).toEqual([join(home, '.cache', 'dsc', 'python')]);
    expect(() => cacheFolder('python')).toThrow('belongs to someone else');
  });
});
