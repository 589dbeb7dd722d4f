import { expect, test } from 'vitest';
import { MessageReader } from '../../../../src/systems/message-reader.ts';

const queue = new MessageReader('workqueue', 2);
const store = new MessageReader('store', 3);
const chat = new MessageReader('chat', 7);
const raft = new MessageReader('consensus', 8);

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
])('a picture says %s', (_, messageReader, sent, words) => {
  expect(messageReader.read(sent).summary.request).toBe(words);
});

test("a message that can't be understood has no words", () => {
  expect(store.read(message('POST', '/_replica/copy', { entries: 5 })).summary).toEqual({
    request: '',
    response: '',
  });
  expect(queue.read(message('POST', '/task/soup/complete')).summary.request).toBe('');
});

test.each([
  [raft, message('POST', '/raft', { type: 'AppendEntries', data: { entries: [{ index: 1 }] } })],
  [raft, message('POST', '/raft', { type: 'RequestVote', term: 1 })],
  [store, message('POST', '/_replica/read', { key: 'soup' })],
])('an error is never drawn as an answer (%#)', (messageReader, sent) => {
  expect(messageReader.read({ ...sent, status: 500 }).summary.response).toBe('500');
});

test("a heartbeat has words only if it's refused, however its JSON is spaced", () => {
  const heartbeat = message('POST', '/raft', { type: 'AppendEntries', data: { entries: [] } });
  expect(raft.read(heartbeat).summary).toEqual({ request: '', response: '' });
  const response = '{"term": 3, "data": {"success": false}}';
  expect(raft.read({ ...heartbeat, response }).summary.response).toBe('no, term 3');
});

test("a client's value doesn't make a message routine", () => {
  expect(store.read(message('PUT', '/kv/list', { value: { entries: [] } })).routine).toBe(false);
});
