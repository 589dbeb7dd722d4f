import { expect, test } from 'vitest';
import { Protocol } from '../../src/systems/protocol.ts';

const queue = new Protocol('workqueue', 2);
const store = new Protocol('store', 3);
const chat = new Protocol('chat', 7);
const raft = new Protocol('consensus', 8);

function message(method: string, path: string, body: object | '' = '', response: object = {}) {
  return { method, path, body: JSON.stringify(body), status: 200, response: JSON.stringify(response) };
}

test.each([
  ['the task that a client asks about', queue, message('GET', '/task/soup'), 'GET soup'],
  [
    'what a worker reports',
    queue,
    message('POST', '/task/soup/complete', { leaseId: 'soup:1' }),
    'soup:1 complete',
  ],
  ['a value that a client reads', store, message('GET', '/kv/roof', '', { value: 'slate' }), 'GET roof'],
  [
    'whatever a person says',
    chat,
    message('POST', '/_publish', { content: "it's undefined" }),
    "it's undefined",
  ],
])('a picture says %s', (_, protocol, sent, words) => {
  expect(protocol.summarize(sent).request).toBe(words);
});

test("a message that can't be understood has no words", () => {
  expect(store.summarize(message('POST', '/_replica/copy', { entries: 5 }))).toEqual({
    request: '',
    response: '',
  });
  expect(queue.summarize(message('POST', '/task/soup/complete')).request).toBe('');
});

test("a heartbeat has words only if it's refused, however its JSON is spaced", () => {
  const heartbeat = message('POST', '/raft', { type: 'AppendEntries', data: { entries: [] } });
  expect(raft.summarize(heartbeat)).toEqual({ request: '', response: '' });
  const response = '{"term": 3, "data": {"success": false}}';
  expect(raft.summarize({ ...heartbeat, response }).response).toBe('no, term 3');
});

test("a client's value doesn't make a message routine", () => {
  expect(store.isRoutine(message('PUT', '/kv/list', { value: { entries: [] } }))).toBe(false);
});
