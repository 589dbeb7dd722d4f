import type { Incident } from '../../src/verify/authoring.ts';
import { lostWrite } from '../shared/impacts.ts';

export const incident: Incident = {
  title: 'My confirmed order is gone',
  ticket: `Your checkout said "Thank you for your order," and now you tell me that there is no order 16. I have
a screenshot!

The shop says thank you only after a \`PUT\` has returned 200. No disk has failed.`,
  goal: "a read doesn't find a write that was confirmed",
  examples: { Order: 'call node1 PUT /order value=paid', Read: 'call node2 GET /order' },
  settings: { HEARTBEAT_MS: '100' },
  changes: [
    {
      title: 'Store before sending',
      reason: "It's easier to debug if the leader's disk is never behind its followers'.",
      typescript: [
        [
          'store/replicated/write.ts',
          `  leadership.sendToFollowers();
  await leadership.store(entry);`,
          `  await leadership.store(entry);
  leadership.sendToFollowers();`,
        ],
      ],
      python: [
        [
          'store/replicated/write.py',
          `    leadership.send_to_followers()
    await leadership.store(entry)`,
          `    await leadership.store(entry)
    leadership.send_to_followers()`,
        ],
      ],
    },
    {
      title: 'Fewer false errors',
      reason: "We looked into last month's 504s, and nearly all of those writes had gone through.",
      isCause: true,
      typescript: [
        [
          'store/replicated/leadership.ts',
          '    this.#onMajority.abandon();',
          `    this.#onMajority.raiseTo(this.#ownIndex);
    this.#onMajority.abandon();`,
        ],
      ],
      python: [
        [
          'store/replicated/leadership.py',
          '        self._on_majority.abandon()',
          `        self._on_majority.raise_to(self._own_index)
        self._on_majority.abandon()`,
        ],
      ],
    },
    {
      title: 'Send fewer heartbeats',
      reason: "They're most of our traffic at night.",
      settings: { HEARTBEAT_MS: '150' },
    },
  ],
  impact: lostWrite,
  scenario: [
    'isolate node1',
    'call node1 PUT /order value=paid',
    'wait for leader',
    'heal',
    'call leader GET /order',
  ],
  variations: [
    {
      scenario: [
        'isolate node1',
        'call node1 PUT /ticket value=booked &',
        'timeout node3',
        'heal',
        'wait 1s',
        'call leader GET /ticket',
      ],
    },
    {
      scenario: [
        'restart node1',
        'wait for leader',
        'isolate leader',
        ...Array.from({ length: 8 }, (_, n) => `0 call leader PUT /seat-${n} value=sold`),
        'wait 2s',
        'wait for leader',
        'heal',
        'wait 1s',
        'call leader GET /seat-7',
      ],
    },
  ],
  lastNight: [
    // A follower is cut off.
    ['isolate node3', 'call leader PUT /order-14 value=paid', 'heal', 'wait 1s', 'call leader GET /order-14'],
    // The leader is cut off, but only for a moment.
    [
      'isolate leader',
      'call leader PUT /order-15 value=paid &',
      'heal',
      'wait 1s',
      'call leader GET /order-15',
    ],
    // The leader is cut off until it steps down.
    [
      'restart follower',
      'wait 1s',
      'isolate leader',
      'call leader PUT /order-16 value=paid',
      'wait for leader',
      'heal',
      'wait 1s',
      'call leader GET /order-16',
    ],
    // It crashes before it can step down.
    [
      'isolate leader',
      'call leader PUT /order-17 value=paid &',
      'restart leader',
      'wait for leader',
      'heal',
      'wait 1s',
      'call leader GET /order-17',
    ],
    // It already has the order on a majority.
    [
      'call leader PUT /order-18 value=paid',
      'isolate leader',
      'wait for leader',
      'heal',
      'wait 1s',
      'call leader GET /order-18',
    ],
  ],
  hints: {
    reproduce: [
      `Orders 15 and 16 both had to wait. What happened to the leader at the moment of each response?`,
      `A write can vanish only if the next leader doesn't have it. A dead leader can't respond,
though, so which other fault keeps a write on one node?`,
      'Isolate the leader, and write to it right away. Then wait for a new leader, and read there.',
    ],
    fix: `A client gets its 200 once its entry counts as being on a majority. Where can that count go up?`,
  },
  answer: `A leader that hears no majority steps down. Since change 2, it then tells its waiting clients
that everything on its own disk has reached a majority. The next leader never saw those entries, so they
are replaced. Those 504s were true: they mean "maybe", and the client has to find out.`,
  realCase: {
    shares: 'cause',
    text: `In 2013, Jepsen found that MongoDB 2.4.3 lost confirmed writes even if clients asked for a
majority. When the server ran into a network error, it reported success. That was fixed a few releases
later.`,
    source: 'https://aphyr.com/posts/284-jepsen-mongodb',
  },
  interview: [
    {
      question: "Why doesn't killing the leader reproduce this?",
      answer:
        'A dead leader confirms nothing. It has to be cut off from its followers, but not from the client.',
    },
    {
      question: 'With your fix, the client gets a 504. Is the order stored?',
      answer: "Maybe. If a follower got it and becomes the leader, it is. Otherwise, it's replaced.",
    },
    {
      question: 'Why is a write safe once the leader has it on a majority?',
      answer: `Any new leader needs votes from a majority, and at least one of those nodes refuses a
candidate without it.`,
    },
  ],
};
