import { describe, expect, test } from 'vitest';
import { expectFigure3 } from '../../../../../lessons/shared/figure-3.ts';
import { MessageRecord } from '../../../../../src/stack/proxy/record.ts';
import type { Stack } from '../../../../../src/stack/stack.ts';
import type { CheckContext } from '../../../../../src/verify/check.ts';
import { CheckProxy } from '../../../../../src/verify/context/check-proxy.ts';

const ENTRIES = Array.from({ length: 200 }, (_, n) => ({ index: n + 1, term: 1, command: null }));

interface Exchange {
  from: string;
  to: string;
  term: number;
  entries?: object[];
  leaderCommit?: number;
  arrives?: boolean;
}

/** The messages of a cluster that node1 leads. */
class Messages {
  readonly #record = new MessageRecord();

  /** node2 confirms these entries. */
  replicate(entries: readonly object[]): void {
    const data = { success: true, matchIndex: entries.length };
    const response = { type: 'AppendEntriesResponse', term: 1, from: 'node2', to: 'node1', data };
    this.#record.recordResponse(this.#send(entries, 0), 200, Buffer.from(JSON.stringify(response)));
  }

  /** node1 says that this much is committed, and gets no response. */
  announce(leaderCommit: number): void {
    this.#send([], leaderCommit);
  }

  /** A leader's message at this time, in ms. If it `arrives`, the follower confirms its entries. */
  exchange(at: number, { from, to, term, entries = [], leaderCommit = 0, arrives = true }: Exchange) {
    const data = { prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit };
    const body = JSON.stringify({ type: 'AppendEntries', term, from, to, data });
    const sent = this.#record.enter({ from, to, method: 'POST', path: '/raft' }, Buffer.from(body), at);
    const response = JSON.stringify({ term, from: to, to: from, data: { success: true } });
    if (arrives) Object.assign(sent, { deliveredAt: at + 1, respondedAt: at + 2, response });
  }

  judge(): Promise<void> {
    const stack = { proxy: { messages: async (seq: number) => this.#record.after(seq) } };
    const context = {
      services: ['node1', 'node2', 'node3'],
      proxy: new CheckProxy(stack as unknown as Stack, new AbortController().signal),
      expect: (condition: boolean, how: () => { expected: string }) => {
        if (!condition) throw new Error(how().expected);
      },
    };
    return expectFigure3(context as unknown as CheckContext, '/raft');
  }

  #send(entries: readonly object[], leaderCommit: number) {
    const link = { from: 'node1', to: 'node2' };
    const data = { prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit };
    const body = JSON.stringify({ type: 'AppendEntries', term: 1, ...link, data });
    return this.#record.enter({ ...link, method: 'POST', path: '/raft' }, Buffer.from(body));
  }
}

test.each([10, 200])('a leader can commit the %d entries that a majority has, but no more', async (count) => {
  const messages = new Messages();
  messages.replicate([]);
  messages.replicate(ENTRIES.slice(0, count));
  messages.announce(count);
  await messages.judge();
  messages.announce(count + 1);
  await expect(messages.judge()).rejects.toThrow(`up to entry ${count}`);
});

describe('node1 has entries 4 and 5 alone, and node2 then commits others in their place', () => {
  const replaced = [...ENTRIES.slice(0, 3), ...ENTRIES.slice(3, 5).map((entry) => ({ ...entry, term: 2 }))];

  /** @param claimedAt when node1 says, with its old term, that this much is committed */
  function judge(leaderCommit: number, claimedAt: number, isNode1CutOff = false) {
    const messages = new Messages();
    const old = { from: 'node1', to: 'node3', term: 1 };
    const sent: [number, Exchange][] = [
      [10, { ...old, entries: ENTRIES.slice(0, 3) }],
      [20, { ...old, entries: ENTRIES.slice(0, 5), arrives: false }],
      [30, { from: 'node2', to: 'node1', term: 2, arrives: !isNode1CutOff }],
      [40, { from: 'node2', to: 'node3', term: 2, entries: replaced }],
      [claimedAt, { ...old, leaderCommit, arrives: false }],
    ];
    for (const [at, message] of sent.sort(([a], [b]) => a - b)) messages.exchange(at, message);
    return messages.judge();
  }

  test('node1 can pass that on with its old term', () => expect(judge(5, 50)).resolves.toBeUndefined());

  test('but no more than that', () => expect(judge(6, 50)).rejects.toThrow('up to entry 5'));

  test('and not before node3 has confirmed it', () => expect(judge(5, 41)).rejects.toThrow('up to entry 3'));

  test("if it hasn't heard of node2's term, it has committed its own entries", () =>
    expect(judge(5, 50, true)).rejects.toThrow('entry 4, which the leader of term 1 had committed'));
});

test("a leader isn't blamed for confirmations that the proxy has forgotten", async () => {
  const messages = new Messages();
  messages.replicate(ENTRIES.slice(0, 10));
  for (let n = 0; n < 10_000; n++) messages.announce(10);
  messages.replicate([]);
  await expect(messages.judge()).resolves.toBeUndefined();
});
