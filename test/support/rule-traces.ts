/** Short stories of the nodes a, b, and c, as data, for the rules of the random runs in both languages. */
import type { Entry, Request, Status } from '../../lessons/random-runs/node.ts';
import type { ReadLevel } from '../../lessons/random-runs/rules.ts';
import type { RuleName } from '../../lessons/random-runs/texts.ts';

export type TraceEntry = Entry & { value?: number };
export type Memory = Omit<Status, 'lastIndex'> & { log: TraceEntry[] };

/** What happens, and at which node. A response is to the latest request, and the only write has the value 1. */
export type TraceStep =
  | ['change' | 'save', string, Partial<Memory>]
  | ['restart' | 'write' | 'refuse', string]
  | ['send', string, Omit<Request, 'body'>]
  | ['respond', string, isAccepted: boolean]
  | ['wait', string, ms: number]
  | ['acknowledge', string, 'log' | 'one' | 'majority' | 'all']
  | ['read', string, ReadLevel]
  | ['serve', string, version: number];

type Trace = TraceStep[];

const START = { index: 0, term: 0 };
const FIRST = { index: 1, term: 1, value: 1 };

const askForVote = (from: string, to: string, term: number, position: Entry = START): Trace => [
  ['save', from, { role: 'candidate', term, votedFor: from, leader: null }],
  ['send', from, { kind: 'vote', to, term, position }],
];
const grant = (voter: string, votedFor: string, term: number): Trace => [
  ['save', voter, { term, votedFor, leader: null }],
  ['respond', voter, true],
];
const elect = (leader: string, term: number, position: Entry = START): Trace => [
  ...askForVote(leader, 'b', term, position),
  ...grant('b', leader, term),
  ['change', leader, { role: 'leader', leader }],
];
const append = (fields: Partial<Request> = {}): TraceStep => [
  'send',
  'a',
  { kind: 'append', to: 'b', term: 1, position: START, entries: [FIRST], ...fields },
];
const commit = (node: string, commitIndex = 1): TraceStep => ['change', node, { commitIndex }];
const chatter = (count: number): Trace =>
  Array(count).fill(['send', 'c', { kind: 'other', to: 'b', term: 0 }]);

const HEARTBEAT: TraceStep = ['send', 'a', { kind: 'heartbeat', to: 'b', term: 1 }];
const ACCEPT: TraceStep = ['respond', 'b', true];

// Each of these continues the one before.
const ELECTED = elect('a', 1);
const WRITTEN: Trace = [...ELECTED, ['write', 'a'], ['save', 'a', { log: [FIRST] }]];
const COPIED: Trace = [...WRITTEN, append(), ['save', 'b', { leader: 'a', log: [FIRST] }], ACCEPT];
const COMMITTED: Trace = [...COPIED, commit('a')];

const UNSAVED: Trace = [...ELECTED, ['write', 'a'], ['change', 'a', { log: [FIRST] }]];
const OUTDATED: Trace = [...ELECTED, HEARTBEAT, ['save', 'b', { term: 2 }], ['respond', 'b', false]];
const DEPOSED: Trace = [
  ...WRITTEN,
  ...elect('c', 2),
  ['save', 'a', { role: 'follower', term: 2, leader: 'c' }],
];

export const CORRECT: Record<string, Trace> = {
  'a committed write': [...COMMITTED, ['acknowledge', 'a', 'majority'], commit('b')],
  'a confirmed read': [...COMMITTED, ['read', 'a', 'strong'], HEARTBEAT, ACCEPT, ['serve', 'a', 1]],
  'a stale eventual read': [...COMMITTED, ['read', 'c', 'eventual'], ['serve', 'c', 0]],
  'a pre-vote that nobody saves': [['send', 'a', { kind: 'pre-vote', to: 'b', term: 1 }], ACCEPT],
  'a candidate that a follower ignores': [...COPIED, ...askForVote('c', 'b', 2), ['respond', 'b', false]],
  'a truncation between many requests': [
    ...DEPOSED,
    ...chatter(5000),
    ['save', 'a', { log: [] }],
    ...chatter(5000),
  ],
};

/** The adapters and the run itself check these, because they need the learner's code. */
type NeedsCode =
  | ('no-exception' | 'no-endless-loop' | 'responds' | 'few-entries' | 'begins-at-the-end' | 'applies')
  | ('elects' | 'keeps-leader' | 'commits' | 'serves-reads');

