import type { ImpactDetector, Incident } from '../../src/verify/authoring.ts';
import { lostWrite } from '../shared/impacts.ts';

/** The last read fails, or takes longer than this many ms. */
function slowerThan(ms: number): ImpactDetector {
  return ({ calls }) => {
    const read = calls.findLast(({ method }) => method === 'GET');
    if (!read) return undefined;
    const { node, path, sentAt, response } = read;
    if (response?.status !== 200) return `${node} couldn't serve ${path}`;
    return response.at - sentAt > ms
      ? `${node} took ${Math.round(response.at - sentAt)} ms to serve ${path}`
      : undefined;
  };
}

export const incident: Incident = {
  title: "I saved it, and it's not there",
  ticket: `I changed my address to Boston, and the next page showed the old one. Where will my package go?

The shop reads three keys: \`profile\`, \`catalog\`, and \`stock\`. A scenario's client is one
customer, and sends back what a browser would.`,
  goal: "a customer doesn't see the profile that they've just saved",
  examples: { Save: 'call node1 PUT /profile value=Boston', Read: 'call node3 GET /profile' },
  before: {
    typescript: [
      [
        'store/replicated/levels.ts',
        '/** Reads `?consistency=`.',
        `/** The level for each of the shop's keys, unless a request names one. */
const LEVEL_OF_KEY = new Map<string, Level>([
  ['catalog', 'strong'],
  ['profile', 'strong'],
  ['stock', 'strong'],
]);

/** Reads \`?consistency=\`.`,
      ],
      [
        'store/replicated/levels.ts',
        'parseLevel(query: URLSearchParams)',
        'parseLevel(key: string, query: URLSearchParams)',
      ],
      ['store/replicated/levels.ts', "?? 'strong'", "?? LEVEL_OF_KEY.get(key) ?? 'strong'"],
      ['store/replicated/read-key.ts', 'parseLevel(request', 'parseLevel(key, request'],
    ],
    python: [
      [
        'store/replicated/levels.py',
        '\ndef parse_level(query',
        `# The level for each of the shop's keys, unless a request names one.
LEVEL_OF_KEY: dict[str, Level] = {
    "catalog": "strong",
    "profile": "strong",
    "stock": "strong",
}


def parse_level(key: str, query`,
      ],
      [
        'store/replicated/levels.py',
        '"consistency", "strong")',
        '"consistency", LEVEL_OF_KEY.get(key, "strong"))',
      ],
      ['store/replicated/read_key.py', 'parse_level(request', 'parse_level(key, request'],
    ],
  },
  changes: [
    {
      title: 'Serve the catalog locally',
      reason: "It's nine tenths of our reads, and the leader can't keep up.",
      typescript: [['store/replicated/levels.ts', "['catalog', 'strong']", "['catalog', 'eventual']"]],
      python: [['store/replicated/levels.py', '"catalog": "strong"', '"catalog": "eventual"']],
    },
    {
      title: 'Make logging in more reliable',
      reason: "Last month, a third of our customers couldn't even log in for an hour.",
      isCause: true,
      typescript: [['store/replicated/levels.ts', "['profile', 'strong']", "['profile', 'eventual']"]],
      python: [['store/replicated/levels.py', '"profile": "strong"', '"profile": "eventual"']],
    },
    {
      title: 'Take stock reads off the leader',
      reason: 'Any node can ask a majority.',
      typescript: [['store/replicated/levels.ts', "['stock', 'strong']", "['stock', 'quorum']"]],
      python: [['store/replicated/levels.py', '"stock": "strong"', '"stock": "quorum"']],
    },
  ],
  choice: {
    ours: {
      typescript: [['store/replicated/levels.ts', "['profile', 'eventual']", "['profile', 'session']"]],
      python: [['store/replicated/levels.py', '"profile": "eventual"', '"profile": "session"']],
    },
    needs: [
      {
        id: 'profile-stays-up',
        property: "A node that's cut off still serves a profile if it has that customer's last write",
        scenario: [
          'call node1 PUT /profile value=Boston',
          'wait 1s',
          'isolate node3',
          'call node3 GET /profile',
        ],
        impact: slowerThan(1000),
      },
      {
        id: 'catalog-is-fast',
        property: "The catalog loads within 150 ms, even at a node that's behind",
        scenario: [
          'call node1 PUT /catalog value=lamps',
          'wait 1s',
          'delay 200ms node3',
          'call node1 PUT /profile value=Boston',
          'call node3 GET /catalog',
        ],
        impact: slowerThan(150),
      },
      {
        id: 'stock-is-current',
        property: 'No customer ever sees an old stock count, even if another customer changed it',
        scenario: [
          'call node1 PUT /stock value:=1',
          'wait 1s',
          'isolate node3',
          'call node1 PUT /stock value:=0',
          'call node3 GET /stock X-Session-Token:0',
        ],
        impact: lostWrite,
      },
    ],
  },
  impact: lostWrite,
  scenario: ['isolate node3', 'call node1 PUT /profile value=Boston', 'call node3 GET /profile'],
  variations: [
    {
      scenario: [
        'call node1 PUT /profile value=Reno',
        'delay 200ms node2',
        'call node1 PUT /profile value=Tampa',
        'call node2 GET /profile',
      ],
    },
    {
      scenario: [
        'isolate node2',
        'call node3 PUT /profile value=Omaha',
        'wait 5s',
        'call node2 GET /profile',
      ],
    },
  ],
  lastNight: [
    // The read is at a node that is up to date.
    [
      'delay 220ms node3',
      'call node1 PUT /profile value=Austin',
      'call node2 GET /profile',
      'heal',
      'wait 1s',
    ],
    // It is for another key.
    ['delay 220ms node3', 'call node1 PUT /stock value:=3', 'call node3 GET /stock', 'heal', 'wait 1s'],
    // It is for the profile, at a node that is behind.
    [
      'restart node2',
      'wait 1s',
      'delay 220ms node3',
      'call node1 PUT /profile value=Boston',
      'call node3 GET /profile',
      'heal',
      'wait 1s',
    ],
    // It comes a little later.
    [
      'delay 220ms node3',
      'call node1 PUT /profile value=Chicago',
      'wait 1s',
      'call node3 GET /profile',
      'heal',
      'wait 1s',
    ],
    // The node is cut off, but has missed nothing.
    ['isolate node3', 'call node3 GET /profile', 'heal', 'wait 1s'],
  ],
  hints: {
    reproduce: [
      `Last night, Austin showed up at once, and Boston didn't. Which node served the old address, and
what was special about that node?`,
      'A write is confirmed once a majority has it. Keep one node out of that majority, and read there.',
      `Isolate node3, save at node1, and read at node3.`,
    ],
    fix: `Look for the weakest level that knows what this customer has written.`,
  },
  answer: `Change 2 let any node serve a profile from its own copy, however old. Going back to \`strong\`
would bring the outage back, because that level needs a majority. \`session\` meets both needs: a node
responds alone if it has caught up with this customer's token, and only otherwise turns to the leader.
The catalog can stay \`eventual\`, and the stock needs \`quorum\` or \`strong\`.`,
  realCase: {
    shares: 'symptom',
    text: `In 2018, Jepsen found that sessions in MongoDB 3.6.4 didn't keep their promises about order at
the default consistency levels. There, a session could read or write data that was later rolled back,
so it also needed a majority for both. Our nodes serve only what's committed.`,
    source: 'https://jepsen.io/blog/2018-10-23-mongodb-3.6.4',
  },
  interview: [
    {
      question: 'Why not make every read strong?',
      answer: `Each would need the leader and a majority, so it would be slower, and fail on a node that's
cut off.`,
    },
    {
      question: "Why isn't a session read enough for the stock?",
      answer: "A token covers only what that customer has seen or written, not another customer's purchase.",
    },
    {
      question: 'A customer saves on their phone, and reads on their laptop. What can happen?',
      answer: 'They can see the old profile, because the laptop has another token.',
    },
  ],
};
