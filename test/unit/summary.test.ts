import { expect, test } from 'vitest';
import { summarize } from '../../src/observe/systems/summary.ts';

const ask = (method: string, path: string, body: object | '' = '', response: object | string = {}) =>
  summarize(
    { method, path, body: JSON.stringify(body), status: 200, response: JSON.stringify(response) },
    false,
  );

test.each([
  ['the task that a client asks about', ask('GET', '/task/soup'), 'GET soup'],
  ['what a worker reports', ask('POST', '/task/soup/complete', { leaseId: 'soup:1' }), 'soup:1 complete'],
  ['a value that a client reads', ask('GET', '/kv/roof', '', { value: 'slate' }), 'GET roof'],
])('a picture says %s', (_, { request }, words) => {
  expect(request).toBe(words);
});

test("a message that can't be understood has no words", () => {
  expect(ask('POST', '/_replica/copy', { entries: 5 })).toEqual({ request: '', response: '' });
  expect(ask('POST', '/task/soup/complete').request).toBe('');
});
