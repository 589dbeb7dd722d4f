import { expect, test } from 'vitest';
import { tornWrites } from '../../../../../lessons/session-02/torn-write.ts';

type Texts = Record<string, string>;

function tear(before: Texts, after: Texts, cut: 'middle' | 'end' = 'middle'): string[] {
  const files = (texts: Texts) =>
    new Map(Object.entries(texts).map(([path, text]) => [path, Buffer.from(text)]));
  return tornWrites(files(before), files(after), 'task', cut).map(
    ({ path, content }) => `${path} ${content}`,
  );
}

test('a record of several lines keeps its beginning', () => {
  const [before, after] = [{ aof: 'old\r\n' }, { aof: 'old\r\n*2\r\n$4\r\ntask\r\n' }];
  expect(tear(before, after)).toEqual(['aof old\r\n*2\r\n$4\r\nta']);
  expect(tear(before, after, 'end')).toEqual(['aof old\r\n*2\r\n$4\r\ntask\r']);
});

test('a preallocated file keeps its length', () => {
  expect(tear({ log: 'old\0\0\0\0\0\0' }, { log: 'oldtask\0\0' })).toEqual(['log oldta\0\0\0\0']);
});

test('a record without a readable id loses its last byte', () => {
  expect(tear({ log: 'b2xk' }, { log: 'b2xkdGFz' })).toEqual(['log b2xkdGF']);
});

test('of several files, those with the record are torn, one at a time', () => {
  const before = { log: '', copy: '', index: '0,' };
  expect(tear(before, { log: 'task', copy: 'task', index: '0,4,' })).toEqual(['log ta', 'copy ta']);
});

test('a file that is replaced, changed in place, or new is never torn', () => {
  expect(tear({ snapshot: 'task 0\n' }, { snapshot: 'task 1 w1\n' })).toEqual([]);
  expect(tear({ log: 'old' }, { log: 'old task', 'snapshot-2': 'task' })).toEqual([]);
});
