import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { contentOf } from '../../../../src/session/client-data.ts';

const PRODUCERS = { id: 'producer-3f2b8c1e-9a4d-4c6e-8b1f-0d5e7a9c2b41', payload: { op: 'echo', number: 1 } };

const DONE = { ...PRODUCERS, status: 'completed', worker: 'worker1', result: PRODUCERS.payload };

const lines = (records: unknown[]) => records.map((record) => `${JSON.stringify(record)}\n`).join('');

test.each([
  {
    system: 'consensus',
    file: 'raft.log',
    own: [
      { currentTerm: 90, votedFor: null },
      { entry: { index: 1, term: 90, command: null } },
      { cutFrom: 1 },
    ],
    others: [
      { entry: { index: 2, term: 90, command: { key: 'a' } } },
      { currentTerm: 1, votedFor: null, log: [1] },
    ],
  },
  {
    system: 'store',
    file: 'replication.log',
    own: [{ term: 2, votedFor: 'node1' }, { entry: { index: 1, term: 2, key: null } }, { commitIndex: 1 }],
    others: [{ entry: { index: 2, term: 2, key: 'a', value: null, deleted: true } }],
  },
  { system: 'store', file: 'store.log', own: [], others: [{ entry: { key: 'a' } }, { ring: { epoch: 2 } }] },
  { system: 'chat', file: 'chat.log', own: [], others: [{ message: { content: 'hi' } }] },
  {
    system: 'workqueue',
    file: 'broker.log',
    own: [
      { task: PRODUCERS, leases: 0 },
      { task: DONE, leases: 1, completedBy: `${DONE.id}:1` },
    ],
    others: [
      { task: { ...PRODUCERS, id: 'producer-mine' }, leases: 0 },
      { task: PRODUCERS, more: [1] },
      { task: { ...PRODUCERS, payload: { ...PRODUCERS.payload, note: 'mine' } } },
      { task: { ...PRODUCERS, worker: 'me' } },
      { task: { ...PRODUCERS, worker: 'worker1', error: 'mine' } },
      { task: { ...DONE, result: 'mine' } },
      { task: { ...DONE, result: { op: 'echo', number: 2 } } },
      { task: { ...DONE, result: undefined } },
    ],
  },
])("in $file, only the nodes' own records can't be from a client", async ({ system, file, own, others }) => {
  const found = (text: string, path = file) =>
    contentOf(Readable.from([{ service: 'node1', path, content: Buffer.from(text) }]), system);
  expect(await found(lines(own))).toBe(own.length > 0 ? 'bookkeeping' : 'nothing');
  for (const other of [...others, {}, null, 'text'])
    expect(await found(lines([...own, other]))).toBe('client-data');
  expect(await found(`${lines(own)}{"torn`)).toBe('client-data');
  expect(await found('', '.keep')).toBe('nothing');
  expect(await found('', 'unknown-file')).toBe('client-data');
});
