import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Hints } from '../../src/verify/check.ts';
import type { FunctionCheck, Violation } from '../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type CallResults,
  create,
  fake,
  given,
  resultsOf,
  type Scenario,
} from '../../src/verify/functions/scenario.ts';
import { counter, int, json } from '../shared/inputs.ts';
import { change, DISK_MS, isBefore, journal, trace, value } from '../store/scenes.ts';

const [RING, MERGE, COORDINATOR] = ['ring', 'merge', 'coordinator'].map(
  (name) => `store/partitioned/${name}`,
) as [string, string, string];

function hash32(text: string): number {
  return Number.parseInt(createHash('sha256').update(text).digest('hex').slice(0, 8), 16);
}

/** The highest value of the setting VNODES. */
const MAX_VNODES = 10_000;

const node = int(1, 11).map((number) => `node${number}`);
const nodes = fc.uniqueArray(node, { minLength: 1, maxLength: 6 });

const ring = fc.tuple(nodes, int(1, 6)).map(([nodes, vnodes]) => {
  const points = nodes.flatMap((node) =>
    Array.from({ length: vnodes }, (_, index) => ({ hash: hash32(`${node}#${index}`), node })),
  );
  return points.sort((a, b) => a.hash - b.hash);
});

/**
 * Some keys are exactly on a point of the ring, some are after the last point, and some aren't ASCII. An ë can
 * be one character or two, which makes two different keys, and so does a space at the end.
 */
const key = fc.oneof(
  fc.constantFrom('a', 'a ', 'Zo\u00eb', 'Zoe\u0308', '鍵', 'node10', '{user7}.cart', 'user:7'),
  fc.tuple(node, int(0, 5)).map(([node, index]) => `${node}#${index}`),
  int(0, 99).map((number) => `key-${number}`),
);

const entry = fc.record({
  key: fc.constant('x'),
  value: json,
  deleted: fc.boolean(),
  version: counter,
  timestamp: fc.oneof(
    fc.constantFrom(9, 10, 11),
    // Epoch ms: a moment, a second, or a day later.
    fc.constantFrom(0, 1, 40, 900, 86_400_000).map((later) => 1_700_000_000_000 + later),
    // By a clock that's a century fast.
    fc.constant(5_000_000_000_000),
  ),
  // Alphabetically, "a" comes before "B", but in character codes, it comes after.
  writer: fc.oneof({ weight: 3, arbitrary: node }, fc.constantFrom('B', 'a')),
});

/**
 * Two entries, often with the same timestamp or version. They always have different writers, because a node
 * never writes twice at the same time. The writer of the one with the higher version may have known about the
 * other one.
 */
const entries = fc
  .record({ a: entry, b: entry, sameTime: fc.boolean(), sameVersion: fc.boolean(), knows: fc.boolean() })
  .map(({ a, b, sameTime, sameVersion, knows }) => {
    const other = {
      ...b,
      ...(sameTime && { timestamp: a.timestamp }),
      ...(sameVersion && { version: a.version }),
    };
    return [a, other].map((entry, index, both) => {
      const before = both[1 - index]!;
      const seen = { [entry.writer]: entry.version };
      if (knows && entry.version > before.version) seen[before.writer] = before.version;
      return { ...entry, seen };
    });
  })
  .filter(([a, b]) => a!.writer !== b!.writer);

const NODES = ['node1', 'node2', 'node3', 'node4', 'node5'];

/** How long it takes the coordinator to find out that a node won't respond. */
const SILENCE_MS = 8;
const silence: Answer = { throws: create('shared/rpc-client#NoAnswer', 'no response'), after: SILENCE_MS };

/**
 * What three to five owners hold: all but one have the latest entry, or none has any. The remaining owner may
 * have an older entry, or none. The older entry can have the later timestamp, because the clocks of two nodes
 * differ.
 */
