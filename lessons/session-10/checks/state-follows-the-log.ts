import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { KeyValues } from '../../consensus/key-values.ts';
import type { Command } from '../../consensus/messages.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { EMPTY_LOG, position } from '../../shared/position.ts';

/** How long a node can take to apply committed entries, ms. */
const APPLIED_WITHIN_MS = 1_500;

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
      expectHeld(
        context,
        peer,
        store,
        keys,
        steps.slice(0, applied),
        `when ${applied} of ${last.index} ${when}`,
      );

    // This entry is never committed.
    const command = { op: 'put', key: keys[0], value: 'never committed' };
    const draft = { index: last.index + 1, term, command };
    await peer.expectAccepted(`${draft.index} entries`, EMPTY_LOG, [...entries, draft]);
    await expectCopy(0, 'entries are committed');
    for (let n = 1; n <= entries.length; n++) {
      await peer.append(position(last), [], { leaderCommit: n });
      await expectCopy(n, 'entries are committed, one by one');
    }
    await context.faults.kill(NODE_UNDER_TEST);
    await context.faults.restart(NODE_UNDER_TEST);
    await peer.append(position(last), [], { leaderCommit: last.index });
    await expectCopy(last.index, 'entries are committed, all at once, after a restart');
    context.fact(`${entries.length} commands gave the same copy, one by one and all at once after a restart`);
  },
};

/** Commands, each with the values that the two keys have once it's applied. */
type Steps = readonly (readonly [Command, ...held: unknown[]])[];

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
  ];
}

/** Waits until node1's copy has the values that it should have after the applied steps. */
async function expectHeld(
  context: CheckContext,
  peer: RaftPeer,
  store: KeyValues,
  keys: readonly [string, string],
  applied: Steps,
  when: string,
): Promise<void> {
  const [command, ...held] = applied.at(-1) ?? [undefined, undefined, undefined];
  const words = (values: unknown[]) =>
    values.map((value) => JSON.stringify(value) ?? 'nothing').join(' and ');
  let seen = '';
  await context.eventually(
    `${when}, ${keys.join(' and ')} hold ${words(held)}`,
    async () => {
      seen = words([
        await store.local(NODE_UNDER_TEST, keys[0]),
        await store.local(NODE_UNDER_TEST, keys[1]),
      ]);
      return seen === words(held);
    },
    {
      withinMs: APPLIED_WITHIN_MS,
      seen: () =>
        `${seen}${command === undefined ? '' : `; the last command was ${JSON.stringify(command)}`}`,
      about: { values: keys },
      isSettled: async () => (await peer.status()).lastApplied >= applied.length,
    },
  );
}
