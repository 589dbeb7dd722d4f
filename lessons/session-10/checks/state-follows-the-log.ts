import { type Check, type CheckContext, lookAt } from '../../../src/verify/authoring.ts';
import { commitOneByOne, expectHeld, type Steps } from '../../consensus/applied.ts';
import { KeyValues } from '../../consensus/key-values.ts';
import type { LogEntry } from '../../consensus/messages.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { EMPTY_LOG, position } from '../../shared/position.ts';

/** More than a table of 10,000 clients holds. */
const CLIENTS = 10_050;
const ENTRIES_PER_MESSAGE = 250;

export const check: Check = {
  id: 'state-follows-the-log',
  property:
    "A node's copy contains each committed entry once, in order, and nothing else, even after a crash",
  hints: [
    'Each node makes its own copy from its log. Which entries does it apply, and when?',
    'Apply each committed entry once, whether the node leads or not. The copy is not on disk, so start with the first entry again after a restart.',
  ],
  chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context: CheckContext) {
    const store = new KeyValues(context);
    const peer = await RaftPeer.meet(context);
    const { term } = peer;
    const keys = [context.unique('k'), context.unique('gone')] as const;
    const steps = commandsAndCopies(...keys);
    const entries = steps.map(([command], n) => ({ index: n + 1, term, command }));
    const last = entries.at(-1)!;
    const expectCopy = (applied: number, when: string) =>
      expectHeld(context, peer, keys, steps.slice(0, applied), `when ${applied} of ${last.index} ${when}`);

    // This entry is never committed.
    const command = { op: 'put', key: keys[0], value: 'never committed' };
    const draft = { index: last.index + 1, term, command };
    await peer.expectAccepted(`${draft.index} entries`, EMPTY_LOG, [...entries, draft]);
    await expectCopy(0, 'entries are committed');
    await commitOneByOne(context, peer, keys, steps);
    await context.faults.kill(NODE_UNDER_TEST);
    await context.faults.restart(NODE_UNDER_TEST);
    await peer.append(position(last), [], { leaderCommit: last.index });
    await expectCopy(last.index, 'entries are committed, all at once, after a restart');
    if (context.virtual) await expectOldestClientKept(context, peer, store, draft);
    context.fact(`${entries.length} commands gave the same copy, one by one and all at once after a restart`);
  },
};

