import type { Incident } from '../../src/verify/authoring.ts';
import { lostWrite } from '../shared/impacts.ts';

export const incident: Incident = {
  title: 'My confirmed order is gone',
  ticket: `Your checkout said "Thank you for your order," and now you tell me that there is no order 16. I have
a screenshot!

The shop says thank you only after a \`PUT\` has returned 200. No disk has failed.`,
  goal: "a read doesn't find a write that was confirmed",
  examples: { Order: 'call node1 PUT /order value=paid', Read: 'call node2 GET /order' },
  // On live nodes, the write has to come before the next election, and that election well before the longest timeout.
  settings: { HEARTBEAT_MS: '100', ELECTION_MIN_MS: '700', ELECTION_MAX_MS: '1800' },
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
      reason:
        "We looked into last month's 504s, and whenever the followers were healthy, the write had gone through.",
      isCause: true,
      typescript: [
        [
          'store/replicated/leadership.ts',
          '    this.#onMajority.abandon();',
          `    if (this.#hearsMajority()) this.#onMajority.raiseTo(this.#ownIndex);
    this.#onMajority.abandon();`,
        ],
      ],
      python: [
        [
          'store/replicated/leadership.py',
          '        self._on_majority.abandon()',
          `        if self._hears_majority():
            self._on_majority.raise_to(self._own_index)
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
    'cut node1 node2',
    'cut node1 node3',
    'call node1 PUT /order value=paid',
    'wait for leader',
    'call leader GET /order',
  ],
  variations: [
    // Responses are still arriving when the leader is replaced.
    {
      scenario: [
        'delay 200ms node1',
        'wait 1s',
        'call node1 PUT /parcel value=paid &',
        'timeout node2',
        'wait 2s',
        'heal',
        'wait 1s',
        'call node2 GET /parcel',
      ],
    },
    // Both followers respond to a heartbeat just before that.
    {
      scenario: [
        '0 call node1 GET /room',
        '5 cut node1 node2',
        '5 cut node1 node3',
        '5 call node1 PUT /room value=booked',
        '10 timeout node2',
        'wait 1s',
        'heal',
        'wait 1s',
        'call leader GET /room',
      ],
    },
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
        'wait 500ms',
        'isolate leader',
        ...Array.from({ length: 8 }, (_, n) => `0 call leader PUT /seat-${n} value=sold`),
        'timeout follower',
        'heal',
        'wait 1s',
        'call leader GET /seat-7',
      ],
    },
  ],
  lastNight: [
    // A follower is cut off.
    ['isolate node3', 'call leader PUT /order-14 value=paid', 'heal', 'wait 1s', 'call leader GET /order-14'],
    // The network is slow.
    ['delay 200ms', 'call leader PUT /order-15 value=paid', 'heal', 'wait 1s', 'call leader GET /order-15'],
    // The leader can't send, but it hears of the next election.
    [
      'restart follower',
      'wait 1s',
      'cut node1 node2',
      'cut node1 node3',
      'call node1 PUT /order-16 value=paid',
      'wait 1500ms',
      'wait for leader',
      'heal',
      'wait 1s',
      'call leader GET /order-16',
    ],
    // It's cut off in both directions, so it steps down by itself.
    [
      'isolate leader',
      'call leader PUT /order-17 value=paid',
      'wait 500ms',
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
  mayFail: ['/order-16', '/order-17'],
  hints: {
    reproduce: [
      `For orders 16 and 17, the leader got no replies, and became a follower. In which term, each time?`,
      `During order 16, the leader found out about a later term. So some messages still got through. In
which direction?`,
      `Cut the links from node1 to both others, but not back, and write to node1 right away. Then wait for
a new leader, and read there.`,
    ],
    fix: `A client gets its 200 once its entry counts as being on a majority. Where can that count go up?`,
  },
  answer: `A leader steps down when it hears of a later term. Since change 2, if a majority has responded
lately, it then tells its waiting clients that everything on its own disk has reached a majority. But
"lately" was before those writes. The next leader never saw them, so they are replaced.
Those 504s were true: they mean "maybe", and the client has to find out.`,
  realCase: {
    shares: 'cause',
    text: `In 2013, Jepsen found that MongoDB 2.4.3 lost confirmed writes even if clients asked for a
majority. When the server ran into a network error, it reported success. That was fixed a few releases
later.`,
    source: 'https://aphyr.com/posts/284-jepsen-mongodb',
  },
  interview: [
    {
      question: "Why isn't it enough to kill the leader, or to isolate it for good?",
      answer: 'A dead leader confirms nothing. An isolated one notices the silence, and responds with 504.',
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