const held = fc
  .record({
    owners: int(3, 5),
    value,
    version: counter,
    exists: int(0, 2),
    deleted: int(0, 2).map((chance) => chance === 0),
    behind: int(0, 4),
    isOlder: fc.boolean(),
    isAhead: fc.boolean(),
  })
  .map(({ owners, value, version, exists, deleted, behind, isOlder, isAhead }) => {
    const write = (writer: string, version: number, timestamp: number, change: object) => {
      return { key: 'x', ...change, version, timestamp, writer, seen: { [writer]: version } };
    };
    const change = deleted ? { value: null, deleted } : { value, deleted };
    const latest = exists > 0 ? write('node2', version + 2, 2_000, change) : null;
    const old = write('node3', version + 1, isAhead ? 9_000 : 1_000, { value: 'old', deleted: false });
    return NODES.slice(0, owners).map((_, index) => {
      if (index !== behind % owners) return latest;
      return latest && isOlder ? old : null;
    });
  });

/** A node that isn't on the ring yet. It responds to everything, but it doesn't own any keys. */
const NEWCOMER = 'node9';
const welcome: Answer = { when: [NEWCOMER], returns: {}, after: 1 };

const othersRespond = fc.oneof(
  { withCrossShrink: true },
  fc.constant([true, true, true, true]),
  fc.array(fc.boolean(), { minLength: 4, maxLength: 4 }),
);

/**
 * A coordinator on node1. The other owners might not respond to a read, or to a write. Once they've been asked
 * for what they hold, they might all fall silent. REPLICAS can be higher than the number of nodes.
 */
const coordinator = fc
  .record({
    held,
    mode: fc.constantFrom('cp', 'cp', 'ap'),
    reads: othersRespond,
    writes: othersRespond,
    paceMs: fc.constantFrom(1, 1, 180),
    fallSilent: fc.boolean(),
    spare: fc.constantFrom(0, 0, 2),
  })
  .map(({ held, mode, reads, writes, paceMs, fallSilent, spare }) => {
    const nodes = NODES.slice(0, held.length);
    // The write itself begins after that, because it goes to this node's own disk first.
    const until = Math.max(SILENCE_MS, paceMs * nodes.length) + DISK_MS - 1;
    const answers = nodes.flatMap((node, index): Answer[] => {
      const answer = (type: string, responds: boolean | undefined, returns: unknown): Answer => ({
        when: [node, { type }],
        // In cp, the first majority to respond decides, so it has to be the same for every solution.
        ...(index === 0 || responds ? { returns, after: paceMs * (1 + index) } : silence),
      });
      const read = answer('read', reads[index - 1], { entry: held[index] });
      const reading =
        index > 0 && fallSilent
          ? [
              { ...read, until },
              { ...read, ...silence },
            ]
          : [read];
      // Before a read returns an entry, it can copy it to other owners.
      return [...reading, answer('write', writes[index - 1], {}), answer('copy', true, {})];
    });
    const settings = {
      mode,
      vnodes: 2,
      replicas: nodes.length + spare,
      replicaTimeoutMs: 1_000,
      reconcileMs: 1_000,
      ringTimeoutMs: 1_000,
    };
    const remembered = { entries: new Map(held[0] ? [['x', held[0]]] : []), conflicts: [], ring: null };
    return {
      membership: create(
        'store/partitioned/membership#Membership',
        journal,
        { epoch: 1, nodes },
        2,
        settings.replicas,
      ),
      replica: create('store/partitioned/replica#Replica', journal, remembered, mode, trace),
      coordinator: create(
        `${COORDINATOR}#Coordinator`,
        { nodeId: 'node1', peers: [...nodes.slice(1), NEWCOMER], send: fake('send', ...answers, welcome) },
        settings,
        given('membership'),
        given('replica'),
        fake('timestamp', { returns: 5_000 }),
      ),
    };
  });

