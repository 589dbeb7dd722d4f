import { expect, test } from 'vitest';
import { rightLetter, score } from '../../../../../src/course/lessons/quiz.ts';
import { loadChapters, parseChapter } from '../../../../../src/course/lessons/read-chapters.ts';
import { loadLessons } from '../../../../../src/course/lessons/sessions.ts';

const option = (text: string, right = false) =>
  `      - { text: ${text}, why: because${right ? ', right: true' : ''} }`;
const question = (id: string, objective = 'one') =>
  [
    `  - id: ${id}`,
    `    objective: ${objective}`,
    '    ask: What?',
    '    options:',
    option('a', true),
    option('b'),
    option('c'),
  ].join('\n');
const GOOD = [
  'page: part/01-x.md',
  'minutes: { review: 5, concept: 20, diagram: 10, demo: 15, exercise: 25, run: 10, summary: 5 }',
  'objectives:',
  '  one: say it',
  'annotation:',
  '  region: r',
  '  intro: Look.',
  '  notes:',
  '    - { typescript: a, python: b, ask: Why?, answer: So. }',
  'quiz:',
  ...['q1', 'q2', 'q3', 'q4', 'q5'].map((id) => question(id)),
].join('\n');

const problems = (text: string) => parseChapter(1, 'x.yaml', text).problems;

test('a good data file is read', () => {
  const { chapter } = parseChapter(1, 'lessons/session-01/chapters/01-x.yaml', GOOD);
  expect(problems(GOOD)).toEqual([]);
  expect(chapter).toMatchObject({ name: '01-x', page: 'part/01-x.md', quiz: { length: 5 } });
  const [right, wrong] = [rightLetter(chapter!.quiz[0]!), 'd'];
  expect(score(chapter!, [right, right, wrong, undefined, right])).toEqual({ right: 3, of: 5 });
});

test("optional questions don't count toward the score", () => {
  const { chapter } = parseChapter(1, 'x.yaml', `${GOOD}\ngoingFurther:\n${question('q6')}`);
  expect(chapter!.goingFurther).toMatchObject([{ id: 'q6' }]);
  expect(score(chapter!, []).of).toBe(5);
});

test('the position of the right option gives nothing away', async () => {
  const letters = (await loadChapters()).flatMap(({ quiz }) => quiz.map(rightLetter));
  for (const letter of ['a', 'b', 'c']) {
    const share = letters.filter((each) => each === letter).length / letters.length;
    expect(share).toBeGreaterThan(0.25);
    expect(share).toBeLessThan(0.42);
  }
});

test.each([
  ['no YAML', 'page: [', 1, ''],
  ['a missing reason', GOOD.replace('{ text: b, why: because }', '{ text: b }'), 16, '"why" is missing'],
  [
    'two right options',
    GOOD.replace('text: b, why: because', 'text: b, why: because, right: true'),
    14,
    'exactly one',
  ],
  ['an unknown objective', GOOD.replace('objective: one', 'objective: two'), 12, 'no objective "two"'],
  [
    'an objective without a question',
    GOOD.replace('  one: say it', '  one: say it\n  two: do it'),
    5,
    'no question tests',
  ],
  [
    'an option that refers to others',
    GOOD.replace('text: b', 'text: none of these'),
    16,
    'refer to other options',
  ],
  ['too few questions', GOOD.replace(question('q4'), '').replace(question('q5'), ''), 10, '4 to 8'],
  [
    'a flawed optional question',
    `${GOOD}\ngoingFurther:\n${question('q6', 'two')}`,
    48,
    'no objective "two"',
  ],
  ['an unknown activity', GOOD.replace('demo', 'dance'), 2, "isn't an activity"],
  ['no annotation', GOOD.replace('annotation:', 'remarks:'), 1, '"annotation" is missing'],
])('%s is reported with its line', (_, text, line, message) => {
  const found = problems(text);
  expect(found.length).toBeGreaterThan(0);
  expect(found.some((each) => each.line === line && each.message.includes(message))).toBe(true);
  expect(parseChapter(1, 'x.yaml', text).chapter).toBeUndefined();
});

test('all chapters are valid, and the lessons name the same ones', async () => {
  const chapters = await loadChapters();
  const lessons = await loadLessons();
  expect(chapters.map(({ page }) => page)).toEqual(lessons.flatMap((lesson) => lesson.chapters));
});
