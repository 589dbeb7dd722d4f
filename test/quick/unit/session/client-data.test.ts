import { expect, test } from 'vitest';
import { hasNoClientData } from '../../../../src/session/client-data.ts';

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
])("in $file, only the nodes' own records can't be from a client", ({ system, file, own, others }) => {
  const isDisposable = (text: string, path = file) =>
    hasNoClientData(new Map([[path, Buffer.from(text)]]), system);
  expect(isDisposable(lines(own))).toBe(true);
  for (const other of [...others, {}, null, 'text']) expect(isDisposable(lines([...own, other]))).toBe(false);
  expect(isDisposable(`${lines(own)}{"torn`)).toBe(false);
  expect(isDisposable('', '.keep')).toBe(true);
  expect(isDisposable('', 'unknown-file')).toBe(false);
});
