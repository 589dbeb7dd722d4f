import * as fc from 'fast-check';
import type { Voter } from '../../../solutions/store/replicated/vote.ts';
import {
  type Call,
  create,
  data,
  type FunctionDescription,
  fake,
  given,
  type Hint,
  overlay,
  resultsOf,
} from '../../../src/verify/authoring.ts';
import { counter, int } from '../../shared/inputs.ts';
import { type Created, trace } from '../../shared/objects.ts';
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

/** A node hears of a term. Then either its state is read, or it goes on waiting for a leader. */
const testCases = fc
  .record({
    term: counter,
    later: int(-1, 2),
    votedFor: fc.option(node, { freq: 2 }),
    role: fc.constantFrom('leader', 'follower', 'candidate'),
    waitedMs: fc.option(fc.oneof(int(300, 490), fc.constant(CANDIDATE_AT_MS)), { freq: 2 }),
  })
  .map(({ term, later, votedFor, role, waitedMs }) => {
    const leader = role === 'leader' ? 'node1' : role === 'follower' ? 'node2' : null;
    const state = nodeState(term, role === 'follower' ? votedFor : 'node1');
    const listener = data('store/replicated/election#ElectionListener', {
      elected: fake('elected'),
      deposed: fake('deposed'),
    });
    const silence = { throws: create('shared/rpc-client#NoAnswer', 'no response'), after: 500 };
    // Nothing waits for observeTerm, so the state has to be right as soon as it's called.
    const read = (name: string): Call => ({ of: 'state', name, args: [], at: 1, probe: true });
    const observe = { of: 'election', name: 'observeTerm', args: [term + later], at: 0 };
    const waits: Call[] = [
      { of: 'election', name: 'start', args: [], at: 0, description: 'the node starts its election timer' },
      { ...observe, at: waitedMs ?? 0 },
      { ...read('role'), at: waitedMs === CANDIDATE_AT_MS ? NEXT_ELECTION_BY_MS : ELECTION_BY_MS },
    ];
    return {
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
      calls:
        role === 'follower' && waitedMs !== null
          ? waits
          : [observe, ...['term', 'votedFor', 'role', 'leader'].map(read)],
    };
  });

const ON_DISK = 'what it wrote to the journal';

const BY_PART: Readonly<Record<string, Hint>> = {
  term: '#old-term',
  votedFor: '#old-vote',
  role: '#old-role',
  leader: '#old-leader-named',
  [ON_DISK]: '#term-in-memory',
};

export const observeTerm: FunctionDescription = {
  id: 'observeTerm',
  exercise: 'step-down',
  file: 'store/replicated/election',
  property: '`observeTerm` moves a node to a later term as soon as it hears of one',
  chapter: 'data-store/06-replication.md#who-next',
  testCases,
  rules: {
    'leaves the election timer running': ({ fakes }, { calls }) => {
      if (calls[0]!.name !== 'start') return undefined;
      const [, { at: observedAt }, { at: endsAt }] = calls as [Call, Call, Call];
      if (fakes.some(({ name, at }) => name === 'send' && at > observedAt! && at < endsAt!)) return undefined;
      if (observedAt === CANDIDATE_AT_MS)
        return {
          expected: `the node is a candidate when it hears of term ${calls[1]!.args[0]}, and without a leader, it should stand again`,
          seen: 'never does',
          hint: '#election-timer',
        };
      return {
        expected: `if its leader is silent, a follower should start an election by ${ELECTION_BY_MS - 1} ms, whatever terms it hears of`,
        seen: "doesn't",
        hint: '#election-timer',
      };
    },
  },
  untold: ['trace', 'append', 'sync', 'send'],
  facts: ({ given }) => {
    const { $base, role, leader } = given!.state as {
      $base: Created<[unknown, unknown, Pick<Voter, 'term' | 'votedFor'>]>;
      role: string;
      leader: string | null;
    };
    const { term, votedFor } = $base.args[2];
    return {
      'at 0 ms': `${role} in term ${term}, voted for ${votedFor ?? 'no one'}, knows ${leader ?? 'no one'} as the leader`,
    };
  },
  hintFor: (_seen, { fakes }, _testCase, [part]) => {
    if (part === 'calls') return undefined;
    if (!fakes.some(({ name }) => name === 'append')) return '#known-term';
    return BY_PART[part!];
  },
  view: (outcome, { calls }) => {
    if (calls[0]!.name === 'start') return undefined;
    const [, term, votedFor, role, leader] = outcome.calls.map(({ returned }) => returned);
    const deposed = outcome.fakes.some(({ name }) => name === 'deposed');
    const saved = outcome.fakes.findLast(({ name }) => name === 'append')?.args[0];
    return {
      calls: resultsOf(outcome).slice(0, 1),
      term,
      votedFor,
      role,
      leader,
      'whether it called deposed': deposed,
      [ON_DISK]: saved,
    };
  },
};
