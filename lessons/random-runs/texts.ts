/** What a learner reads when a rule breaks, in both languages. Each rule leads to its section of the contract. */
import type { Invariant, ProtocolRule } from '../../src/verify/authoring.ts';
import {
  COMMITTED_BY_MAJORITY,
  COMMITTED_IS_FINAL,
  ELECTED_BY_MAJORITY,
  LOGS_MATCH,
  ONE_LEADER,
  ONE_VOTE,
  REMEMBERS_VOTE,
} from '../shared/invariants.ts';

/** Which messages a rule's timeline shows. */
const ABOUT = {
  votes: (request: object) => Object(request).type === 'RequestVote',
  log: (request: object) => Object(request).type !== 'RequestVote',
  all: () => true,
};

interface RuleText extends Invariant, Pick<ProtocolRule, 'expected'> {
  about: keyof typeof ABOUT;
  /** The section's anchor, in the contract of each system that has this rule. */
  raft?: string;
  store?: string;
}

const ANY_CODE = {
  'no-exception': {
    property: 'A protocol handles any input without an exception',
    expected: 'the node goes on, whatever arrives, and in whatever order',
    hint: 'What does this line take for granted? The timeline ends with what the node was handling.',
    about: 'all',
    raft: 'random-runs',
    store: 'random-runs',
  },
  'no-endless-loop': {
    property: 'A node finishes every step',
    expected: 'the node handles what has arrived, and then waits for the next thing',
    hint: 'What has to change for this loop to end? Nothing else runs in the node until it does.',
    about: 'all',
    raft: 'random-runs',
    store: 'random-runs',
  },
  'no-flood': {
    property: "Nodes don't flood each other",
    expected: 'a response that brings no news causes no further request',
    hint: 'Follow one of these requests. Does it differ from the one before? If not, what would ever end this exchange?',
    about: 'all',
    raft: 'random-runs',
    store: 'random-runs',
  },
  responds: {
    property: 'Every request gets a response',
    expected: 'a node responds to every request, even if it refuses it',
    hint: 'Which way through `step` did this request take, and where does that one set `reply`?',
    about: 'all',
    raft: 'terms',
  },
} satisfies Record<string, RuleText>;

const ELECTIONS = {
  remembers: {
    ...REMEMBERS_VOTE,
    expected:
      "a node's term never goes down, and its term and vote are on disk before it sends anything that depends on them",
    hint: 'Find the place that has just changed the term or the vote. Does it always go up, and what saves it before the message leaves?',
    about: 'all',
    raft: 'remembering',
    store: 'vote-on-disk',
  },
  'later-term': {
    property: 'A node that sees a later term enters it as a follower',
    expected: 'a later term, in a message or in a response, makes a node a follower in that term',
    hint: 'Does your code look at the term before it decides that a message is of no interest? And what else changes with the term?',
    about: 'all',
    raft: 'stepping-down',
    store: 'terms',
  },
  'earlier-term': {
    property: 'A node refuses a message from an earlier term',
    expected: 'a message from an earlier term is refused, and changes nothing',
    hint: "Where does your code compare this message's term with its own?",
    about: 'all',
    raft: 'terms',
    store: 'terms',
  },
  'one-vote': {
    ...ONE_VOTE,
    hint: "What has cleared or replaced the node's vote, although its term stayed the same? A candidate's vote for itself counts, too.",
    expected: 'a node grants one vote per term, and only a later term frees it',
    about: 'all',
    raft: 'raft-messages',
    store: 'votes',
  },
  'up-to-date': {
    property: 'A node never votes for a candidate whose log is behind its own',
    expected:
      'the log whose last entry has the later term is ahead, and if the terms are equal, the longer one',
    hint: 'Compare these two logs by hand, and then as your code does.',
    about: 'votes',
    raft: 'up-to-date',
    store: 'newer-logs',
  },
  'true-position': {
    property: 'A candidate says where its log ends',
    expected: "`lastLogIndex` and `lastLogTerm` describe the last entry of the candidate's log",
    hint: 'Where do these two numbers come from? Voters rely on them to keep a node without all committed entries from winning.',
    about: 'votes',
    raft: 'up-to-date',
    store: 'votes',
  },
  'majority-votes': {
    ...ELECTED_BY_MAJORITY,
    expected:
      'a candidate becomes the leader when it has votes for its current term from more than half of all nodes',
    about: 'votes',
    raft: 'winning',
    store: 'elections',
  },
  'one-leader': {
    ...ONE_LEADER,
    expected: 'no term ever has two leaders',
    about: 'votes',
    raft: 'one-leader',
    store: 'elections',
  },
  'only-the-leader': {
    property: 'Only the leader of a term acts as its leader',
    expected: 'only the node that has won a term writes entries and sends heartbeats in it',
    hint: 'When did your code decide to do this, and what has happened to the role and the term since then?',
    about: 'all',
    raft: 'stepping-down',
    store: 'terms',
  },
  follows: {
    property: 'A node follows the leader that it hears from',
    expected: "a node that accepts a leader's message becomes a follower, and the sender is its `leader`",
    hint: "What was the node's role when this message arrived? Does every kind of message from a leader change it?",
    about: 'all',
    raft: 'heartbeats',
    store: 'heartbeat',
  },
  'names-leader': {
    property: 'A node names only the leader of its own term',
    expected: '`leader` is the leader of the current term, or null until the node knows one',
    hint: "The node's term or role has just changed. What should become of `leader` then?",
    about: 'all',
    raft: 'status',
    store: 'terms',
  },
  'keeps-trying': {
    property: 'A node that hears from no leader starts an election',
    expected: 'a node that hears from no leader for an election timeout asks for votes, again and again',
    hint: "Look at the node's last change of role or term. Was its election timer running after that?",
    about: 'votes',
    raft: 'timer',
    store: 'elections',
  },
  'steps-down': {
    property: 'A leader without a majority steps down',
    expected:
      "a leader that hasn't had responses from a majority for a full election timeout becomes a follower",
    hint: 'What makes the leader look at who has responded, and when does it forget a response? How many nodes are a majority here?',
    about: 'all',
    raft: 'no-majority',
    store: 'stepping-down',
  },
  elects: {
    property: 'A majority elects a leader',
    expected: 'whenever a majority of the nodes can reach each other, they soon agree on one leader',
    hint: 'Which of these nodes could win? Does it ask for votes, get them, and count them?',
    about: 'votes',
    raft: 'one-leader',
    store: 'elections',
  },
  'keeps-leader': {
    property: 'A majority keeps its leader',
    expected: 'as long as a majority of the nodes can reach each other, they keep their leader',
    hint: 'Did the leader step down, or did a follower time out? Exactly a majority is running, counting the leader.',
    about: 'all',
    raft: 'one-leader',
    store: 'leading',
  },
} satisfies Record<string, RuleText>;

