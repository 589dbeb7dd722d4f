import type { ImpactDetector, Incident, UncheckedJson } from '../../src/verify/authoring.ts';

const lostCommand: ImpactDetector = ({ calls }) => {
  const answered = calls.filter(({ response }) => response?.status === 200);
  for (const { body, response } of answered.filter(({ path }) => path === '/command')) {
    const { index, term } = response!.body;
    const isIt = (entry: UncheckedJson) => entry.index === index && entry.term === term;
    for (const later of answered.filter(({ sentAt }) => sentAt > response!.at)) {
      const shown = later.response!.body;
      const isGone = later.path === '/log' ? !shown.some(isIt) : shown.index <= index;
      if (isGone)
        return `"${body.key}" was confirmed as entry ${index}, but later, ${later.node}'s log doesn't have it`;
    }
  }
  return undefined;
};

export const incident: Incident = {
  title: 'Paid orders are missing from the log',
  ticket: `The bank has payments for orders 1 to 3, but they aren't in our log. Your cluster confirmed every one
of them. Isn't that what we have three nodes for?

\`POST /command\` at the leader returns 200 once an entry is committed, and \`GET /log\` shows a node's log.
All disks are fine. We kill a node in every week's drill, and have never lost anything. The monitor that
writes the timeline runs in the same rack as the nodes.`,
  goal: "a confirmed command is missing from the leader's log",
  examples: { Order: 'call node1 POST /command key=order value=paid', 'Read the log': 'call node1 GET /log' },
  settings: { MAX_ENTRIES_PER_APPEND: '64' },
  changes: [
    {
      title: 'Wait for the disk less often',
      reason: 'Most steps are heartbeats, which have nothing to write.',
      typescript: [
        [
          'consensus/shell.ts',
          `      if (steps.some(({ effects }) => effects.persist)) this.#storage.save(this.node);
      await this.#storage.sync();`,
          `      if (steps.some(({ effects }) => effects.persist)) {
        this.#storage.save(this.node);
        await this.#storage.sync();
      }`,
        ],
      ],
      python: [
        [
          'consensus/shell.py',
          `save(self.node)
            await self._storage.sync()`,
          `save(self.node)
                await self._storage.sync()`,
        ],
      ],
    },
    {
      title: 'Send more entries at once',
      reason: 'A node that had been down took too long to catch up.',
      settings: { MAX_ENTRIES_PER_APPEND: '256' },
    },
    {
      title: 'Write entries in batches',
      reason: 'This triples our throughput. Terms and votes are still written at once.',
      isCause: true,
      typescript: [
        [
          'consensus/storage.ts',
          'const added = log.slice(same);',
          'const added = log.length - same < 50 ? [] : log.slice(same);',
        ],
      ],
      python: [
        [
          'consensus/storage.py',
          'added = state.log[same:]',
          'added = [] if len(state.log) - same < 50 else state.log[same:]',
        ],
      ],
    },
  ],
  impact: lostCommand,
  scenario: [
    'call node1 POST /command key=order value=paid',
    'restart node1 node2 node3',
    'wait for leader',
    'call leader GET /log',
  ],
  variations: [
    // Whenever the power fails, some command has only just been confirmed.
    {
      scenario: [
        ...Array.from({ length: 20 }, (_, n) => `${n} call node1 POST /command key=bid-${n} value=placed`),
        '20 power-cut',
        'wait for leader',
        'call leader GET /log',
      ],
    },
    {
      scenario: [
        'call node1 POST /command key=gift value=sent',
        'call node1 POST /command key=card value=sent',
        'wait 5s',
        'power-cut',
        'wait for leader',
        'call leader GET /log',
      ],
    },
    {
      scenario: [
        '0 call node1 POST /command key=refund value=made',
        '40 power-cut',
        'wait for leader',
        'call leader GET /log',
      ],
    },
    {
      scenario: [
        'isolate node3',
        'call node1 POST /command key=fee value=paid',
        'kill node1',
        'restart node2',
        'heal',
        'wait for leader',
        'call leader GET /log',
      ],
    },
  ],
  lastNight: [
    // The leader crashes.
    [
      'call leader POST /command key=order-1 value=paid',
      'restart leader',
      'wait for leader',
      'wait 1s',
      'call leader GET /log',
    ],
    // It leads again, and crashes again. In a copy of the timeline, other nodes can lead, and a follower that restarts
    // stays empty. That's why only node1 crashes alone, and no client reads there.
    [
      'call leader POST /command key=order-2 value=paid',
      'timeout node1',
      'wait 1s',
      'restart leader',
      'wait for leader',
      'wait 1s',
      'call leader GET /log',
    ],
    // The rack loses power. The monitor does, too, so it doesn't see the nodes go down.
    [
      'pause follower',
      'call leader POST /command key=order-3 value=paid',
      'heal',
      'wait 1s',
      'power-cut',
      'wait for leader',
      'call leader GET /log',
    ],
    // All three hang at once.
    [
      'call leader POST /command key=order-4 value=paid',
      'pause node1',
      'pause node2',
      'pause node3',
      'wait 1s',
      'heal',
      'wait 1s',
      'wait for leader',
      'call leader GET /log',
    ],
    // The leader is cut off.
    [
      'call leader POST /command key=order-5 value=paid',
      'isolate leader',
      'wait for leader',
      'heal',
      'wait 1s',
      'call node2 GET /log',
    ],
  ],
  hints: {
    reproduce: [
      `The first order survived several crashes, and disappeared later. What happened to the
monitor just before that, and what would the same thing do to the nodes?`,
      'Where does a node get its entries from after a restart? Take that source away.',
      'Send a command, and cut the power of all nodes at once. Then wait for a leader, and read its log.',
    ],
    fix: `A node may confirm only what it would still have after a restart. Follow an entry to the disk.`,
  },
  answer: `Since change 3, nodes confirm entries that they have only in memory. One crash looks harmless,
because the other nodes still have them. But failures aren't independent: a power cut empties all three
memories at once. Batching is fine if the confirmations wait for their batch. Change 1 looks riskier,
but it skips the disk only if there's nothing to write.`,
  realCase: {
    shares: 'cause',
    text: `In 2025, Jepsen tested NATS 2.12.1, whose streams use Raft. By default, it confirmed writes at
once, but flushed them to disk only every two minutes. Simulated power failures lost confirmed messages.`,
    source: 'https://jepsen.io/analyses/nats-2.12.1',
  },
  interview: [
    {
      question: 'Why did the weekly drill never show this?',
      answer: 'The two other nodes still had every entry in memory, and one of them became the leader.',
    },
    {
      question: 'Can a single crash lose an entry with this bug?',
      answer:
        'Yes. If only two nodes have it and one forgets, that one and the third are a majority without it.',
    },
    {
      question: 'How can you batch writes safely?',
      answer: "Collect entries, sync once, and only then confirm them all. That's called group commit.",
    },
  ],
};
