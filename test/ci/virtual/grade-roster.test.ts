/** `dsc grade` finds out who is who, in archives from the real zip and tar. No engine responds, so it ends before judging. */
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { deriveTree, solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import { loadAssignment } from '../../../src/grade/assignment.ts';
import { readSubmission } from '../../../src/grade/uploads/submission.ts';
import { findUploads } from '../../../src/grade/uploads/uploads.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const assignment = await loadAssignment(await loadLesson(1), GUIDED);
const SOLUTION = await solutionOf('typescript', 1);
const RETRY = SOLUTION.get('messaging/retry.ts')!;
const INBOX = SOLUTION.get('messaging/inbox.ts')!;
const IN_PYTHON = (await solutionOf('python', 1)).get('messaging/retry.py')!;
const UNTOUCHED = (await deriveTree('typescript', { session: 1, kind: 'starter' })).get(
  'messaging/retry.ts',
)!;
const BOTH = { 'messaging/retry.ts': RETRY, 'messaging/inbox.ts': INBOX };

type Tree = Record<string, Buffer | string>;

async function folderWith(tree: Tree): Promise<string> {
  const folder = await temporaryFolder();
  await writeTree(folder, new Map(Object.entries(tree)));
  return folder;
}

/** Runs a program in a folder with these files. @returns what it prints */
async function packed(
  command: string,
  tree: Tree,
  prepare?: (cwd: string) => Promise<void>,
): Promise<Buffer> {
  const cwd = await mkdtemp(join(tmpdir(), 'dsc-test-'));
  await writeTree(cwd, new Map(Object.entries(tree)));
  await prepare?.(cwd);
  const [program = '', ...words] = command.split(' ');
  const { stdout } = await execa(program, words, { cwd, encoding: 'buffer', stripFinalNewline: false });
  await rm(cwd, { recursive: true });
  return Buffer.from(stdout);
}

const zip = (tree: Tree) => packed('zip -qr - .', tree);
const tgz = (tree: Tree) => packed('tar -czf - .', tree);
const below = (folder: string, tree: Tree) =>
  Object.fromEntries(Object.entries(tree).map(([path, content]) => [`${folder}/${path}`, content]));

function grade(cwd: string, ...words: string[]) {
  return dsc(['grade', '1', ...words], cwd, { DOCKER_HOST: 'tcp://127.0.0.1:1' });
}

async function exercisesIn(place: string): Promise<(string | undefined)[][]> {
  const submissions = await Promise.all(
    (await findUploads([place])).map((each) => readSubmission(each, assignment)),
  );
  return submissions
    .flatMap(({ copies }) => copies.map(({ program }) => new Map(program.files)))
    .map((files) => Object.keys(BOTH).map((path) => Buffer.from(files.get(path) ?? '', 'base64').toString()));
}

/** One attempt's files and its receipt, as Blackboard names them. The assignment's name alone would pass for Canvas's. */
function attempt(name: string, username: string, day: number, files: Tree): Tree {
  const start = `HW_1_2_${username}_attempt_2026-09-${day}-22-10-05`;
  const named = Object.entries(files).map(([file, content]) => [`${start}_${file}`, content]);
  return {
    [`${start}.txt`]: `Name: ${name} (${username})\r\nAssignment: HW_1_2\r\n`,
    ...Object.fromEntries(named),
  };
}

const BLACKBOARD = {
  ...attempt('Ann Lee', 'alee', 30, { 'code.zip': await zip(BOTH) }),
  ...attempt('Bo (Bob) Li', 'b_li', 28, { 'retry.ts': 'a draft', 'inbox.ts': INBOX }),
  ...attempt('Bo (Bob) Li', 'b_li', 29, { 'retry.ts': RETRY }),
  ...attempt('Cy Öz', 'coz', 30, { 'code.tar.gz': await tgz(BOTH), 'dsc-1.0.0.tgz': 'ours' }),
};
const DOWNLOAD = 'gradebook_202610_4711_HW1_2026-10-01-09-00-00.zip';

test.for<[string, string, () => Promise<Tree>]>([
  ['as it is', DOWNLOAD, async () => ({ [DOWNLOAD]: await zip(BLACKBOARD) })],
  ['unzipped, with a star', '*', async () => BLACKBOARD],
  ['unzipped, as a folder', 'class', async () => below('class', BLACKBOARD)],
  ['packed again, in a folder', 'a.tgz', async () => ({ 'a.tgz': await tgz(below('class', BLACKBOARD)) })],
])("Blackboard's download is a row for each learner, %s", async ([, word, create]) => {
  const cwd = await folderWith(await create());
  const { stdout, exitCode } = await grade(cwd, word);
  const [count, head, ...rows] = stdout
    .trim()
    .split('\n')
    .map((line) => line.trim().split(/ {2,}/));
  expect([count, head]).toEqual([['dsc found 3 learners:'], ['Learner', 'LMS id', 'Handed in', 'Code']]);
  expect(rows.sort()).toEqual([
    ['Ann Lee', 'alee', 'code.zip', 'code.zip/messaging'],
    ['Bo (Bob) Li', 'b_li', 'inbox.ts, retry.ts (2 attempts)', '.'],
    ['Cy Öz', 'coz', expect.stringContaining('code.tar.gz'), 'code.tar.gz/messaging'],
  ]);
  expect(exitCode).toBe(3);
});

test("a later attempt's file replaces an earlier one's, and a receipt isn't needed", async () => {
  const files = Object.entries(BLACKBOARD).filter(([name]) => !name.endsWith('.txt'));
  const folder = await folderWith(Object.fromEntries(files));
  expect((await findUploads([folder])).map(({ lmsId }) => lmsId).sort()).toEqual(['alee', 'b_li', 'coz']);
  expect(await exercisesIn(folder)).toEqual(Array(3).fill([RETRY, INBOX]));
});

test('with --json, the roster is on stderr at once, and in the result', async () => {
  const cwd = await folderWith(attempt('Di \x1b[2J', 'di', 30, {}));
  const { stdout, stderr } = await grade(cwd, '*', '--json');
  expect(stderr).toMatch(/^Di \\u001b\[2J +di +no files +not found$/m);
  expect(JSON.parse(stdout)).toMatchObject({
    roster: [{ lmsId: 'di', handedIn: [], attempts: 1, code: [] }],
    submissions: [{ lmsId: 'di', points: null }],
  });
});

const many = (count: number, entry: (n: number) => [string, Buffer | string]) =>
  Object.fromEntries(Array.from({ length: count }, (_, n) => entry(n)));
const CODE = await zip(BOTH);

test.for<[string, Tree, ...string[]]>([
  ['a folder for each', { ...below('1-7 - Ann Lee - Sep 30', BOTH), ...below('2-7 - Bo Li - Sep 30', BOTH) }],
  ['numbered zip files', many(3, (n) => [`submission_${n}.zip`, CODE])],
  ['more zip files than dsc opens', many(30, (n) => [`${n}/code.zip`, CODE])],
  ['more copies than dsc grades', many(8, (n) => [`s${n}/retry.ts`, RETRY])],
  ['loose files', { 'ann_retry.ts': RETRY, 'ann_inbox.ts': INBOX, 'bo_retry.ts': RETRY }],
  ["one who hasn't begun", { 'ann final/retry.ts': RETRY, 'bo final/retry.ts': UNTOUCHED }],
  ['a language for each', { 'ann/retry.ts': RETRY, 'bo/retry.py': IN_PYTHON }],
  ['programs', { 'ann/messaging/Dockerfile': 'a', 'bo/Dockerfile': 'b' }, '--from-scratch'],
  [
    'bare programs',
    { 'main.py': '', 'ann/messaging/main.ts': 'a', 'bo/messaging/main.go': 'b' },
    '--from-scratch',
  ],
  ['incidents', { 'ann/scenario.txt': 'a', 'bo/session-1/scenario.txt': 'b' }, '--oncall'],
])('dsc stops at a class from an unknown LMS, with %s', async ([, tree, ...flags]) => {
  const cwd = await folderWith({ 'class.zip': await zip(tree) });
  const { exitCode, stderr } = await grade(cwd, 'class.zip', ...flags);
  expect(stderr).toContain('There seems to be work by several people in class.zip');
  expect(exitCode).toBe(2);
  expect(existsSync(join(cwd, 'grades/session-1/grades.csv'))).toBe(false);
});

test.for<[string, Tree, ...string[]]>([
  ['both languages', { ...below('ann/typescript', BOTH), 'ann/python/messaging/retry.py': IN_PYTHON }],
  ['backups', { ...below('typescript', BOTH), ...many(3, (n) => [`backups/${n}/retry.ts`, 'old']) }],
  [
    'incidents',
    { ...below('typescript', BOTH), ...many(3, (n) => [`on-call/session-${n}/retry.ts`, RETRY]) },
  ],
  ['drafts', { 'draft/retry.ts': 'a', 'Final v2/retry.ts': RETRY, 'dsc-course (1)/retry-2.ts': 'b' }],
  ['a zip file for each exercise', { 'a/retry.ts': RETRY, 'b/inbox.ts': INBOX }],
  ["dsc's own clone", { 'bin/dsc.js': '', ...below('solutions', BOTH), ...below('dsc-course', BOTH) }],
  [
    'other systems',
    { 'messaging/Dockerfile': 'a', 'chat/Dockerfile': 'b', 'typescript/Dockerfile': 'c' },
    '--from-scratch',
  ],
  ['other incidents', many(3, (n) => [`on-call/session-${n + 1}/scenario.txt`, 'a']), '--oncall'],
])('a learner with %s is one person', async ([, tree, ...flags]) => {
  const { stdout, stderr } = await grade(await folderWith(below('ann', tree)), 'ann', ...flags);
  expect(stdout).toMatch(/^dsc found 1 learner:/);
  expect(stdout).not.toContain('not found');
  expect(stderr).toContain('--no-container');
});

test.for<[string, Tree]>([
  ['zip files', many(3, (n) => [`lab_1_2026100${n}_${'abc'[n]}.zip`, CODE])],
  ['two groups', many(4, (n) => [`lab_${n % 2}_2026100${n}_work.zip`, CODE])],
  ['three days', many(6, (n) => [`day${n % 3}_${n % 3}_2026100${n}_p${n}.zip`, CODE])],
  ['loose files', many(2, (n) => [`lab_1_2026100${n}_retry.ts`, RETRY])],
  ['loose files with names', many(2, (n) => [`lab_1_2026100${n}_${'ab'[n]}_retry.ts`, RETRY])],
])("names that only look like Canvas's don't make a class one person: %s", async ([, tree]) => {
  const { exitCode, stderr } = await grade(await folderWith(tree), '*');
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining('several people')]);
});

