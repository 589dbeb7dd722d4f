import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { updateProgress } from '../../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ROOT = process.getuid?.() === 0;
const UNSHARE = ['--mount', ...(ROOT ? [] : ['--user', '--map-root-user'])];

/** Why this machine can't mount file systems, or undefined if it can. CI runs as root, so it can. */
const refusal = await execa('unshare', [...UNSHARE, 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt']).then(
  () => undefined,
  (error: Error) => error.message.split('\n').at(-1),
);
const testOnDisk = test.skipIf(refusal !== undefined);
if (refusal) console.warn(`Tests of full and read-only disks are skipped: ${refusal}`);

const DSC = `${process.execPath} ${packagePath('bin', 'dsc.js')}`;

/**
 * Runs commands with their own mounts, in a folder that has the course in `course`. Returns their output and
 * exit codes.
 */
async function onDisk(
  mounting: string,
  commands: readonly string[],
): Promise<{ text: string; code: number }[]> {
  const folder = await temporaryFolder();
  await mkdir(join(folder, 'disk'));
  const course = await createWorkspace(join(folder, 'course'), ['typescript']);
  await mkdir(join(course, 'typescript', 'messaging'), { recursive: true });
  await updateProgress(course, (progress) => {
    progress.session = 1;
  });
  const runs = commands.map((command) => `${DSC} ${command} 2>&1; printf '\\0%s\\0' $?`);
  const script = `set -e; ${mounting}; set +e; ${runs.join('\n')}`;
  const { stdout } = await execa('unshare', [...UNSHARE, 'bash', '-c', script], {
    cwd: folder,
    env: { ...TEST_ENVIRONMENT, XDG_CACHE_HOME: join(folder, 'cache') },
  });
  const parts = stdout.split('\0');
  return commands.map((_, index) => ({ text: parts[2 * index]!, code: Number(parts[2 * index + 1]) }));
}

testOnDisk('on a full disk dsc says what it could not write, and does what needs no space', async () => {
  const fill =
    'mount -t tmpfs -o size=2m tmpfs disk; cp -r course disk; cd disk/course; ! cat /dev/zero >../full';
  const commands = ['verify', 'start session-1 --yes', 'hint echo-comes-back', 'list', 'stop'];
  const [verify, start, hint, list, stop] = await onDisk(fill, commands);
  expect(verify).toMatchObject({ code: 3 });
  expect(verify!.text).toMatch(
    /^✖ dsc couldn't write \S+\/course\/\.dsc\.lock\.\n {2}Why: The disk is full\.\n {2}Fix: /,
  );
  expect(start).toMatchObject({ code: 3, text: expect.stringMatching(/dsc\.json[\s\S]*disk is full/) });
  expect(hint).toMatchObject({
    code: 3,
    text: expect.stringMatching(/^A message reaches its peer[\s\S]*disk is full/),
  });
  expect(list).toMatchObject({ code: 0 });
  expect(stop).toMatchObject({ code: 0, text: 'Nothing was running here.\n' });
});

testOnDisk('in a read-only folder a report is refused before the work for it begins', async () => {
  const freeze = 'mount --bind course disk; mount -o remount,ro,bind disk; cd disk';
  const report = 'verify --reporter junit --output reports/a.xml';
  const runs = await onDisk(freeze, [report, 'solution --out new', 'reset --yes', 'list']);
  expect(runs.map(({ code }) => code)).toEqual([3, 3, 3, 0]);
  expect(runs[0]!.text).toMatch(/^✖ dsc couldn't \w+ \S+\/reports\.\n {2}Why: [^\n]*read-only/);
});

testOnDisk("doctor notices if only the course's state folder can't be written", async () => {
  const [doctor] = await onDisk('mkdir -p course/.dsc; mount -t tmpfs -o ro tmpfs course/.dsc; cd course', [
    'doctor',
  ]);
  expect(doctor).toMatchObject({ code: 3, text: expect.stringMatching(/couldn't write\s+\S+\.dsc\./) });
});
