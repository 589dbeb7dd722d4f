/** Elections as real implementations hold them. `book/src/promises/consensus.md#other-designs` allows them all. */
import type { Variant } from '../alteration.ts';

const CORE = 'consensus/core.ts';
const STEP = '/**\n * All of Raft:';
const IMPORTS = "import type { RaftNode } from './state.ts';\n";
const TIMEOUT = '      else onElectionTimeout(node, effects);\n';
const REQUEST = "    case 'request':\n";
const RESPONSE = "    case 'response':\n";

const STAYS = `      if (input.message.type === 'RequestVote' && node.leader !== null) {
        const data = { voteGranted: false };
        effects.reply = { type: 'RequestVoteResponse', term: node.currentTerm, from: node.id, to: input.message.from, data };
        break;
      }
`;

export const staysWithItsLeader: Variant = {
  id: 'stays-with-its-leader',
  style: 'refuses every candidate while it knows a leader, without entering its term',
  file: CORE,
  replace: [[REQUEST, REQUEST + STAYS]],
};

/** The parts of Pre-Vote that don't depend on how it looks on the wire. */
const preVoting = (type: string, flag: string): Variant['replace'] => [
  [
    IMPORTS,
    `${IMPORTS}import { lastIndex, lastTerm } from './log.ts';\nimport { hasMajority } from './quorum.ts';\n`,
  ],
  [TIMEOUT, '      else askForPreVotes(node, effects);\n'],
  [
    STEP,
    `let preVotes = new Set<string>();

function askForPreVotes(node: RaftNode, effects: Effects): void {
  node.leader = null;
  preVotes = new Set([node.id]);
  effects.resetElectionTimer = true;
  const data = { lastLogIndex: lastIndex(node.log), lastLogTerm: lastTerm(node.log), ${flag} };
  for (const to of node.peers) effects.send.push({ type: '${type}', term: node.currentTerm + 1, from: node.id, to, data });
}

function wouldVote(node: RaftNode, { term, data }: any): boolean {
  const ahead = data.lastLogTerm - lastTerm(node.log) || data.lastLogIndex - lastIndex(node.log);
  return node.leader === null && term > node.currentTerm && ahead >= 0;
}

function countPreVote(node: RaftNode, { from, data }: any, askedFor: number, effects: Effects): void {
  if (!data.voteGranted || node.leader !== null || askedFor !== node.currentTerm + 1) return;
  if (hasMajority(preVotes.add(from).size, node.clusterSize)) onElectionTimeout(node, effects);
}

${STEP}`,
  ],
];

/** The book's exercise. */
export const preVote: Variant = {
  id: 'pre-vote',
  style: 'asks for pre-votes with a message of its own, and responds to that in its own term',
  file: CORE,
  replace: [
    ...preVoting('PreVote', ''),
    [
      REQUEST,
      `${REQUEST}      if (input.message.type === 'PreVote') {
        const data = { voteGranted: wouldVote(node, input.message) };
        effects.reply = { type: 'PreVoteResponse', term: node.currentTerm, from: node.id, to: input.message.from, data };
        break;
      }
`,
    ],
    [
      "  if (message.type === 'RequestVoteResponse')",
      "  if (message.type === 'PreVoteResponse') countPreVote(node, message, sent.term, effects);\n  if (message.type === 'RequestVoteResponse')",
    ],
  ],
  elsewhere: {
    'consensus/messages.ts': [
      ["    case 'RequestVote':\n", "    case 'PreVote':\n    case 'RequestVote':\n"],
      ["    case 'RequestVoteResponse':\n", "    case 'PreVoteResponse':\n    case 'RequestVoteResponse':\n"],
    ],
  },
};

export const preVoteAsAFlag: Variant = {
  id: 'pre-vote-as-a-flag',
  style:
    'marks a RequestVote as a pre-vote, grants that in the term that it asks about, and stays with its leader',
  file: CORE,
  replace: [
    ...preVoting('RequestVote', 'preVote: true'),
    [
      REQUEST,
      `${REQUEST}      if (input.message.data.preVote) {
        const voteGranted = wouldVote(node, input.message);
        const term = voteGranted ? input.message.term : node.currentTerm;
        effects.reply = { type: 'RequestVoteResponse', term, from: node.id, to: input.message.from, data: { voteGranted } };
        break;
      }
${STAYS}`,
    ],
    [
      RESPONSE,
      `${RESPONSE}      if (input.sent.data.preVote && input.message.data.voteGranted) {
        countPreVote(node, input.message, input.message.term, effects);
        break;
      }
`,
    ],
  ],
  elsewhere: {
    'consensus/messages.ts': [
      ['data: parseRequestVote(data) }', 'data: { ...parseRequestVote(data), preVote: data.preVote } }'],
    ],
  },
};

