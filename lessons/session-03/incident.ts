import type { Incident } from '../../src/verify/authoring.ts';
import { lostWrite } from '../shared/impacts.ts';

export const incident: Incident = {
  title: 'My deleted account is back',
  ticket: `I deleted my account, \`ann\`, and you confirmed it. This morning, I got your newsletter, and my
profile is online again. Delete means delete!

The store runs in CP mode, and all three nodes own every key. In the background, they compare their
copies once a second.`,
  goal: 'a read finds a key whose deletion was confirmed',
  examples: {
    'Sign up': 'call node1 PUT /ann value=active',
    Delete: 'call node1 DELETE /ann',
    Read: 'call node1 GET /ann',
  },
  settings: { REPLICA_TIMEOUT_MS: '1000' },
  changes: [
    {
      title: 'Give up on a slow owner sooner',
      reason: 'Customers would rather get an error than wait for a second.',
      settings: { REPLICA_TIMEOUT_MS: '500' },
    },
    {
      title: 'Copy live keys first',
      reason: 'A node that catches up needs values more urgently than deletions.',
      typescript: [
        [
          'store/partitioned/reconciler.ts',
          '    for (const some of inBatches(entries, BYTES',
          `    const liveFirst = entries.toSorted((a, b) => Number(a.deleted) - Number(b.deleted));
    for (const some of inBatches(liveFirst, BYTES`,
        ],
      ],
      python: [
        [
          'store/partitioned/reconciler.py',
          'wire, BYTES_AT_ONCE',
          'sorted(wire, key=lambda each: each["deleted"]), BYTES_AT_ONCE',
        ],
      ],
    },
    {
      title: 'Use less memory',
      reason: 'A third of the entries in memory are for keys that no one can read anymore.',
      isCause: true,
      typescript: [
        [
          'store/partitioned/journal.ts',
          '  return remembered;',
          `  for (const [key, { deleted }] of remembered.entries) if (deleted) remembered.entries.delete(key);
  return remembered;`,
        ],
      ],
      python: [
        [
          'store/partitioned/journal.py',
          '    return remembered',
          `    remembered.entries = {key: each for key, each in remembered.entries.items() if not each.deleted}
    return remembered`,
        ],
      ],
    },
    {
      title: 'Keep fewer old conflicts',
      reason: 'No one looks at more than the latest ones.',
      typescript: [['store/partitioned/replica.ts', 'MAX_CONFLICTS = 1000', 'MAX_CONFLICTS = 500']],
      python: [['store/partitioned/replica.py', 'MAX_CONFLICTS = 1000', 'MAX_CONFLICTS = 500']],
    },
  ],
  impact: lostWrite,
  scenario: [
    'call node1 PUT /ann value=active',
    'isolate node3',
    'call node1 DELETE /ann',
    'restart node1 node2',
    'heal',
    'call node3 GET /ann',
  ],
  variations: [
    {
      scenario: [
        'call node2 PUT /kim value=active',
        'call node2 PUT /lee value=active',
        'kill node1',
        'call node3 DELETE /kim',
        'call node3 DELETE /lee',
        'restart node1 node2 node3',
        'call node1 GET /kim',
      ],
    },
    {
      scenario: [
        'call node1 PUT /max value=active',
        'isolate node2',
        'call node1 DELETE /max',
        'restart node1 node3',
        'heal',
        'call node2 GET /max',
      ],
      bulk: {
        afterLine: 3,
        summary: '130 other accounts are opened and deleted, and a month passes',
        skipMs: 30 * 24 * 3_600_000,
        steps: Array.from({ length: 130 }, (_, n) => [
          `call node1 PUT /user-${n} value=active`,
          `call node1 DELETE /user-${n}`,
        ]).flat(),
      },
    },
  ],
  lastNight: [
    // A node misses a deletion.
    [
      'call node1 PUT /bob value=active',
      'isolate node3',
      'call node1 DELETE /bob',
      'heal',
      'wait 2s',
      'call node3 GET /bob',
    ],
    // Two nodes restart, but none has missed the deletion.
    [
      'call node2 PUT /cy value=active',
      'call node2 DELETE /cy',
      'restart node1 node2',
      'wait 2s',
      'call node3 GET /cy',
    ],
    // A node misses a deletion, and both others restart.
    [
      'call node1 PUT /ann value=active',
      'restart node3',
      'isolate node3',
      'call node2 DELETE /ann',
      'restart node1 node2',
      'heal',
      'wait 2s',
      'call node1 GET /ann',
    ],
    // They restart one after the other.
    [
      'call node1 PUT /di value=active',
      'isolate node3',
      'call node1 DELETE /di',
      'restart node1',
      'wait 2s',
      'restart node2',
      'wait 2s',
      'heal',
      'wait 2s',
      'call node3 GET /di',
    ],
    // The node misses a write rather than a deletion.
    [
      'isolate node3',
      'call node2 PUT /ed value=active',
      'restart node1 node2',
      'heal',
      'wait 2s',
      'call node3 GET /ed',
    ],
  ],
  hints: {
    reproduce: [
      `Bob's account stayed deleted, and Ann's didn't. Where could her old value have survived?`,
      `A node that missed a deletion is corrected by those that remember it. What happened to those
nodes after Ann's deletion, and how was it different after Di's?`,
      `Cut node3 off before the deletion. Restart both other nodes in one step, or they'll remind
each other. Then heal, and read at node3.`,
    ],
    fix: `Right after the deletion, two nodes knew about it. What does a node keep when it starts?`,
  },
  answer: `A deletion is stored as a tombstone, which wins against older values. Change 3 drops the
tombstones whenever a node starts. If all nodes that know of a deletion forget it, the node that missed
it seems to have a key that the others lack, and copies it back to them. A tombstone has to stay until
every owner has it. Cassandra drops one after ten days instead, and relies on its operators to keep
any node out that was away for longer.`,
  realCase: {
    shares: 'cause',
    text: `In 2013, Bitcask, Riak's storage engine, could drop a tombstone while it compacted files,
although an older file still had the value. After a restart, the key was back. There, the old copy was
on the same disk rather than on another node.`,
    source: 'https://github.com/basho/bitcask/issues/82',
  },
  interview: [
    {
      question: "Why can't a node simply remove a deleted key?",
      answer:
        "It couldn't tell a key that was deleted from one that it never got, so an old copy would come back.",
    },
    {
      question: 'Why is nothing lost if the two nodes restart a few seconds apart?',
      answer: 'The first one gets the tombstone back from the second, before that one forgets it.',
    },
    {
      question: 'When would it be safe to drop a tombstone?',
      answer: 'Once every owner has it, and no older write is still on its way.',
    },
  ],
};
