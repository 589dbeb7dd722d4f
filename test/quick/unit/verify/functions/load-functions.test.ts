import { expect, test } from 'vitest';
import { lookUpHint, parseHints } from '../../../../../src/verify/functions/hints.ts';
import { isCalled, loadFunctions } from '../../../../../src/verify/functions/load-functions.ts';

test('a function can be selected by its name in either language, or by its exercise', async () => {
  for (const language of ['typescript', 'python'] as const) {
    const functions = await loadFunctions(1, language);
    for (const name of ['backoff', 'backoffMs', 'backoff_ms']) {
      expect(functions.filter((each) => isCalled(each, name)).map(({ exercise }) => exercise)).toEqual([
        'backoff',
      ]);
    }
    expect(functions.some((each) => isCalled(each, 'backof'))).toBe(false);
  }
});

test('texts about functions use the names of the language', async () => {
  const [backoff] = await loadFunctions(1, 'python');
  expect(backoff!.id).toBe('backoff_ms');
  expect(backoff!.property).toContain('`backoff_ms`');
  expect(backoff!.hints[1]).toContain('backoff_max_ms');
});

test('a function that a later session judges again keeps the hints of its own session', async () => {
  const hintsOf = async (session: number, name: string) =>
    (await loadFunctions(session, 'typescript')).find(({ id }) => id === name)!.hints;
  expect(await hintsOf(10, 'becomeFollower')).toEqual(await hintsOf(8, 'becomeFollower'));
  // Session 3 has another function with this name.
  expect(await hintsOf(5, 'write')).toEqual(await hintsOf(4, 'write'));
  expect(await hintsOf(5, 'write')).not.toEqual(await hintsOf(3, 'write'));
});

test.each(['\n', '\r\n'])('hints can be wrapped and have gaps, in a file whose lines end in %j', (end) => {
  const lines = [
    '# Hints',
    '## vote',
    '### late',
    '',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: this is how hints.md writes a gap
    '1. Is term ${term}',
    '   over?',
    '2. #votes has',
    '   the names.',
    '',
  ];
  const texts = parseHints(lines.join(end));
  expect([...texts.keys()]).toEqual(['#late']);
  expect(lookUpHint(texts, { key: '#late', values: { term: 3 } })).toEqual([
    'Is term 3 over?',
    '#votes has the names.',
  ]);
});

test.each([
  ['## a\n1. Why?\n', 'the hint "a" needs two items, not 1'],
  ['## a\n1. Why?\n2. Look.\n### a\n1. Why?\n2. Look.\n', 'two hints are called "a"'],
])('the hints %j are refused', (markdown, message) => {
  expect(() => parseHints(markdown)).toThrow(message);
});