/** By rule: traces whose last step breaks it. */
export const WRONG: Record<Exclude<RuleName, NeedsCode>, Trace[]> = {
  'no-flood': [chatter(8001)],
  remembers: [
    [...ELECTED, ['change', 'b', { term: 0 }]],
    [['send', 'a', { kind: 'vote', to: 'b', term: 1, position: START }]],
    [...askForVote('a', 'b', 1), ['change', 'b', { term: 1, votedFor: 'a' }], ACCEPT],
  ],
  'later-term': [
    [...OUTDATED, ['change', 'a', {}]],
    // This also takes back a vote.
    [...OUTDATED, ['change', 'a', { votedFor: null }]],
    [...OUTDATED, ['change', 'a', { term: 2 }]],
    [...askForVote('a', 'b', 1), ACCEPT],
  ],
  'earlier-term': [[...ELECTED, ['save', 'b', { term: 2 }], HEARTBEAT, ACCEPT]],
  'one-vote': [
    [...ELECTED, ['change', 'b', { votedFor: null }]],
    [...ELECTED, ...askForVote('c', 'b', 1), ACCEPT],
  ],
  'up-to-date': [[...COPIED, ...askForVote('c', 'b', 2), ...grant('b', 'c', 2)]],
  'true-position': [[...COPIED, ...askForVote('b', 'c', 2)]],
  'majority-votes': [
    [...askForVote('a', 'b', 1), ['change', 'a', { role: 'leader' }]],
    [...ELECTED, ['change', 'a', { role: 'follower', leader: null }], ['change', 'a', { role: 'leader' }]],
  ],
  'one-leader': [[...ELECTED, ['restart', 'a'], ...ELECTED]],
  'only-the-leader': [[HEARTBEAT], [...DEPOSED, ['save', 'a', { log: [FIRST, { index: 2, term: 1 }] }]]],
  follows: [[...ELECTED, HEARTBEAT, ACCEPT]],
  'names-leader': [[...COPIED, ['save', 'b', { term: 2 }]]],
  'keeps-trying': [[['wait', 'a', 2000]]],
  'steps-down': [[...ELECTED, ['wait', 'a', 2000]]],
  'logs-match': [
    [...WRITTEN, ['save', 'b', { log: [{ index: 2, term: 1 }] }]],
    [...WRITTEN, ['save', 'b', { log: [{ ...FIRST, value: 2 }] }]],
  ],
  fits: [[...WRITTEN, append(), ['save', 'b', { leader: 'a' }], ACCEPT]],
  'keeps-entries': [[...COPIED, ['change', 'b', { log: [] }]]],
  'entries-on-disk': [[...WRITTEN, append(), ['change', 'b', { leader: 'a', log: [FIRST] }], ACCEPT]],
  'true-entries': [
    [...ELECTED, append()],
    [...WRITTEN, append({ position: { index: -1, term: 1 }, entries: [] })],
  ],
  'majority-commits': [
    [...WRITTEN, commit('a')],
    [...WRITTEN, append({ commitIndex: 1 })],
    [...UNSAVED, ...COMMITTED.slice(WRITTEN.length)],
  ],
  'own-term': [[...COPIED, ...elect('a', 2, FIRST), commit('a')]],
  'follower-commit': [
    [...COPIED, commit('b')],
    [...COMMITTED, commit('c')],
  ],
  'commit-grows': [[...COMMITTED, commit('a', 0)]],
  'committed-stays': [[...COMMITTED, ['save', 'b', { log: [] }]]],
  acknowledges: [
    [...ELECTED, ['acknowledge', 'a', 'log']],
    [...UNSAVED, ['acknowledge', 'a', 'one']],
    [...COPIED, ['acknowledge', 'a', 'majority']],
    [...COMMITTED, ['acknowledge', 'a', 'all']],
  ],
  'refusal-is-final': [[...WRITTEN, ['refuse', 'a']]],
  'new-leader-reads': [[...ELECTED, ['read', 'a', 'strong'], ['serve', 'a', 0]]],
  'strong-reads': [[...COMMITTED, HEARTBEAT, ['read', 'a', 'strong'], ACCEPT, ['serve', 'a', 1]]],
  'quorum-reads': [[...COMMITTED, ['read', 'b', 'quorum'], ['serve', 'b', 1]]],
  'session-reads': [[...COMMITTED, ['read', 'c', 'session'], ['serve', 'c', 0]]],
  'fresh-reads': [
    [...COPIED, ['read', 'b', 'eventual'], ['serve', 'b', 1]],
    [...COMMITTED, ['read', 'a', 'strong'], HEARTBEAT, ACCEPT, ['serve', 'a', 0]],
  ],
};
