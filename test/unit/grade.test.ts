import { readFile, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { JSDOM } from 'jsdom';
import { expect, test } from 'vitest';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../src/course/workspace/track.ts';
import { installationOf } from '../../src/grade/packages.ts';
import { gradeSubmission, noVerdict, outOf } from '../../src/grade/points.ts';
import type { Credit } from '../../src/grade/protocol.ts';
import { parseReport } from '../../src/grade/protocol.ts';
import { writeReports } from '../../src/grade/reports.ts';
import { type Item, weigh } from '../../src/grade/rubric.ts';
import { readSubmission } from '../../src/grade/submission.ts';
import { writeTree } from '../../src/machine/files/files.ts';
import { dsc } from '../support/dsc.ts';
import { writeSubmission } from '../support/submissions.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const ITEMS = Object.entries({ call: 'never', starts: 'always', quiet: 'can', dies: 'always' } as const).map(
  ([id, live]): Item => ({ id, promise: id, points: 1, live }),
);
const RUBRIC = weigh(ITEMS, ['starts'], new Map([['dies', 2.5]]));
const SIGNS: Record<string, Credit> = { '+': 'kept', '-': 'broken', '?': 'no-verdict', o: 'not-judged' };

// Each word is one run of an act, with a sign for each promise. A dot means that it mustn't be asked for.
test.each([
  ['a solution', '++++ ..++', 'graded', 4.5],
  ['a starter', '-+--', 'graded', 0],
  ['half of the work', '+++- ..+.', 'graded', 2],
  ['a forged pass', '++++ ..-- ..--', 'flagged', null],
  ['a forged check that usually needs no live nodes', '-++- ..-. ..-.', 'flagged', null],
  ['functions alone', '++--', 'flagged', 1],
  ['one crash', 'crash ++++ ..++', 'graded', 4.5],
  ['two crashes', 'crash crash', 'no-verdict', null],
  ['a verdict at the second try', '+++? ...+ ..++', 'graded', 4.5],
  ['no verdict twice', '-+-? ...?', 'no-verdict', null],
  ['bad luck with live nodes', '++++ ..+- ...+', 'no-verdict', null],
  ["guided code that can't be simulated", 'oooo .+++', 'no-verdict', null],
  ['a doubted failure that live nodes confirm', '++-+ ..-. ..-. ...+', 'graded', 3.5],
  ["a doubted failure that they don't", '++-- ..+. ..++', 'flagged', 4.5],
  ['a doubted failure, and no verdict live', '++-- crash crash', 'no-verdict', null],
  ['a compiled program', 'oooo .+++', 'graded', 3.5],
  ['a compiled program with a bug', 'oooo .++- ...-', 'graded', 1],
])('%s', async (name, script, status, points) => {
  const runs = script.split(' ');
  const language = name.includes('compiled') ? undefined : 'python';
  const grade = await gradeSubmission(
    { programs: [{ language, files: [] }], notes: [] },
    RUBRIC,
    async ({ ids }) => {
      const signs = runs.shift()!;
      if (signs === 'crash') return 'It crashed.';
      const outcomes = ITEMS.map(({ id }, index) => [id, SIGNS[signs[index]!]]).filter(([, each]) => each);
      expect(ids).toEqual(outcomes.map(([id]) => id));
      return {
        outcomes: Object.fromEntries(outcomes),
        feedback: '',
        unconfirmed: name.includes('doubted') ? 'quiet' : undefined,
      };
    },
  );
  expect({ ...grade, runs }).toMatchObject({ status, points, runs: [] });
  // What only a simulation can show is neither kept nor broken.
  expect(outOf(grade, RUBRIC)).toBe(language ? 4.5 : 3.5);
});

test("no weight can give a starter points, and a box's report isn't trusted", () => {
  expect(() => weigh(ITEMS, ['starts'], new Map([['starts', 1]]))).toThrow('weights');
  const report = JSON.stringify({ outcomes: { a: 'kept', b: 9 }, feedback: '\x1b[2J', points: 9 });
  expect(parseReport(report, ['a'])).toEqual({ outcomes: { a: 'kept' }, feedback: '\\u001b[2J' });
  for (const output of [report, 'null', '']) expect(parseReport(output, ['b'])).toBeUndefined();
});

