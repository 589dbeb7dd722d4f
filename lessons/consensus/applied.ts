import { isDeepStrictEqual } from 'node:util';
import { type CheckContext, type Hints, lookAt, withHints } from '../../src/verify/authoring.ts';
import { NODE_UNDER_TEST } from '../shared/peer.ts';
import { EMPTY_LOG } from '../shared/position.ts';
import { KeyValues, pathOf } from './key-values.ts';
import type { Command } from './messages.ts';
import { RaftPeer } from './peer.ts';

/** How long a node can take to apply committed entries, ms. */
const APPLIED_WITHIN_MS = 1_500;

const WRITES: Hints = [
  "This entry is committed. What does its command do to the node's copy?",
  'Every node applies committed entries, whether it leads or not. A command without an "op" is a put, and a delete leaves nothing of the key.',
];

const COMPARES: Hints = [
  "Does the key exist, and is its value the same JSON as the expected one? A key that holds null exists, and false isn't 0.",
  "An expected null matches only a missing key. Compare other values with sameJson, because {=== can't compare objects|== says that 0 equals False}.",
];

const APPENDS: Hints = [
  'What did the key hold before this append: a string, another value, or nothing at all?',
  "Only a missing key counts as an empty string. If the key holds null, 0, or anything else that isn't a string, it stays as it is.",
];

const ONLY_ONCE: Hints = [
  "This command has a clientId and a requestId. What's the highest number that the node has seen from that client?",
  "Remember each client's highest number and its outcome, even if that command changed nothing. Only a higher number takes effect.",
];

/** Commands, each with the values that the keys have once it's applied; undefined is no key. */
export type Steps = readonly (readonly [Command, ...held: unknown[]])[];

/** Sends these commands as node1's leader, and commits them one by one. */
export async function expectApplied(
  context: CheckContext,
  keys: readonly string[],
  steps: Steps,
): Promise<void> {
  const peer = await RaftPeer.meet(context);
  const entries = steps.map(([command], n) => ({ index: n + 1, term: peer.term, command }));
  await peer.expectAccepted(`${entries.length} entries`, EMPTY_LOG, entries);
  await commitOneByOne(context, peer, keys, steps);
}

/** Commits the commands that node1's log begins with, and looks at its copy after each one. */
export async function commitOneByOne(
  context: CheckContext,
  peer: RaftPeer,
  keys: readonly string[],
  steps: Steps,
): Promise<void> {
  const last = { index: steps.length, term: peer.term };
  for (const [n, [command]] of steps.entries()) {
    const applied = steps.slice(0, n + 1);
    const when = `when ${applied.length} of ${steps.length} entries are committed, one by one`;
    await peer.append(last, [], { leaderCommit: applied.length });
    await withHints(hintsFor(command), () => expectHeld(context, peer, keys, applied, when));
    await expectVersions(context, keys, applied);
  }
}

function hintsFor(command: Command): Hints {
  if (command?.clientId) return ONLY_ONCE;
  if (command?.op === 'cas') return COMPARES;
  return command?.op === 'append' ? APPENDS : WRITES;
}

/** Waits until node1's copy has the values that it should have after the applied steps. */
export async function expectHeld(
  context: CheckContext,
  peer: RaftPeer,
  keys: readonly string[],
  applied: Steps,
  when: string,
): Promise<void> {
  const store = new KeyValues(context);
  const [command, ...held] = applied.at(-1) ?? [undefined, ...keys.map(() => undefined)];
  const words = (values: unknown[]) =>
    values.map((value) => JSON.stringify(value) ?? 'nothing').join(' and ');
  let seen: unknown[] = [];
  await context.eventually(
    `${when}, ${keys.join(' and ')} ${keys.length === 1 ? 'holds' : 'hold'} ${words(held)}`,
    async () => {
      seen = [];
      for (const key of keys) seen.push(await store.local(NODE_UNDER_TEST, key));
      return isDeepStrictEqual(seen, held);
    },
    {
      withinMs: APPLIED_WITHIN_MS,
      seen: () =>
        `${words(seen)}${command === undefined ? '' : `; the last command was ${JSON.stringify(command)}`}`,
      about: { values: keys },
      shownBy: () => [lookAt(NODE_UNDER_TEST, `holds ${words(seen)}`)],
      isSettled: async () => (await peer.status()).lastApplied >= applied.length,
    },
  );
}

/** In these steps, every command that takes effect gives its key another value. */
async function expectVersions(context: CheckContext, keys: readonly string[], applied: Steps): Promise<void> {
  for (const [k, key] of keys.entries()) {
    const values = applied.map(([, ...held]) => held[k]);
    if (values.at(-1) === undefined) continue;
    const version = values.findLastIndex((value, n) => value !== values[n - 1]) + 1;
    const { body } = await context.node(NODE_UNDER_TEST).call('GET', `${pathOf(key)}?local=true`);
    context.expect(body?.version === version, {
      expected: `${key} has version ${version}, the index of the last entry that changed it`,
      seen: `it has version ${body?.version} after entry ${applied.length}, ${JSON.stringify(applied.at(-1)![0])}`,
      about: { values: [key] },
      hints: [
        'Did this command change the key, or was it refused, repeated, or stale? What should happen to the version then?',
        "Set a key's version to the entry's index when the command takes effect, and only then.",
      ],
    });
  }
}
