import type { ImpactDetector, Incident } from '../../src/verify/authoring.ts';

const noLeader: ImpactDetector = ({ calls }) => {
  const asked = calls.find(
    ({ response, isDuringOutage }) => response?.body?.leader === null && !isDuringOutage,
  );
  return asked && `${asked.node} has no leader to run the job`;
};

const stillDeadLeader: ImpactDetector = ({ calls }) => {
  const asked = calls.find(({ response }) => !['node2', 'node3'].includes(response?.body.leader));
  return asked && `${asked.node} has no new leader yet`;
};

export const incident: Incident = {
  title: 'A nightly job never ran',
  ticket: `One of last night's batches of invoices never went out. Your dashboard says that all three nodes
were up at the time, so what were they doing?

For each batch, the scheduler asks a node for \`GET /status\`, and gives the job to the leader that it
names.`,
  goal: 'a node names no leader, although all three can reach each other',
  examples: { Ask: 'call node2 GET /status' },
  settings: { HEARTBEAT_MS: '100', ELECTION_MIN_MS: '4000', ELECTION_MAX_MS: '6000', RPC_TIMEOUT_MS: '1000' },
  changes: [
    {
      title: 'Send heartbeats more often',
      reason: "They're tiny, and the network has room.",
      settings: { HEARTBEAT_MS: '50' },
    },
    {
      title: 'Fail over faster',
      reason: 'After the last crash, we had no leader for five seconds.',
      isCause: true,
      settings: { ELECTION_MIN_MS: '150', ELECTION_MAX_MS: '250' },
    },
    {
      title: 'Give up on a request sooner',
      reason: 'Requests to a dead node were piling up.',
      settings: { RPC_TIMEOUT_MS: '800' },
    },
  ],
  choice: {
    ours: { settings: { ELECTION_MIN_MS: '900', ELECTION_MAX_MS: '1400' } },
    needs: [
      {
        id: 'fails-over-in-time',
        property: "If the leader dies, there's another within 3 s",
        scenario: ['kill node1', 'wait 3s', 'call node2 GET /status'],
        impact: stillDeadLeader,
      },
      {
        id: 'survives-a-slow-network',
        property: "There's a leader even if every message takes 300 ms",
        scenario: [
          'delay 300ms',
          'wait 1s',
          'call node2 GET /status',
          'wait 1s',
          'call node3 GET /status',
          'wait 2s',
          'call node1 GET /status',
        ],
        impact: noLeader,
      },
    ],
  },
  impact: noLeader,
  impactIsDelay: true,
  scenario: ['delay 250ms', 'wait 3s', 'call node2 GET /status'],
  variations: [
    { scenario: ['delay 300ms', 'restart node1', 'wait 15s', 'call node3 GET /status'] },
    {
      scenario: [
        'delay 200ms',
        'pause node1',
        'wait 4s',
        'resume node1',
        'wait 10s',
        'call node2 GET /status',
      ],
    },
  ],
  lastNight: [
    // The leader crashes.
    ['restart leader', 'wait 1s', 'call node2 GET /status'],
    // All messages are a little slow.
    ['delay 55ms', 'wait 1s', 'call node2 GET /status', 'heal', 'wait 500ms'],
    // All messages are very slow.
    ['restart follower', 'wait 500ms', 'delay 250ms', 'wait 2s', 'call node2 GET /status', 'heal', 'wait 1s'],
    // They are very slow only for a moment.
    ['delay 250ms', 'wait 200ms', 'heal', 'wait 1s', 'call node2 GET /status'],
    // The leader hangs.
    ['pause leader', 'wait 1s', 'heal', 'wait 500ms', 'call node2 GET /status'],
  ],
  hints: {
    reproduce: [
      `Look at the terms before the response that names no leader. Many elections began, so why did
none of them end?`,
      `A candidate needs a round trip to collect its votes. What does it do if its timer fires before
they're back?`,
      `Delay all messages by 250 ms, wait a few seconds, and ask.`,
    ],
    fix: `The shortest timeout has to be well above a round trip, and the longest well below the outage
that you can afford. They also have to be far enough apart to break a tie.`,
  },
  answer: `Change 2 made the election timeout shorter than a round trip on a busy network. Every
candidate gave up before its votes came back, so Raft stayed safe but did nothing. The old timeouts are
too slow for a failover, so you have to choose. We took 900 to 1400 ms: that's above the worst round
trip, and leaves time for a second election after a split vote.`,
  realCase: {
    shares: 'cause',
    text: `In 2014, a user spread an etcd cluster over California and Virginia. With the default timing,
heartbeats kept timing out, although all nodes could reach each other. That cluster did have a leader,
and longer timeouts made it reliable.`,
    source: 'https://github.com/etcd-io/etcd/issues/846',
  },
  interview: [
    {
      question: 'Could such short timeouts ever give you two leaders in one term?',
      answer: `No. Each node votes once in a term, whatever the timing. Timeouts affect only whether there's
a leader.`,
    },
    {
      question: 'Why not wait a minute, to be safe?',
      answer: 'A slow leader looks like a dead one, so every real crash would cost a minute.',
    },
    {
      question: 'Why is there a range, rather than one timeout?',
      answer: 'With equal timeouts, nodes become candidates together, and keep splitting the vote.',
    },
  ],
};
