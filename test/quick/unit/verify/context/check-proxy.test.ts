import { setImmediate, setTimeout } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { FollowerLog } from '../../../../../lessons/consensus/follower-log.ts';
import { playPeer } from '../../../../../lessons/shared/fake-peer.ts';
import type { BareStack } from '../../../../../src/stack/bare-stack.ts';
import type { CheckContext, FakePeerHandler } from '../../../../../src/verify/check.ts';
import { CheckProxy } from '../../../../../src/verify/context/check-proxy.ts';
import { CheckEnded } from '../../../../../src/verify/context/endings.ts';

/** Stands for a `GET /health` among the messages. */
const HEALTH = Symbol();

/** Gives a fake peer these messages, and ends the check. @returns the indexes of those that got a response */
async function deliver(
  messages: readonly unknown[],
  play: (proxy: CheckProxy, ended: AbortSignal) => unknown,
): Promise<number[]> {
  const calls = messages.map((message, seq) =>
    message === HEALTH
      ? { seq, path: '/health', body: '' }
      : { seq, path: '/raft', body: JSON.stringify(message) },
  );
  const answered: number[] = [];
  const allTaken = Promise.withResolvers<void>();
  const nextFakePeerCall = async () => {
    await setImmediate();
    if (calls.length === 1) allTaken.resolve();
    return calls.shift();
  };
  const respondAsFakePeer = async (seq: number) => answered.push(seq);
  const addInterceptor = async () => ({ id: 1 });
  const ended = new AbortController();
  const proxy = new CheckProxy(
    { proxy: { addInterceptor, nextFakePeerCall, respondAsFakePeer } } as unknown as BareStack,
    ended.signal,
  );
  await play(proxy, ended.signal);
  await allTaken.promise;
  await setImmediate();
  ended.abort(new CheckEnded());
  await proxy.end();
  return answered;
}

const bug = new RangeError('a mistake in the check');
const append = (data: unknown, to = 'node2') => ({ type: 'AppendEntries', term: 1, from: 'node1', to, data });
const HEARTBEAT = append({ prevLogIndex: 0, prevLogTerm: 0, entries: [] });

test.each<[string, FakePeerHandler]>([
  [
    'at once',
    () => {
      throw bug;
    },
  ],
  ['later', () => Promise.reject(bug)],
])('a fake peer with a bug that shows %s fails the check', async (_, handler) => {
  await expect(deliver([HEARTBEAT], (proxy) => proxy.respondAs('node2', handler))).rejects.toBe(bug);
});

test("a fake peer that's still waiting when the check ends doesn't fail it", async () => {
  const play = (proxy: CheckProxy, signal: AbortSignal) =>
    proxy.respondAs('node2', () => setTimeout(3_600_000, undefined, { signal }));
  expect(await deliver([HEARTBEAT], play)).toEqual([]);
});

test("a learner's malformed message gets no response, and isn't a bug in dsc", async () => {
  const logs = new Map([['node2', new FollowerLog()]]);
  const follow = (proxy: CheckProxy) =>
    playPeer({ proxy } as unknown as CheckContext, 'node2', '/raft', async (message) => ({
      status: 200,
      body: logs.get(message!.to)!.handle(message!.data),
    }));
  const position = { prevLogIndex: 0, prevLogTerm: 0 };
  const malformed = [
    null,
    append(undefined),
    append(position),
    append({ ...position, entries: [null] }),
    append({ ...position, entries: [{ index: 0, term: 1 }] }),
    append({ ...position, entries: [{ term: 1 }] }),
    append(HEARTBEAT.data, 'node9'),
  ];
  expect(await deliver([...malformed, HEARTBEAT], follow)).toEqual([malformed.length]);
});

test('a bug that shows with a well-formed message still fails the check', async () => {
  const play = (proxy: CheckProxy) =>
    playPeer({ proxy } as unknown as CheckContext, 'node2', '/raft', () => Promise.reject(bug));
  await expect(deliver([HEARTBEAT], play)).rejects.toBe(bug);
});

test('a played peer responds to GET /health and to a Sync, whatever the check does with messages', async () => {
  const play = (proxy: CheckProxy) =>
    playPeer({ proxy } as unknown as CheckContext, 'node2', '/raft', async () => undefined);
  expect(await deliver([HEALTH, HEARTBEAT, { ...HEARTBEAT, type: 'Sync' }], play)).toEqual([0, 2]);
});

test("a running node isn't played, although the check responds to some of its messages", async () => {
  const stack = { proxy: { nextFakePeerCall: () => setImmediate() } } as unknown as BareStack;
  const proxy = new CheckProxy(stack, new AbortController().signal, (node) => node === 'node3');
  for (const node of ['node2', 'node3']) proxy.respondAs(node, () => undefined);
  await proxy.end();
  expect([...proxy.played]).toEqual(['node3']);
});