test.for<[string, (n: number) => string]>([
  ['Canvas', (n) => `person${n}_${n}_90${n}_`],
  ['Moodle', (n) => `Person ${n}_${n}_assignsubmission_file/`],
])("everyone in %s's download gets a row, even without a file that can be work", async ([, prefix]) => {
  const files = ['dsc-progress.jsonl', 'dsc.json', 'node1.log', 'retry.pyc', 'a.txt'];
  const tree = { ...many(5, (n) => [prefix(n) + files[n], '{}']), [`__MACOSX/._${prefix(0)}a.txt`]: '' };
  const cwd = await folderWith({ 'a.zip': await zip(tree), 'a.tgz': await tgz(tree), ...below('a', tree) });
  for (const download of ['a.zip', 'a.tgz', 'a']) {
    const { stdout } = await grade(cwd, download, '--json', `--output=for-${download}`);
    expect(JSON.parse(stdout).submissions).toMatchObject(Array(5).fill({ status: 'inconclusive' }));
  }
});

test('one odd upload stops the class only until the instructor adds what the error says', async () => {
  const odd = await zip({ ...below('mine', BOTH), ...below('lab', BOTH), ...below('laptop', BOTH) });
  const resent = many(3, (n) => [`HW_1_2_coz_attempt_2026-09-1${n}-22-10-05_try${n}.zip`, CODE]);
  const cwd = await folderWith({ ...BLACKBOARD, ...resent, ...attempt('Di', 'di', 30, { 'all.zip': odd }) });
  const { stderr } = await grade(cwd, '*');
  expect(stderr).toMatch(/several people in Di, so.* add --one-person "di", and/s);
  await grade(cwd, '*', '--one-person', 'di');
  const { submissions } = JSON.parse(await readFile(join(cwd, 'grades/session-1/grades.json'), 'utf8'));
  expect(submissions).toHaveLength(4);
});