const LOG = {
  'logs-match': {
    ...LOGS_MATCH,
    expected: 'a follower adds entries only after one that it shares with the leader, and without gaps',
    about: 'log',
    raft: 'matching',
    store: 'fitting',
  },
  fits: {
    property: 'A follower accepts only entries that fit, and keeps them',
    expected:
      "after it accepts a message, a follower's log matches the leader's up to the end of that message",
    hint: 'What did the follower have at that index, and from which term? Did it compare both before it agreed?',
    about: 'log',
    raft: 'matching',
    store: 'fitting',
  },
  'keeps-entries': {
    property: 'A node removes entries only if they conflict',
    expected:
      "a follower removes an entry only if the leader's has the same index but another term, and a leader never does",
    hint: 'A message can arrive late, or twice. Which entries did this one have, and did any of them differ from the log?',
    about: 'log',
    raft: 'conflicts',
    store: 'fitting',
  },
  'entries-on-disk': {
    property: 'A follower confirms only entries that are on its disk',
    expected: 'a response that accepts entries promises that they are on disk',
    hint: 'Did this message add the entry, or was it already in memory? What saves it in each case before the response leaves?',
    about: 'log',
    raft: 'conflicts',
    store: 'fitting',
  },
  'true-entries': {
    property: 'A leader sends what its log has',
    expected:
      "a message describes an entry of the leader's log, or index 0, and has the entries that follow it",
    hint: "How did the leader arrive at this index? It can't be below 0 or past the log's end, however many responses arrive.",
    about: 'log',
    raft: 'going-back',
    store: 'catching-up',
  },
  'few-entries': {
    property: 'A leader sends only so many entries at once',
    expected: 'a message carries at most `MAX_ENTRIES_PER_APPEND` entries',
    hint: 'Does every place that sends entries use the limit that the node was created with?',
    about: 'log',
    raft: 'first-entry',
  },
  'begins-at-the-end': {
    property: 'A new leader begins at the end of its log',
    expected: 'a new leader sends its own first entry, and goes back only for a follower that lacks more',
    hint: 'Most followers already have almost everything. How long would a failover take with a million entries?',
    about: 'log',
    store: 'catching-up',
  },
  'majority-commits': {
    ...COMMITTED_BY_MAJORITY,
    expected:
      'a leader commits an entry when more than half of all nodes have it on disk, as confirmed in this term',
    hint: 'Work out by hand how much each node has confirmed in this term, and what the leader has saved. Then print what your code counts.',
    about: 'log',
    raft: 'leader-commit',
    store: 'commit',
  },
  'own-term': {
    property: 'A leader commits only by counting an entry of its own term',
    expected: "entries from earlier terms are committed only along with one from the leader's own term",
    hint: 'A majority has this entry, but a node with a later last term could still be elected, and replace it. What rules that out?',
    about: 'log',
    raft: 'leader-commit',
    store: 'commit',
  },
  'follower-commit': {
    property: 'A follower commits only what the leader has committed',
    expected:
      "a follower commits no further than the leader has, and only as far as its log is known to match the leader's",
    hint: "How far did this message prove that the two logs match? What follows in the follower's log may be from another leader.",
    about: 'log',
    raft: 'follower-commit',
    store: 'only-committed',
  },
  'commit-grows': {
    property: "A node's commit index never goes down",
    expected: 'a message can raise `commitIndex`, but never lower it',
    hint: 'A message can be late, or from a new leader that knows less. What does your code do with the lower number?',
    about: 'log',
    raft: 'follower-commit',
  },
  'committed-stays': {
    ...COMMITTED_IS_FINAL,
    expected: 'a committed entry stays at its index forever, whatever fails',
    about: 'log',
    raft: 'one-log',
    store: 'commit',
  },
  applies: {
    property: 'Every node applies all committed entries, in order, each once',
    expected:
      'a node applies each entry once it is committed, and learns of that even if no one writes again',
    hint: 'Does the node have the entry, and does it hear that it is committed? What does it do whenever its commit index rises?',
    about: 'log',
    raft: 'follower-commit',
    store: 'converges',
  },
  commits: {
    property: 'A majority commits a write',
    expected:
      'while a majority of the nodes can reach each other, a write succeeds, even if a follower is far behind',
    hint: 'Look at the last messages. Is the leader stuck at one index, is it getting there too slowly, or does it wait for a dead node?',
    about: 'log',
    raft: 'going-back',
    store: 'catching-up',
  },
  acknowledges: {
    property: 'A write is acknowledged only when its own entry is safe',
    expected: 'a client gets the index of its own entry, once as many nodes have it on disk as it asked for',
    hint: "What has happened to the node's term and log while the write was waiting? Another leader's entry can have the same index.",
    about: 'log',
    raft: 'command',
    store: 'leading-again',
  },
  'refusal-is-final': {
    property: 'A write that is refused has no effect',
    expected:
      'once a write is in the log, its client gets a 200 or a 504, and it is neither forwarded nor refused',
    hint: 'The entry can still be committed by another leader. What would the client, or the plumbing, do after this response?',
    about: 'log',
    raft: 'maybe',
    store: 'stepping-down',
  },
} satisfies Record<string, RuleText>;

