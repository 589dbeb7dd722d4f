import type { ImpactDetector, Incident } from '../../src/verify/authoring.ts';
import { lostWrite } from '../shared/impacts.ts';

const wrongConfirmation: ImpactDetector = (seen) => {
  for (const { method, path, body, response } of seen.calls) {
    if (method !== 'PUT' || response?.status !== 200) continue;
    const [sent, confirmed] = [body.value, response.body.value].map((value) => JSON.stringify(value));
    if (sent !== confirmed)
      return `a client wrote ${sent} to ${path}, and got a confirmation for ${confirmed ?? 'a deletion'}`;
  }
  return lostWrite(seen);
};

export const incident: Incident = {
  title: "I got someone else's confirmation",
  ticket: `This is Bob. I booked a flight to Oslo. After a long wait, your site confirmed a flight to Lima, and now I
have no booking at all. Whose trip is that?

Every recent change was reviewed, and passed all checks on its own branch. You'll need several clients
at once: a call that ends in \`&\` doesn't wait for its response.`,
  goal: "a client's write is confirmed with another client's value",
  examples: {
    'Ann books': 'call node1 PUT /kv/ann value=Rome &',
    'Bob books': 'call node1 PUT /kv/bob value=Oslo &',
    'Cy books': 'call node2 PUT /kv/cy value=Lima',
  },
  settings: { REQUEST_TIMEOUT_MS: '8000', MAX_ENTRIES_PER_APPEND: '64' },
  before: {
    typescript: [
      [
        'consensus/shell.ts',
        `      for (const { arrival, effects } of steps) this.#carryOut(arrival, effects);
      if (this.node.state !== 'leader') this.#clients.abandon();
`,
        `      if (this.node.state !== 'leader') this.#clients.abandon();
      for (const { arrival, effects } of steps) this.#carryOut(arrival, effects);
`,
      ],
    ],
    python: [
      [
        'consensus/shell.py',
        `            for arrival, effects in steps:
                self._carry_out(arrival, effects)
            if self.node.state != "leader":
                self._clients.abandon()
`,
        `            if self.node.state != "leader":
                self._clients.abandon()
            for arrival, effects in steps:
                self._carry_out(arrival, effects)
`,
      ],
    ],
  },
  changes: [
    {
      title: 'Remove a redundant check',
      reason: 'Coverage shows that this branch never runs.',
      isCause: true,
      typescript: [
        [
          'consensus/waiting-clients.ts',
          `    if (waiter?.term === result.term) waiter.resolve(result);
    else waiter?.reject(mayBeLost());`,
          '    waiter?.resolve(result);',
        ],
      ],
      python: [
        [
          'consensus/waiting_clients.py',
          `        if waiter.term == result.term:
            waiter.future.set_result(result)
        else:
            waiter.future.set_exception(_may_be_lost())`,
          '        waiter.future.set_result(result)',
        ],
      ],
    },
    {
      title: 'Wait longer for a commit',
      reason: 'Our slowest disk needs a few seconds now and then.',
      settings: { REQUEST_TIMEOUT_MS: '10000' },
    },
    {
      title: 'Give up on clients less often',
      reason: 'Most of the entries for which we return a 504 are committed a moment later.',
      isCause: true,
      typescript: [
        ['consensus/shell.ts', "      if (this.node.state !== 'leader') this.#clients.abandon();\n", ''],
      ],
      python: [
        [
          'consensus/shell.py',
          `            if self.node.state != "leader":
                self._clients.abandon()
`,
          '',
        ],
      ],
    },
    {
      title: 'Send fewer entries at once',
      reason: 'Large messages delayed the heartbeats.',
      settings: { MAX_ENTRIES_PER_APPEND: '32' },
    },
  ],
  impact: wrongConfirmation,
  scenario: [
    'isolate node1',
    'call node1 PUT /kv/ann value=Rome &',
    'call node1 PUT /kv/bob value=Oslo &',
    'wait for leader',
    'call leader PUT /kv/cy value=Lima',
    'heal',
  ],
  variations: [
    {
      scenario: [
        'isolate node1',
        '0 call node1 PUT /kv/a value=Cairo',
        '0 call node1 PUT /kv/b value=Delhi',
        'timeout node3',
        'call node3 PUT /kv/c value=Quito',
        'heal',
      ],
    },
    {
      scenario: [
        'isolate node1',
        'call node1 PUT /kv/seat-1 value=Ann &',
        'call node1 PUT /kv/seat-2 value=Bob &',
        'call node1 PUT /kv/seat-3 value=Cy &',
        'wait for leader',
        'restart leader',
        'wait for leader',
        'call leader PUT /kv/seat-3 value=Di',
        'heal',
      ],
    },
  ],
  lastNight: [
    // Only one client waits at the old leader.
    [
      'isolate leader',
      'call leader PUT /kv/di value=Kyiv &',
      'wait for leader',
      'call leader PUT /kv/ed value=Pisa',
      'heal',
      'wait 1s',
    ],
    // Two wait, but the leader is back in time.
    [
      'isolate leader',
      'call leader PUT /kv/flo value=Cork &',
      'call leader PUT /kv/gus value=Nice &',
      'heal',
      'wait 1s',
      'wait for leader',
    ],
    // Two wait, and the new leader takes a booking.
    [
      'restart follower',
      'wait 1s',
      'isolate leader',
      'call leader PUT /kv/ann value=Rome &',
      'call leader PUT /kv/bob value=Oslo &',
      'wait for leader',
      'call leader PUT /kv/cy value=Lima',
      'heal',
      'wait 1s',
      'call leader GET /kv/bob',
    ],
    // The old leader crashes.
    [
      'isolate leader',
      'call leader PUT /kv/hal value=Bern &',
      'call leader PUT /kv/ida value=Riga &',
      'restart leader',
      'wait for leader',
      'call leader PUT /kv/jo value=Doha',
      'heal',
      'wait 1s',
    ],
    // The new leader takes no booking.
    [
      'isolate leader',
      'call leader PUT /kv/kai value=Baku &',
      'call leader PUT /kv/lu value=Faro &',
      'wait for leader',
      'heal',
      'wait 10s',
    ],
  ],
  mayFail: ['di', 'ann', 'bob', 'hal', 'ida', 'kai', 'lu'].map((name) => `/kv/${name}`),
  hints: {
    reproduce: [
      `The confirmations for Bob and Cy have the same \`version\`, which is an index in the log. How can
two writes get the same index?`,
      `A client waits for its index to be committed. It has to keep waiting while another leader
fills that index, and until the old leader hears about it.`,
      `Isolate node1, and send it two writes with \`&\`, because a new leader uses the first index for
an empty entry. Wait for that leader, write to it, and heal.`,
    ],
    fix: `A client waits for an index. What else does it take to be sure that the entry there is its own?`,
  },
  answer: `It takes changes 1 and 3 together. Two guards kept a client from getting another entry's
outcome: a deposed leader sent its clients away, and it compared the terms. Each author removed one
guard, and was right that the other was enough. Restoring either fixes the incident. We'd keep the
comparison in any case, because only an index and a term together identify an entry.`,
  realCase: {
    shares: 'symptom',
    text: `In 2020, Jepsen tested a development build of Redis-Raft with partitions and crashes. When
followers passed requests on to the leader, clients got replies that seemed to be meant for other
clients.`,
    source: 'https://github.com/RedisLabs/redisraft/issues/26',
  },
  interview: [
    {
      question: 'Did Raft lose a committed entry here?',
      answer: 'No. The booking was never committed. The logs were right, and the response was wrong.',
    },
    {
      question: 'Why does your scenario need two writes at the old leader?',
      answer: `The new leader puts an empty entry at the first of those indexes, and that has no outcome to
hand out.`,
    },
    {
      question: 'Both changes passed all checks. What would have caught this?',
      answer: 'Running the checks on the merged code, including a scenario like this one.',
    },
  ],
};
