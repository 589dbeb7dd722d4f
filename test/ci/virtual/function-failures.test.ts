import { afterAll, expect, test } from 'vitest';
import { type Alteration, mutantsOf, nameOf } from '../../../accuracy/alteration.ts';
import { readCatches } from '../../../accuracy/results.ts';
import { reportOf, SCREEN } from '../../../accuracy/screen.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { evidenceOf } from '../../../src/verify/report/wording.ts';
import { outcomeAs } from '../../support/outcomes.ts';

afterAll(endSimulations);

/** What's on the screen after one function of an altered solution has failed, from the sentence on. */
async function screenOf(session: number, language: Language, only: string, alteration: Alteration) {
  const result = await verifySolution({
    session,
    languages: [language],
    runtime: 'simulated',
    only,
    alteration: { ...alteration, session, language },
  });
  const lines = await reportOf(result);
  const failure = outcomeAs('wrong-function', result.results[0]);
  return { failure, lines: lines.slice(lines.findIndex((line) => line.startsWith('✖'))) };
}

const change = (file: string, ...replace: Alteration['replace']): Alteration => ({
  id: 'test',
  file,
  replace,
});

const catches = await readCatches();

/** One mutant of each session, in both languages by turns. */
const sample = await Promise.all(
  Array.from({ length: 10 }, async (_, n) => {
    const language = n % 2 === 0 ? 'python' : 'typescript';
    const all = await mutantsOf(n + 1);
    return all.find((each) => each.language === language && catches.get(nameOf(each))?.function)!;
  }),
);

test.each(sample)('the failure of $id in session $session can be read on one screen', async (mutant) => {
  const only = catches.get(nameOf(mutant))!.function!;
  const { failure, lines } = await screenOf(mutant.session, mutant.language, only, mutant);
  const text = lines.join('\n');
  // The prompt needs a line, too.
  expect(lines.length, text).toBeLessThan(SCREEN.height);
  expect(`${failure.expected}, ${failure.seen}`.length, text).toBeLessThanOrEqual(2 * SCREEN.width);
  expect(text, 'a position in a list').not.toMatch(/[a-z]\.\d/i);
  expect(text, 'a reading of the clock').not.toMatch(/\b176\d{10}/);
  expect(text, 'an internal name').not.toMatch(/\b(\w{4,}): \1\b|_[a-z]_[a-z]_|\$|\[object/);
});

test.each([
  [
    'typescript',
    'consensus/commit.ts',
    'node: RaftNode): void {',
    'if (node.round >= 0) return;',
    'matchIndex',
  ],
  ['python', 'consensus/commit.py', 'for index in', 'if node.round >= 0: return\n    ', 'match_index'],
] as const)(
  'in %s, the fields that either solution reads are shown',
  async (language, file, text, by, ours) => {
    const replacement = language === 'python' ? by + text : `${text} ${by}`;
    const only = language === 'python' ? 'advance_commit_index' : 'advanceCommitIndex';
    const { failure } = await screenOf(9, language, only, change(file, [text, replacement]));
    const node = failure.account.facts.find(({ label }) => label === 'node')!.text;
    expect(node).toContain('round: 0');
    expect(node).toContain(`${ours}: {node2: `);
    expect(node).not.toContain('votes');
  },
);

test.each([
  ['typescript', 'messaging/inbox.ts', 'const known =', "console.log('looking'); (null as any).x;\n"],
  ['python', 'messaging/inbox.py', 'known =', "print('looking'); None.x\n        "],
] as const)(
  'in %s, a crash names its line, and a print is in its place',
  async (language, file, text, by) => {
    const alteration = change(file, [text, by + text]);
    const { failure } = await screenOf(1, language, 'receive', alteration);
    const later = await screenOf(1, language, 'receive', change(file, [text, `\n\n        ${by}${text}`]));
    const lineOf = (place?: string) => Number(place!.split(`${file.split('/')[1]}:`)[1]);
    expect(lineOf(later.failure.blame.place)).toBe(lineOf(failure.blame.place) + 2);
    expect(failure.account.story.map(({ text }) => text.split('(')[0])).toEqual([
      'receive',
      'it prints: looking',
      'receive',
    ]);
  },
);

test("an error that nobody catches is a crash, and isn't mistaken for a long wait", async () => {
  const by = "setTimeout(() => { throw new RangeError('late'); }); const known =";
  const { failure } = await screenOf(
    1,
    'typescript',
    'receive',
    change('messaging/inbox.ts', ['const known =', by]),
  );
  expect(failure.seen).toBe('yours throws an uncaught RangeError: late');
});

test("in Python, a fake that isn't awaited doesn't seem to have answered", async () => {
  const mutant = (await mutantsOf(4)).find((each) => nameOf(each) === '4 python forgets-to-await')!;
  const { failure } = await screenOf(4, 'python', 'write', mutant);
  expect(evidenceOf(failure).join('\n')).toMatch(/is_safe\(\d+\), but never awaits it/);
});

test("in Python, a wrong kind of message isn't blamed for a field that only TypeScript has", async () => {
  const alteration = change('consensus/election.py', [
    'Message(node.current_term, node.id, to, data)',
    'data',
  ]);
  const { lines } = await screenOf(8, 'python', 'on_election_timeout', alteration);
  expect(lines.join('\n')).toContain('effects.send');
  expect(lines.join('\n')).not.toContain('type');
});