/** No two writes of a node have the same version. */
function judgeTwoWrites({ calls }: CallResults): Violation | undefined {
  const versions = calls.flatMap(({ returned }) => returned?.version ?? []);
  if (new Set(versions).size === versions.length) return undefined;
  return {
    expected: 'two writes at the same time should get different versions',
    seen: `both of yours get version ${versions[0]}`,
    hints: [
      'Both writes asked the owners before either of them was stored. Which version does the second one get?',
      '#nextEntry has to look at what this node holds by now, too. Wait for nothing between #nextEntry and #tellOwners.',
    ],
  };
}

/** Whether a write in mode ap ended before all owners that respond had confirmed it. */
function isHasty({ calls, fakes }: CallResults, { given }: Scenario): boolean {
  const write = calls.at(-2);
  const [{ peers, send }, { mode }] = (given!.coordinator as any).args;
  if (mode !== 'ap' || !write!.returned) return false;
  const answerOf = (node: string, type: string): Answer =>
    send.answers.find(({ when }: any) => when[0] === node && when[1]?.type === type);
  const owners: string[] = peers.filter((node: string) => node !== NEWCOMER);
  const responding = owners.filter((node) => ['read', 'write'].every((type) => !answerOf(node, type).throws));
  const confirmations = fakes.filter(({ args: [node, message], at }) => {
    if (message?.type !== 'write' || node === NEWCOMER) return false;
    const { throws, after } = answerOf(node, 'write');
    return !throws && !isBefore(write!.at!, at + Number(after));
  });
  return confirmations.length < responding.length;
}

const WHICH_STATUS: Hints = [
  'What does a client do after a 503, and what after a 504?',
  'Ask canServe before you tell any owner, and throw {noQuorum|_no_quorum} if it says no. Once an owner may have the write, only {unconfirmed|_unconfirmed} is true.',
];

/**
 * A 503 promises that nothing happened. After a 504, the write may or may not have happened, but there must be no
 * write that no client asked for.
 */
function judgeWrite(outcome: CallResults, scenario: Scenario): Violation | undefined {
  const [write, read] = outcome.calls.slice(-2);
  const told = outcome.fakes.some(({ name, args }) => name === 'send' && args[1]?.type === 'write');
  if (write!.at === undefined) return undefined;
  const status = write!.threw?.status ?? 200;
  if (told && status === 503)
    return {
      expected:
        'write should throw a 503 only before it tells any owner, because a 503 promises that nothing happened',
      seen: 'yours has already told one',
      hints: WHICH_STATUS,
    };
  if (isHasty(outcome, scenario))
    return {
      expected: 'write should return once every owner that responds has confirmed it, even in mode ap',
      seen: 'yours returns earlier',
      hints: [
        'node1 has responded, and its disk breaks a moment later. Which other owner has the write?',
        '#tellOwners waits for the owners that respond. Await it in both modes before you return the entry.',
      ],
    };
  const now = read!.returned;
  const { value, deleted } = scenario.calls.at(-2)!.args[1] as any;
  const isNew = now?.deleted === deleted && isDeepStrictEqual(now?.value, value);
  const [{ send }] = (scenario.given!.coordinator as any).args;
  // It can also copy what another owner holds.
  const isOld = send.answers.some(({ returns }: Answer) => {
    const entry = (returns as any)?.entry;
    return entry?.timestamp === now?.timestamp && entry?.writer === now?.writer;
  });
  const seen = now
    ? `yours has written ${isNew ? 'the new value' : 'something else'}`
    : 'yours holds nothing';
  if (status === 200) {
    if (now && (isOld || isNew)) return undefined;
    return {
      expected: "after a 200, node1 should hold the new write, even if it's a deletion",
      seen,
      hints: [
        'The client was told "done". What would node1 return for this key now?',
        'Send every write to the owners, and await #tellOwners before you return. A deletion is an entry, too, and has to stay.',
      ],
    };
  }
  if (isOld || (isNew && status !== 503)) return undefined;
  if (status === 503)
    return {
      expected: 'after a 503, node1 should hold what it held before',
      seen,
      hints: [
        'The client was told "not done". What happens if node1 keeps the write anyway?',
        'Store nothing, not even on this node, until canServe has said yes. #tellOwners stores the entry.',
      ],
    };
  return {
    expected: `after a ${status}, node1 should hold either the new write or what it held before`,
    seen,
    hints: [
      'The client was told "maybe". Could another client have read the new value already?',
      'Leave an unconfirmed write as it is. Undoing it would be another write, which no client asked for.',
    ],
  };
}