test.for([
  ['a.tar', 'tar -cf - .'],
  ['a.TGZ', 'tar -czf - --format=pax .'],
  ['a.tar-1.gz', 'tar -czf - .'],
  ['a.zip', 'tar -cf - .'],
] as const)('%s is read if `%s` has made it', async ([name, command]) => {
  const tree = below(`Übung ${'long '.repeat(30)}name`, BOTH);
  const folder = await folderWith({ [name]: await packed(command, tree) });
  expect(await exercisesIn(join(folder, name))).toEqual([[RETRY, INBOX]]);
});

async function hugeFile(cwd: string): Promise<void> {
  await mkdir(join(cwd, 'node_modules'));
  await writeFile(join(cwd, 'node_modules/zeros'), '');
  await truncate(join(cwd, 'node_modules/zeros'), 301e6);
}

test.for<[string, () => Promise<Buffer>, string]>([
  ['a huge file', () => tgz({ 'retry.ts': Buffer.alloc(3e6) }), 'larger than 2 MB'],
  ['too much in all', () => tgz(many(16, (n) => [`${n}`, Buffer.alloc(2e6)])), 'larger than 30 MB'],
  ['too much that dsc would ignore', () => packed('tar -czf - .', BOTH, hugeFile), 'larger than 300 MB'],
  ['ever more archives', () => tgz(many(21, (n) => [`${n}.zip`, CODE])), 'more than 20'],
  ['a missing end', async () => (await tgz(BOTH)).subarray(0, -4), 'damaged'],
  [
    'half a file',
    async () => (await packed('tar -cf - messaging/retry.ts', BOTH)).subarray(0, 900),
    'damaged',
  ],
  ['a parent folder', () => packed('tar -cPf - messaging/../messaging', BOTH), 'leads outside'],
  ['an absolute path', () => packed(`tar -cPf - ${import.meta.filename}`, {}), 'leads outside'],
  [
    'a link',
    () => packed('tar -cf - .', {}, (cwd) => symlink('/etc/passwd', join(cwd, 'retry.ts'))),
    'a link',
  ],
  ['only our solutions', () => tgz(below('package', { 'bin/dsc.js': '', ...BOTH })), 'found no exercises'],
])('a tar file with %s gets a reason', async ([, create, reason]) => {
  const folder = await folderWith({ 'a.tgz': await create() });
  await expect(exercisesIn(join(folder, 'a.tgz'))).rejects.toThrow(reason);
});
