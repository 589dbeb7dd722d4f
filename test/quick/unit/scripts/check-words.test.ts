import { expect, test } from 'vitest';
import { findWords } from '../../../../scripts/check-words.ts';

const found = (text: string) => findWords(text).map((finding) => finding.found);

test.each([
  ['Then the election begins anew.', 'anew'],
  ['The cut is mended.', 'mended'],
  ['A node answers, also if it is alone.', 'also if'],
  ['The own log has ended.', 'The own'],
  ['Whoever is late waits.', 'Whoever'],
  ['Who forgets this has a node that votes once.', 'Who forgets this has a node that votes once.'],
  ['A map for who only looks on.', 'for who'],
  ['const neighbours = [];', 'neighbours'],
  ['/**\n * It waits once\n * more.\n */', 'once * more'],
  ['# It waits once\n# more.', 'once # more'],
])('%j is found', (text, words) => {
  expect(found(text)).toEqual([words]);
});

test.each([
  'Who forgets to vote?',
  'Who Leads\n\nA node leads.',
  'title: "Who owns a key"',
  'Amend the old recommendation, and copy the shallow list.',
  'They also whenever possible retry, for so long that it hurts.',
  "That's its own log, and the node's own term.",
])('%j is fine', (text) => {
  expect(found(text)).toEqual([]);
});

test('a finding has its line and what to write instead, and quotations are allowed', () => {
  const text = 'One.\nTwo.\nThe handbook says: "Do it anew."';
  expect(findWords(text, ['"Do it anew."'])).toEqual([{ line: 3, found: 'handbook', instead: 'manual' }]);
});