const write = (change: object, at?: number) => {
  const call = { of: 'coordinator', name: 'write', args: ['x', change] };
  return at === undefined ? call : { ...call, at };
};

/** Whether there's only one write. A look at what node1 holds comes after it. */
const isAlone = ({ calls }: Scenario) => calls.at(-1)!.of === 'replica';

const UNSYNCED = 'not on disk yet';
const storeUnsynced = {
  of: 'replica',
  name: 'store',
  args: [
    {
      key: 'x',
      value: UNSYNCED,
      deleted: false,
      version: 1_000,
      timestamp: 10_000,
      writer: 'node1',
      seen: { node1: 1_000 },
    },
  ],
};

/** While the ring is changing, keys can be read, but not written. No client waits until that's over. */
const changeRing = {
  of: 'membership',
  name: 'prepare',
  args: [{ epoch: 2, nodes: ['node1', 'node6'] }, 15_000],
};

function withoutSeen({ returned, ...rest }: any): unknown {
  return { ...rest, returned: returned && { ...returned, seen: undefined } };
}

export const functions: FunctionCheck[] = [
  {
    id: 'buildRing',
    exercise: 'build-ring',
    file: RING,
    promise: '`buildRing` puts each node on the ring at as many points as it should have',
    hints: [
      'What do you have to do for each point of a node, and what only once, for the whole ring?',
      'Hash node1#0, node1#1, and so on with hash32. When all nodes have their points, sort them once.',
    ],
    chapter: 'data-store/04-data-partitioning.md#many-points',
    scenarios: fc
      .tuple(nodes, int(1, 12))
      .map((args) => ({ calls: [{ of: RING, name: 'buildRing', args }] })),
    largest: { calls: [{ of: RING, name: 'buildRing', args: [['node1', 'node2'], MAX_VNODES] }] },
    violation: ({ calls: [ended] }) => {
      const hashes: number[] = ended!.returned.map(({ hash }: any) => hash);
      const next = hashes.findIndex((hash, index) => hash < hashes[index - 1]!);
      if (next < 0) return undefined;
      return {
        expected: 'buildRing should return the points in the order of their hashes',
        seen: `in yours, ${hashes[next - 1]} comes before ${hashes[next]}`,
        hints: [
          'ownersOf walks around the ring, from one point to the next. In which order does it need them?',
          'Sort all points by their hash, smallest first. Compare the hashes as numbers, not as text.',
        ],
      };
    },
    hintsFor: (seen, expected) => {
      const nodesIn = ({ calls }: CallResults) => [calls[0]!.returned].flat().map((point) => point?.node);
      if (isDeepStrictEqual(nodesIn(seen).sort(), nodesIn(expected).sort())) return undefined;
      return [
        'Which nodes should be on this ring, and how many points should each of them have?',
        'Each of the nodes gets as many points as vnodes says. Keep nothing from an earlier call.',
      ];
    },
    view: ({ calls: [ended] }) => ({
      returned: [ended!.returned].flat().map((point) => ({ hash: point?.hash, node: point?.node })),
    }),
  },
  {
    id: 'ownersOf',
    exercise: 'build-ring',
    file: RING,
    promise: '`ownersOf` finds the next different nodes, clockwise',
    hints: [
      'Where on the ring is this key? And which point comes next, even if the key is after the last one?',
      'Pass the key to hash32 exactly as it is. Begin at the first point whose hash is at least that, and after the last point, go on with the first.',
    ],
    chapter: 'data-store/04-data-partitioning.md#the-ring',
    scenarios: fc
      .tuple(ring, key, int(1, 4))
      .map((args) => ({ calls: [{ of: RING, name: 'ownersOf', args }] })),
    violation: ({ calls: [ended] }, { calls }) => {
      const before = (calls[0]!.args[0] as unknown[]).length;
      const after = ended!.args[0].length;
      if (after === before) return undefined;
      return {
        expected: 'ownersOf should leave the ring as it is, because its caller still needs it',
        seen: `yours changes the number of its points from ${before} to ${after}`,
        hints: [
          'The next key is looked up on the same ring. What does it look like by then?',
          'Walk around the ring without adding or removing points, or copy it first.',
        ],
      };
    },
    hintsFor: ({ calls }) => {
      const owners = [calls[0]!.returned].flat();
      if (new Set(owners).size === owners.length) return undefined;
      return [
        'Two copies of a key are on the same node. How many are left if that node dies?',
        'Skip a point if you already have its node. Go on until you have enough different nodes, or no points are left.',
      ];
    },
    view: (outcome) => ({ calls: resultsOf(outcome) }),
  },
  {
    id: 'canServe',
    exercise: 'can-serve',
    file: COORDINATOR,
    promise: '`canServe` needs more than half of the owners, or just one in mode ap',
    hints: [
      'How many owners does a request need, so that any two requests have an owner in common?',
      "In mode cp, more than half of the owners have to respond, but not all of them. Exactly half isn't enough.",
    ],
    chapter: 'data-store/05-cap-theorem.md#refuse',
    scenarios: fc
      .tuple(int(1, 7), int(0, 7), fc.constantFrom('cp', 'ap'))
      // The node that asks is one of the owners, so in mode ap, it never has to count to 0.
      .filter(([owners, reachable, mode]) => reachable <= owners && (reachable > 0 || mode === 'cp'))
      .map(([owners, reachable, mode]) => ({
        calls: [{ of: COORDINATOR, name: 'canServe', args: [reachable, owners, mode] }],
      })),
    hintsFor: (_seen, _expected, { calls }) => {
      if (calls[0]!.args[2] !== 'ap') return undefined;
      return [
        'In mode ap, the store would rather be wrong than refuse. How many owners does it need?',
        'In mode ap, a single owner is enough, no matter how many there are.',
      ];
    },
  },
  {
    id: 'merge',
    exercise: 'merge',
    file: MERGE,
    promise: '`merge` keeps the later write, and all nodes keep the same one',
    hints: [
      'Two nodes see the same two writes, in a different order. What do both of them know about which one came last?',
      'The larger timestamp wins, even by 1 ms. The order of a and b, the versions, and the writers make no difference.',
    ],
    chapter: 'data-store/05-cap-theorem.md#last-write-wins',
    scenarios: entries.map((args) => ({ calls: [{ of: MERGE, name: 'merge', args }] })),
    hintsFor: (_seen, _expected, { calls }) => {
      const [a, b] = calls[0]!.args as any[];
      if (a.timestamp !== b.timestamp) return undefined;
      return [
        'Both writes have the same timestamp, and two nodes see them in a different order. How do they choose the same one?',
        'The writer with the larger id wins, whatever the versions. Compare the ids as plain strings, in which "a" is larger than "B".',
      ];
    },
  },
  {
    id: 'newer',
    file: MERGE,
    promise: '`newer` keeps the higher version',
    hints: [
      'Which one is newer: version 9, or version 10?',
      'Compare versions as numbers. In a tie, the writer with the larger id wins.',
    ],
    chapter: 'data-store/05-cap-theorem.md#copies',
    scenarios: entries.map((args) => ({ calls: [{ of: MERGE, name: 'newer', args }] })),
  },
  {
    id: 'read',
    exercise: 'can-serve',
    file: COORDINATOR,
    promise: '`read` returns the best entry it gets, once enough owners have responded',
    hints: [
      'How many owners does this key have, and how many of them have responded?',
      'Pass the lengths of reachable and owners to canServe. An owner that has never heard of the key has responded, too.',
    ],
    chapter: 'data-store/05-cap-theorem.md#refuse',
    scenarios: fc
      .tuple(coordinator, fc.constantFrom([], [], [changeRing], [changeRing], [storeUnsynced]))
      .map(([given, before]) => ({
        given,
        calls: [...before, { of: 'coordinator', name: 'read', args: ['x'] }],
      })),
    violation: ({ calls }, scenario) => {
      if (scenario.calls[0] !== storeUnsynced) return undefined;
      const { returned, at } = calls[1]!;
      // It's fine to wait for the disk and then return it.
      if (returned?.value !== UNSYNCED || !isBefore(at!, DISK_MS)) return undefined;
      return {
        expected: "read shouldn't return a write that isn't on disk yet, because a crash can still undo it",
        seen: 'yours does',
        hints: [
          'A client reads the new value, and then the node crashes. What does the next client read?',
          "Return only what the owners responded. They wait for their disks, and this node's memory doesn't.",
        ],
      };
    },
    hintsFor: (seen, expected, { calls }) => {
      if (expected.calls.at(-1)!.threw) return undefined;
      if (!seen.calls.at(-1)!.threw)
        return [
          "The owners don't all hold the same entry. Which one is the latest, and could it be a deletion?",
          'Return what #best finds, even if that is a deletion. In mode cp, the highest version wins, and in mode ap, the latest timestamp.',
        ];
      if (calls[0] !== changeRing) return undefined;
      return [
        "While the ring is changing, keys can be read, but not written. What does your read do that a read doesn't have to?",
        'A read only asks the owners. Return what #best finds, and store or send nothing.',
      ];
    },
    view: (outcome, { calls }) => (calls[0] === storeUnsynced ? {} : { calls: resultsOf(outcome) }),
  },
  {
    id: 'write',
    exercise: 'can-serve',
    file: COORDINATOR,
    promise: '`write` refuses before anything happens, or admits that it does not know',
    hints: [
      'How many owners does this key have, and how many of them have the write on disk?',
      'Ask canServe twice: before you tell any owner, and when you know how many have confirmed. Both times, it has to know how many owners there are, not how many responded, and not REPLICAS, which can be higher.',
    ],
    chapter: 'data-store/05-cap-theorem.md#refuse',
    scenarios: fc
      .tuple(coordinator, change, fc.option(int(0, 3), { freq: 2 }), int(0, 4))
      .map(([given, change, later, chance]) => ({
        given,
        calls:
          later === null
            ? [
                ...(chance === 0 ? [changeRing] : []),
                write(change),
                { of: 'replica', name: 'get', args: ['x'] },
              ]
            : [write(change, 0), write({ value: 'other', deleted: false }, later)],
      })),
    violation: (outcome, scenario) =>
      isAlone(scenario) ? judgeWrite(outcome, scenario) : judgeTwoWrites(outcome),
    hintsFor: (seen, expected, { calls }) => {
      const [yours, ours] = [seen, expected].map(({ calls }) => calls.at(-2)!.threw);
      if (yours && calls[0] === changeRing)
        return [
          'The ring is changing, and no owner has this write yet. Is "maybe" the right response?',
          'While the ring is changing, #tellOwners throws a 503 before it stores anything. Let that error through.',
        ];
      if (yours && ours) return WHICH_STATUS;
      if (yours || ours) return undefined;
      return [
        "The owners already hold a version of this key. What do they do with a write whose version isn't higher?",
        'Return what #nextEntry creates. Its version is one more than the highest that this node or any other owner knows.',
      ];
    },
    view: (outcome, scenario) => {
      // Either of two writes can come first.
      if (!isAlone(scenario)) return { calls: [] };
      // An entry's `seen` depends on how many owners a solution waits for.
      const results = resultsOf(outcome);
      return {
        calls: results.map((result, index) => (index === results.length - 2 ? withoutSeen(result) : {})),
      };
    },
  },
];