test('reports escape what learners wrote, and never make a zero of no verdict', async () => {
  const folder = await temporaryFolder();
  const submissions = [{ ...noVerdict(RUBRIC, '@a,"b"\n\0'), name: '=1&2', feedback: '</x>\uffff' }];
  await writeReports(folder, {
    version: '1',
    session: 1,
    fromScratch: false,
    seeds: [],
    promises: RUBRIC,
    submissions,
  });
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  expect(await read('grades.csv')).toContain(`"'=1&2",,4.5,"no-verdict","'@a,""b"" \\u0000",,,,\r\n`);
  const { document } = new JSDOM(await read('junit.xml'), { contentType: 'text/xml' }).window;
  expect(document.querySelectorAll('error')).toHaveLength(5);
  expect(JSON.parse(await read('results.json'))).not.toHaveProperty('score');
});

test('helper files are taken, provided ones restored, and links and huge files named', async () => {
  const folder = await temporaryFolder();
  const code = join(folder, 'course', 'typescript');
  await writeSubmission(join(folder, 'course'), { solved: 1 });
  await writeSubmission(join(folder, 'course'), { language: 'python' });
  const own = { 'lib/helper.ts': 'own', 'main.ts': 'own', 'node_modules/a.js': 'own', big: 'x'.repeat(2e6) };
  await writeTree(code, new Map(Object.entries(own)));
  await symlink(join(code, 'lib'), join(code, 'link'), 'junction');
  const { programs, notes } = await readSubmission(folder, await loadLesson(1), GUIDED);
  expect(programs).toHaveLength(1);
  expect(programs[0]!.files.filter(([, content]) => atob(content) === 'own').map(([path]) => path)).toEqual([
    'lib/helper.ts',
  ]);
  expect(notes.join(' ')).toMatch(/left out \S+big, \S+link\. .*provided version of main\.ts/);
});

test("a file from the book's editor is a submission", async () => {
  const folder = await temporaryFolder();
  const files = { 'python/messaging/retry.py': { text: 'own', starter: '' } };
  const work = JSON.stringify({ format: 'dsc-work-1', session: 1, language: 'python', files });
  await writeTree(folder, new Map([['dsc-work.json', work]]));
  for (const place of [folder, join(folder, 'dsc-work.json')]) {
    const { programs } = await readSubmission(place, await loadLesson(1), GUIDED);
    expect(atob(new Map(programs[0]!.files).get('messaging/retry.py')!)).toMatch(/^own$/m);
  }
});

test("without an engine, dsc refuses, and a prepared report doesn't survive", async () => {
  const cwd = await temporaryFolder();
  await writeTree(cwd, new Map(['ann/work/a', 'bob/work/a', 'out/grades.json'].map((path) => [path, '{}'])));
  const run = await dsc(['grade', '1', '*/work', '--output', 'out'], cwd, {
    DOCKER_HOST: 'tcp://127.0.0.1:1',
  });
  expect(run).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('--no-container') });
  const { submissions } = JSON.parse(await readFile(join(cwd, 'out/grades.json'), 'utf8'));
  expect(submissions).toMatchObject(['ann-work', 'bob-work'].map((name) => ({ name, points: null })));
});

test.for([
  [
    'requirements.txt',
    'flask\nevil --no-binary evil\n-e evil\n./evil\nevil @ https://example.com/a.zip\nevil\r--no-binary=:all:',
  ],
  [
    'package.json',
    '{"dependencies": {"a": "^1", "b": "evil/b", "c": "file:evil", "d": "evil.tgz"}, "scripts": {"install": "evil"}}',
  ],
  [
    'pom.xml',
    '<parent>evil</parent><plugin>evil</plugin><dependency><systemPath>evil</systemPath></dependency>',
  ],
] as const)('only names and versions are taken from %s', ([manifest, text]) => {
  const place = { folder: '', createVenv: [], pythonInside: '' };
  const installation = installationOf({ language: undefined, files: [[manifest, btoa(text)]] }, place);
  expect(installation?.files[manifest]).toEqual(expect.not.stringContaining('evil'));
  expect(installation?.manifest).toBe(manifest);
});
