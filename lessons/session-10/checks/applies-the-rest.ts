import { expectApplied, type Steps } from '../../consensus/applied.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

const KEY = 'k';
const OBJECT = { a: 1, b: [2] };

const cas = (expected: unknown, value: unknown) => ({ op: 'cas', key: KEY, expected, value });
const append = (value: string) => ({ op: 'append', key: KEY, value });

const STEPS: Steps = [
  [cas('x', 'wrong'), undefined],
  [cas(null, 'a'), 'a'],
  [cas(null, 'wrong'), 'a'],
  [cas('x', 'wrong'), 'a'],
  [append('b'), 'ab'],
  // A key that holds null exists.
  [cas('ab', null), null],
  [cas(null, 'wrong'), null],
  [append('wrong'), null],
  // Values are equal only if they're the same JSON.
  [{ op: 'put', key: KEY, value: 0 }, 0],
  [append('wrong'), 0],
  [cas(false, 'wrong'), 0],
  [cas(0, ''), ''],
  [cas('', 1), 1],
  [cas(true, 'wrong'), 1],
  [cas('1', 'wrong'), 1],
  [cas(1, OBJECT), OBJECT],
  [cas({ b: [2], a: 1 }, 'c'), 'c'],
  // A key that was deleted is like one that never existed.
  [{ op: 'delete', key: KEY }, undefined],
  [append('d'), 'd'],
];

export const check = stageCheck({
  id: 'applies-the-rest',
  property: 'A node applies compare-and-set and append commands',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  run: (context) => expectApplied(context, [KEY], STEPS),
});