const READS = {
  'new-leader-reads': {
    property: 'A new leader serves no read until its own first entry is committed',
    expected:
      "a new leader doesn't know what's committed until it has committed an entry of its own term, so reads wait",
    hint: 'How does your code tell that this entry is committed? Does that still work if the node has led or committed before?',
    about: 'log',
    raft: 'new-leader',
    store: 'new-leader',
  },
  'strong-reads': {
    property: 'A leader serves a read only after a majority has confirmed that it still leads',
    expected:
      'more than half of all nodes respond, in the same term, to messages that were sent after the read arrived',
    hint: 'Which responses did the leader count for this read? When were their requests sent, and in which term?',
    about: 'all',
    raft: 'reads',
    store: 'strong',
  },
  'quorum-reads': {
    property: 'A `quorum` read asks a majority',
    expected: 'more than half of all nodes say where their logs end, after the read has arrived',
    hint: 'How many responses did the node have, and when did it ask for them? `gather` also returns if too few nodes respond.',
    about: 'all',
    store: 'quorum',
  },
  'session-reads': {
    property: "A `session` read returns nothing older than the client's token",
    expected: 'a node serves the read once it has applied the log up to the token',
    hint: 'Having an entry and having applied it are different things. Which did the node wait for, and what if the time ran out?',
    about: 'log',
    store: 'session',
  },
  'fresh-reads': {
    property: 'A read returns the latest committed write',
    expected:
      'a read returns nothing older than what was committed when it arrived, and nothing that is not committed',
    hint: 'Up to which index did the node have to apply its log for this read, and had it when it looked up the key?',
    about: 'all',
    raft: 'one-copy',
    store: 'levels',
  },
  'serves-reads': {
    property: 'A leader with a majority serves reads',
    expected: 'while a majority of the nodes can reach each other, a read at their leader succeeds',
    hint: 'What is the read still waiting for? Exactly a majority is running, counting the leader, and no one writes.',
    about: 'all',
    raft: 'reads',
    store: 'strong',
  },
} satisfies Record<string, RuleText>;

const RULES = { ...ANY_CODE, ...ELECTIONS, ...LOG, ...READS };

export type RuleName = keyof typeof RULES;

const PAGES = { raft: 'consensus.md', store: 'store.md' };

/** The rules that this system has, by name. */
export function rulesOf(system: keyof typeof PAGES): Record<string, ProtocolRule> {
  const all = Object.entries<RuleText>(RULES);
  const own = all.filter(([, text]) => text[system] !== undefined);
  return Object.fromEntries(
    own.map(([name, text]) => {
      const chapter = `promises/${PAGES[system]}#${text[system]}`;
      return [name, { ...text, chapter, isAbout: ABOUT[text.about] }];
    }),
  );
}
