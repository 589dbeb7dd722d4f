import { cp, readFile, rm, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { findPaths } from '../../../scripts/bundle/sources.ts';
import { removeFolder } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { copyCheckout, replaceIn } from '../../support/checkout.ts';
import { dscIn, spawnDsc } from '../../support/dsc.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let clone: string;

beforeAll(async () => {
  clone = await copyCheckout(['scripts', 'package-lock.json']);
  return () => removeFolder(clone);
});

/** The mark shows whether the bundle runs. */
async function buildWithMark(): Promise<void> {
  await execa({ cwd: clone })`${process.execPath} scripts/build.ts`;
  await replaceIn(
    join(clone, 'dist/bundle/dsc.script.js'),
    /"Timeouts, retries, and idempotency"/g,
    '"Bundled course"',
  );
}

const list = async () => (await dscIn(clone, ['list'], clone)).stdout;

test('after an edit, a clone runs its sources, and leaves the bundle alone', async () => {
  await buildWithMark();
  expect(await list()).toContain('Bundled course');
  const bundle = join(clone, 'dist/bundle/dsc.script.js');
  const built = await stat(bundle);
  const edited = join(clone, 'src/cli/session/course-entries.ts');
  onTestFinished(await replaceIn(edited, 'Next: dsc start', 'Then: dsc start'));
  expect(await list()).toMatch(/Timeouts, retries, and idempotency.*Then: dsc start/s);
  // A file that's restored from a backup can be older than the bundle.
  await utimes(edited, 1, 1);
  expect(await list()).toContain('Then: dsc start');
  expect((await stat(bundle)).mtimeMs).toBe(built.mtimeMs);
});

test('a new session counts as an edit', async () => {
  await buildWithMark();
  const added = join(clone, 'lessons/session-11');
  onTestFinished(() => rm(added, { recursive: true }));
  await cp(join(clone, 'lessons/session-01'), added, { recursive: true });
  expect((await list()).match(/Timeouts, retries, and idempotency/g)).toHaveLength(2);
});

test.for(
  repeats([
    'solutions/messaging/retry.ts',
    'python/solutions/messaging/retry.py',
    'lessons/session-01/exercises.md',
    'lessons/session-01/chapters/01-what-is-ds.yaml',
  ]),
)('an edit of %s counts, because the bundle has parts of it for the book', async (path) => {
  await buildWithMark();
  onTestFinished(await replaceIn(join(clone, path), /$/, '\n'));
  expect(await list()).toContain('Timeouts, retries, and idempotency');
});

test('--verbose shows where an error came from in the sources', async () => {
  const { stderr } = await spawnDsc(['list', 'nowhere', '--verbose'], await temporaryFolder());
  const [, file = '', line] = /at parseSession \((.+):(\d+):\d+\)/.exec(stderr) ?? [];
  expect(file).toBe(packagePath('src/course/lessons/sessions.ts'));
  expect((await readFile(file, 'utf8')).split('\n')[Number(line) - 1]).toContain('throw new UserError');
  expect(stderr).not.toContain('.script.js');
});

test("Node doesn't warn about the bundled packages", async () => {
  // dockerode calls the deprecated url.parse.
  const { stderr } = await spawnDsc(['doctor'], await temporaryFolder(), {
    DOCKER_HOST: 'tcp://127.0.0.1:1',
  });
  expect(stderr).toBe('');
});

test('no module finds a file by its own place, which is different in the bundle', async () => {
  // A preload is one file in the bundle, too.
  const exempt = /^src\/machine\/(package-root|bundle\/start|processes\/stuck-preload)\.ts/;
  const ownPlace = /import\.meta\.(dirname|filename|resolve\()|(?<!createRequire\()import\.meta\.url/;
  const paths = findPaths(['{src,lessons}/**/*.ts']).filter((path) => !exempt.test(path));
  for (const path of paths) expect(await readFile(packagePath(path), 'utf8'), path).not.toMatch(ownPlace);
});