function commandsAndCopies(key: string, gone: string): Steps {
  const numbered = { clientId: 'c', requestId: 1 };
  return [
    [null, undefined, undefined],
    [{ key, value: 'put without op' }, 'put without op', undefined],
    [{ op: 'put', key, value: 'a' }, 'a', undefined],
    [{ op: 'cas', key: gone, expected: 'x', value: 'wrong' }, 'a', undefined],
    [{ op: 'cas', key: gone, expected: null, value: 'new' }, 'a', 'new'],
    [{ op: 'append', key, value: 'b', ...numbered }, 'ab', 'new'],
    [{ op: 'append', key, value: 'b', ...numbered }, 'ab', 'new'],
    [{ op: 'append', key, value: 'c', ...numbered, requestId: 2 }, 'abc', 'new'],
    [{ op: 'append', key, value: 'b', ...numbered }, 'abc', 'new'],
    [{ op: 'delete', key: gone }, 'abc', undefined],
    [{ op: 'append', key, value: 'c', ...numbered, requestId: 2 }, 'abc', undefined],
    [{ op: 'cas', key, expected: 'abc', value: 'd' }, 'd', undefined],
    [{ op: 'append', key: gone, value: 'e' }, 'd', 'e'],
    // Empty values are values, too.
    [{ op: 'put', key, value: null }, null, 'e'],
    [{ op: 'cas', key, expected: null, value: 'wrong' }, null, 'e'],
    [{ op: 'append', key, value: 'wrong' }, null, 'e'],
    [{ op: 'put', key, value: 0 }, 0, 'e'],
    [{ op: 'append', key, value: 'wrong' }, 0, 'e'],
    [{ op: 'cas', key, expected: false, value: 'wrong' }, 0, 'e'],
    [{ op: 'cas', key, expected: 0, value: '' }, '', 'e'],
    [{ op: 'cas', key, expected: '', value: 'f' }, 'f', 'e'],
    // A refused command has had its turn, even if it would succeed later.
    [{ op: 'put', key, value: 1 }, 1, 'e'],
    [{ op: 'append', key, value: 'wrong', ...numbered, requestId: 9 }, 1, 'e'],
    [{ op: 'put', key, value: 'g' }, 'g', 'e'],
    [{ op: 'append', key, value: 'wrong', ...numbered, requestId: 9 }, 'g', 'e'],
    [{ op: 'append', key, value: 'h', ...numbered, requestId: 10 }, 'gh', 'e'],
    // A lower number is stale, even if it was never used.
    [{ op: 'put', key, value: 'wrong', ...numbered, requestId: 7 }, 'gh', 'e'],
    [{ op: 'delete', key, ...numbered, requestId: 8 }, 'gh', 'e'],
    [{ op: 'cas', key, expected: 'gh', value: 'wrong', ...numbered, requestId: 9 }, 'gh', 'e'],
    // Nothing is left of a key that was deleted.
    [{ op: 'delete', key: gone }, 'gh', undefined],
    [{ op: 'cas', key: gone, expected: 'e', value: 'wrong' }, 'gh', undefined],
    [{ op: 'cas', key: gone, expected: null, value: 'i' }, 'gh', 'i'],
    // A command that finds nothing to do has had its turn, too.
    [{ op: 'delete', key: gone }, 'gh', undefined],
    [{ op: 'delete', key: gone, ...numbered, requestId: 11 }, 'gh', undefined],
    [{ op: 'put', key: gone, value: 'j' }, 'gh', 'j'],
    [{ op: 'delete', key: gone, ...numbered, requestId: 11 }, 'gh', 'j'],
    [{ op: 'cas', key, expected: 'k', value: 'wrong', ...numbered, requestId: 12 }, 'gh', 'j'],
    [{ op: 'put', key, value: 'k' }, 'k', 'j'],
    [{ op: 'cas', key, expected: 'k', value: 'wrong', ...numbered, requestId: 12 }, 'k', 'j'],
  ];
}

/** One client appends, thousands of others write, and then the first one's command comes again. */
async function expectOldestClientKept(
  context: CheckContext,
  peer: RaftPeer,
  store: KeyValues,
  end: LogEntry,
): Promise<void> {
  const key = context.unique('once');
  const oldest = { op: 'append', key, value: 'a', clientId: 'oldest', requestId: 1 };
  const others = Array.from({ length: CLIENTS }, (_, n) => ({
    key: 'k',
    value: n,
    clientId: `c${n}`,
    requestId: 1,
  }));
  const commands = [oldest, ...others, oldest, { op: 'append', key, value: 'b' }];
  const log = [end, ...commands.map((command, n) => ({ index: end.index + n + 1, term: end.term, command }))];
  for (let n = 1; n < log.length; n += ENTRIES_PER_MESSAGE) {
    const entries = log.slice(n, n + ENTRIES_PER_MESSAGE);
    const leaderCommit = entries.at(-1)!.index;
    await peer.expectAccepted(`${entries.length} more entries`, position(log[n - 1]!), entries, {
      leaderCommit,
    });
  }
  let value: unknown;
  await context.eventually(
    `${NODE_UNDER_TEST} applies ${commands.length} more committed entries`,
    async () => {
      value = await store.local(NODE_UNDER_TEST, key);
      return String(value).endsWith('b');
    },
    { seen: () => `${key} holds ${JSON.stringify(value) ?? 'nothing'}, without the "b" of the last entry` },
  );
  context.expect(value === 'ab', {
    expected: `${key} holds "ab", because the append of "a" takes effect once, even if it's repeated ${CLIENTS} clients later`,
    seen: `it holds ${JSON.stringify(value)}`,
    impact:
      value === 'aab'
        ? `a client repeats its append ${CLIENTS} clients later, and it takes effect twice`
        : undefined,
    shownBy: [lookAt(NODE_UNDER_TEST, `holds ${key} = ${JSON.stringify(value)}`)],
    about: { values: [key] },
    hints: [
      'The node recognized repeated commands while it knew only a few clients. What has happened to the oldest one?',
      'A request can be repeated at any time, so a node never forgets a client.',
    ],
  });
}