export const preVoteInPython: Variant = {
  id: 'pre-vote',
  style: 'asks for pre-votes in its own term, with a message of its own, and stays with its leader',
  file: 'consensus/core.py',
  replace: [
    [
      'from consensus.state import RaftNode, create_state\n',
      `from consensus.state import RaftNode, create_state
from consensus.log import last_index, last_term
from consensus.messages import PreVote, PreVoteResponse
from consensus.quorum import has_majority

pre_votes: set[str] = set()
`,
    ],
    [
      '                on_election_timeout(node, effects)\n',
      `                node.leader = None
                pre_votes.clear()
                effects.reset_election_timer = True
                end = PreVote(last_index(node.log), last_term(node.log))
                effects.send += [Message(node.current_term, node.id, to, end) for to in node.peers]
`,
    ],
    [
      '        case Request(message):\n',
      `        case Request(Message(term, sender, _, PreVote(index, log_term))):
            is_up_to_date = (log_term, index) >= (last_term(node.log), last_index(node.log))
            would = node.leader is None and term >= node.current_term and is_up_to_date
            effects.reply = Message(node.current_term, node.id, sender, PreVoteResponse(would))
        case Request(Message(_, sender, _, RequestVote())) if node.leader is not None:
            effects.reply = Message(node.current_term, node.id, sender, RequestVoteResponse(False))
        case Request(message):
`,
    ],
    [
      '    match sent.data, message.data:\n',
      `    match sent.data, message.data:
        case PreVote(), PreVoteResponse(True) if node.leader is None and sent.term == node.current_term:
            pre_votes.add(message.from_)
            if has_majority(len(pre_votes) + 1, node.cluster_size):
                on_election_timeout(node, effects)
`,
    ],
  ],
  elsewhere: {
    'consensus/messages.py': [
      [
        '@dataclass(slots=True)\nclass Message[Data]:\n',
        `@dataclass
class PreVote:
    last_log_index: int
    last_log_term: int


@dataclass
class PreVoteResponse:
    vote_granted: bool


@dataclass(slots=True)
class Message[Data]:
`,
      ],
      [
        '    match type_:\n',
        `    match type_:
        case "PreVote":
            return Message(term, sender, to, PreVote(**asdict(_parse_request_vote(data))))
        case "PreVoteResponse":
            return Message(term, sender, to, PreVoteResponse(_truth(data, "voteGranted")))
`,
      ],
    ],
  },
};

/** For sessions 4 and 5. */
export const preVoteInTheStore: Variant = {
  id: 'pre-vote',
  style: 'marks a RequestVote as a pre-vote, and stays with its leader',
  file: 'store/replicated/election.ts',
  replace: [
    [
      '() => void this.#stand();\n',
      `() => {
    const state = this.#state;
    const { term } = state;
    state.leader = null;
    this.#waitForLeader();
    const data = { lastLogTerm: this.#log.lastTerm, lastLogIndex: this.#log.lastIndex, preVote: true };
    let votes = 1;
    for (const peer of this.#peers.names) {
      const count = ({ granted }: RequestVoteResponse) => {
        if (!granted || state.term !== term || state.leader !== null || this.#stopped) return;
        if (++votes === this.#peers.majority) void this.#stand();
      };
      this.#peers.call(peer, 'RequestVote', term + 1, data).then(count, () => {});
    }
  };
`,
    ],
  ],
  elsewhere: {
    'store/replicated/node.ts': [
      [
        '({ status: 200, body: await this.receive(body) })',
        `{
          const message = parseRpc(body, this.peers, this.id);
          const { state, log } = replica;
          const { type, term, from, data } = message as any;
          if (type !== 'RequestVote' || (!data.preVote && state.leader === null))
            return { status: 200, body: await this.receive(body) };
          const { lastLogTerm, lastLogIndex } = data;
          const ahead = lastLogTerm - log.lastTerm || lastLogIndex - log.lastIndex;
          const granted = state.leader === null && term > state.term && ahead >= 0;
          const reply = { type: 'RequestVoteResponse', term: state.term, from: this.id, to: from, data: { granted } };
          await state.sync();
          return { status: 200, body: reply };
        }`,
      ],
    ],
  },
};
