import { expect, test } from 'vitest';
import { EPOCH } from '../../../../../../src/simulator/index.ts';
import { formatError, formatValue } from '../../../../../../src/verify/functions/explaining/format-value.ts';
import type { PythonTypes } from '../../../../../../src/verify/functions/test-case.ts';

const [typescript, python] = [{ language: 'typescript' }, { language: 'python' }] as const;

const logOf = (...terms: number[]) => terms.map((term, n) => ({ index: n + 1, term, command: null }));

test('values that are not the same never look the same', () => {
  expect(formatValue({ a: -0 }, typescript)).toBe('{a: -0}');
  expect(formatValue(['Zo\u00eb', 'Zoe\u0308'], python)).toBe('["Zoë", "Zoe\\u0308"]');
  const [text, list] = ['a'.repeat(500), Array.from({ length: 500 }, (_, n) => n)];
  const pairs = [
    [text, `${text.slice(0, 250)}b${text.slice(251)}`],
    [text, `${text.slice(1)}b`],
    [list, list.with(250, 0)],
    [{ ...list }, { ...list.with(250, 0) }],
    [logOf(1, 2), logOf(1, 2).with(1, { index: 2, term: 2, command: 'x' as never })],
  ];
  for (const [one, other] of pairs) {
    const [first, second] = [formatValue(one, typescript, other), formatValue(other, typescript, one)];
    expect(first).not.toBe(second);
    expect(first.length).toBeLessThan(80);
  }
});

test("in Python, a dataclass's fields are respelled, but a dict's keys aren't", () => {
  const types: PythonTypes = {
    fields: { Vote: ['votedFor', 'from', 'rooms', 'pair'] },
    classes: { votes: ['Vote'] },
    collections: { pair: 'tuple' },
  };
  const format = (value: unknown) => formatValue(value, { ...python, types, holder: 'votes' });
  const rooms = new Map([['myRoom', { R1: true }]]);
  expect(format({ type: 'vote', votedFor: null, from: 'node1', rooms, pair: [[1]] })).toBe(
    'Vote(voted_for=None, from_="node1", rooms={"myRoom": {"R1": True}}, pair=([1],))',
  );
  expect(format({ clientId: 'c1', votedFor: 1 })).toBe('{"clientId": "c1", "votedFor": 1}');
});

test("an object isn't shown as a class just because it has that class's fields", () => {
  const types: PythonTypes = {
    fields: { Page: ['type', 'text'] },
    classes: { pages: ['Page'] },
    collections: {},
  };
  const format = (value: unknown, holder: string) => formatValue(value, { ...python, types, holder });
  expect(format([{ type: 'pong', text: '' }], 'send')).toBe('[{"type": "pong", "text": ""}]');
  expect(format([{ type: 'css', text: '' }], 'pages')).toBe('[Page(type="css", text="")]');
  expect(format({ type: 'css', $class: 'chat/page#Page' }, 'send')).toBe('Page(type="css")');
});

test("a time in seconds doesn't look like 0", () => {
  expect(formatValue([0.000314159, 12.3456], python)).toBe('[0.000314, 12.35]');
});

test('a log is a row of terms, unless more of its entries matters', () => {
  const reading = (...fields: string[]) => ({ ...typescript, fields: new Set(fields) });
  expect(formatValue(logOf(1, 1, 3), reading('term'))).toBe('[entries 1-3 with terms 1 1 3]');
  expect(formatValue(logOf(...Array(90).fill(1), 2, 2), reading('term'))).toBe(
    '[entries 1-90 with term 1, 91-92 with term 2]',
  );
  expect(formatValue(logOf(1), reading('term', 'command'))).toBe('[{term: 1, command: null, ...}]');
});

test('times are counted from the start', () => {
  expect(formatValue([EPOCH + 110, EPOCH - 5], typescript)).toBe('[start+110ms, start-5ms]');
});

test('any other time is a date', () => {
  expect(formatValue([1_700_000_000_000, 1_700_000_000_040, 2 ** 32], typescript)).toBe(
    '[2023-11-14T22:13:20Z, 2023-11-14T22:13:20.040Z, 4294967296]',
  );
});

test('a field is left out while it has its default value', () => {
  const tasks = [1, 2].map((createdAt) => ({ id: 'a', createdAt }));
  expect(formatValue(tasks, { ...typescript, defaults: { createdAt: 1 } })).toBe(
    '[{id: "a", ...}, {id: "a", createdAt: 2}]',
  );
});

test("Node's own errors keep their messages, and ours show the fields that are compared", () => {
  const fromNode = { error: 'RangeError', message: 'It must be an integer.', code: 'ERR_OUT_OF_RANGE' };
  expect(formatError(fromNode, typescript)).toBe('RangeError: It must be an integer.');
  const ours = { error: 'HttpError', message: 'Too late.', code: 'lease_lost' };
  expect(formatError(ours, typescript)).toBe('HttpError {code: "lease_lost"}');
});
