import * as fc from 'fast-check';
import type { JournalRecord } from '../../../solutions/store/replicated/journal.ts';
import type { Role } from '../../../solutions/store/replicated/node-state.ts';
import type { Voter } from '../../../solutions/store/replicated/vote.ts';
import type { Hint } from '../../../src/verify/authoring.ts';
import type { Answer, CallsView } from '../../shared/functions.ts';
import {
  type Call,
  type CallOf,
  create,
  data,
  type FunctionDescription,
  fake,
  given,
  overlay,
  resultOf,
  type TestCase,
} from '../../shared/functions.ts';
import { counter, int } from '../../shared/inputs.ts';
import { trace } from '../../shared/objects.ts';
import { node, settings } from './inputs.ts';
import { nodeState, peers, withLog } from './objects.ts';

/** The random number that makes a follower wait for almost `electionMaxMs`. */
const LONG_WAIT = 0.9;

/** By this time, a follower has started an election, unless something has restarted its timer, ms. */
const ELECTION_BY_MS = settings.electionMaxMs + 1;

/** At this time, the node is a candidate, and nobody has responded, ms. */
const CANDIDATE_AT_MS = 1_100;

/** By this time, that candidate must have started another election, ms. */
const NEXT_ELECTION_BY_MS = CANDIDATE_AT_MS + settings.electionMaxMs + 1;

interface Observing extends TestCase {
  before: Pick<Voter, 'term' | 'votedFor'> & { role: Role; leader: string | null };
  observe: CallOf<'election', 'observeTerm'>;
}

/** Nothing waits for observeTerm, so the state has to be right as soon as it's called. */
const LOOK: Omit<CallOf<'state', 'role'>, 'name' | 'rule'> = { of: 'state', args: [], at: 1, probe: true };

const look = <Name extends keyof Observing['before']>(name: Name) => ({ ...LOOK, name });

const AFTERWARD = {
  term: look('term'),
  votedFor: look('votedFor'),
  role: look('role'),
  leader: look('leader'),
};

const START: Call = {
  of: 'election',
  name: 'start',
  args: [],
  at: 0,
  description: 'the node starts its election timer',
};

/** Waits until the node must have started an election, although it has heard of this term. */
function nextElection(term: number, heardAt: number): CallOf<'state', 'role'> {
  const isCandidate = heardAt === CANDIDATE_AT_MS;
  const dueAt = isCandidate ? NEXT_ELECTION_BY_MS : ELECTION_BY_MS;
  return {
    ...look('role'),
    at: dueAt,
    rule: (_ended, yours) => {
      if (yours.callsOf('send').some(({ at }) => at > heardAt && at < dueAt)) return undefined;
      if (isCandidate)
        return {
          expected: `the node is a candidate when it hears of term ${term}, and without a leader, it should stand again`,
          seen: 'never does',
          hint: '#election-timer',
        };
      return {
        expected: `if its leader is silent, a follower should start an election by ${ELECTION_BY_MS - 1} ms, whatever terms it hears of`,
        seen: "doesn't",
        hint: '#election-timer',
      };
    },
  };
}

/** A node hears of a term. Then either its state is read, or it goes on waiting for a leader. */
const testCases = fc
  .record({
    term: counter,
    later: int(-1, 2),
    votedFor: fc.option(node, { freq: 2 }),
    role: fc.constantFrom('leader', 'follower', 'candidate'),
    waitedMs: fc.option(fc.oneof(int(300, 490), fc.constant(CANDIDATE_AT_MS)), { freq: 2 }),
  })
  .map(({ term, later, votedFor, role, waitedMs }): Observing => {
    const leader = { leader: 'node1', follower: 'node2', candidate: null }[role];
    const before = { term, votedFor: role === 'follower' ? votedFor : 'node1', role, leader };
    const state = nodeState(term, before.votedFor);
    const listener = data('store/replicated/election#ElectionListener', {
      elected: fake('elected'),
      deposed: fake('deposed'),
    });
    const silence: Answer<'send'> = {
      throws: create('shared/rpc-client#NoAnswer', 'no response'),
      after: 500,
    };
    const waits = role === 'follower' && waitedMs !== null;
    const observe: Observing['observe'] = {
      of: 'election',
      name: 'observeTerm',
      args: [term + later],
      at: waits ? waitedMs : 0,
    };
    return {
      before,
      observe,
      rulesOnly: waits,
      chance: LONG_WAIT,
      given: {
        ...withLog([]),
        state: overlay(state, { role, leader }),
        election: create(
          'store/replicated/election#Election',
          given('state'),
          given('log'),
          peers(fake('send', silence)),
          settings,
          listener,
          trace,
        ),
      },
      calls: waits
        ? [START, observe, nextElection(term + later, waitedMs)]
        : [observe, ...Object.values(AFTERWARD)],
    };
  });

const ON_DISK = 'what it wrote to the journal';

interface View extends CallsView, Record<keyof Observing['before'], unknown> {
  'whether it called deposed': boolean;
  [ON_DISK]: JournalRecord | undefined;
}

const BY_PART: Partial<Record<keyof View, Hint>> = {
  term: '#old-term',
  votedFor: '#old-vote',
  role: '#old-role',
  leader: '#old-leader-named',
  [ON_DISK]: '#term-in-memory',
};

export const observeTerm: FunctionDescription<Observing, View> = {
  id: 'observeTerm',
  exercise: 'step-down',
  file: 'store/replicated/election',
  property: '`observeTerm` moves a node to a later term as soon as it hears of one',
  chapter: 'data-store/06-replication.md#who-next',
  testCases,
  untold: ['trace', 'append', 'sync', 'send'],
  facts: ({ before: { role, term, votedFor, leader } }) => ({
    'at 0 ms': `${role} in term ${term}, voted for ${votedFor ?? 'no one'}, knows ${leader ?? 'no one'} as the leader`,
  }),
  hintFor: (_yours, ours, _testCase, { part, call }) => {
    if (call) return undefined;
    return ours.callsOf('append').length === 0 ? '#known-term' : BY_PART[part!];
  },
  view: (results, { observe }) => {
    const [saved] = results.callsOf<[JournalRecord]>('append').at(-1)?.args ?? [];
    return {
      // Nothing reads what it returns.
      calls: [resultOf({ ...results.of(observe), returned: undefined })],
      term: results.of(AFTERWARD.term).returned,
      votedFor: results.of(AFTERWARD.votedFor).returned,
      role: results.of(AFTERWARD.role).returned,
      leader: results.of(AFTERWARD.leader).returned,
      'whether it called deposed': results.callsOf('deposed').length > 0,
      [ON_DISK]: saved,
    };
  },
};
