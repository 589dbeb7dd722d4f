import { inspect } from 'node:util';
import * as fc from 'fast-check';
import type { Hints } from '../../src/verify/check.ts';
import type { FunctionCheck } from '../../src/verify/functions/function-check.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  create,
  data,
  fake,
  given,
  resultsOf,
  type Scenario,
  systemError,
} from '../../src/verify/functions/scenario.ts';
import { counter, int, mostly } from '../shared/inputs.ts';
import { change, DISK_MS, isBefore, journal, trace } from '../store/scenes.ts';

const [WRITE, VOTE, TAKE_OVER] = ['write', 'vote', 'take-over'].map((name) => `store/replicated/${name}`) as [
  string,
  string,
  string,
];

const node = fc.constantFrom('node1', 'node2', 'node10');

/**
 * A log whose terms never go down. Some entries change nothing. Python has one object per number only up to 256, so
 * some terms are higher.
 */
export const log = (maxLength: number) =>
  fc
    .tuple(
      fc.array(fc.tuple(int(1, 4), fc.constantFrom('x', 'y', null), int(0, 9)), { maxLength }),
      fc.constantFrom(0, 0, 300),
    )
    .map(([all, earlier]) =>
      all
        .sort(([a], [b]) => a - b)
        .map(([term, key, number], at) => ({
          index: at + 1,
          term: earlier + term,
          key,
          value: key && number,
          deleted: false,
        })),
    );

/** A node's log, and part of the leader's log. Both logs begin with the same entries. */
const logs = log(6).chain((own) =>
  fc
    .record({
      common: int(0, own.length),
      steps: fc.array(int(0, 1), { maxLength: 3 }),
      previous: int(0, 9),
      count: int(0, 4),
      isOver: int(0, 5),
    })
    .map(({ common, steps, previous, count, isOver }) => {
      const leaders = own.slice(0, common);
      for (const step of steps) {
        const index = leaders.length + 1;
        let term = (leaders.at(-1)?.term ?? 1) + step;
        // An index and a term identify the same entry in all logs.
        while (own[index - 1]?.term === term) term += 1;
        // A deletion has to be on disk, too.
        const deleted = index % 2 === 0;
        leaders.push({ index, term, key: 'y', value: deleted ? null : 7, deleted });
      }
      const prevIndex = Math.min(previous, leaders.length);
      // Entries from the leader's own term can't be missing in its log.
      const isMissing = own.some(({ term }, at) => leaders[at]?.term !== term);
      const term = Math.max(1, leaders.at(-1)?.term ?? 0, isMissing ? own.at(-1)!.term + 1 : 0);
      const part = {
        term,
        prevIndex,
        prevTerm: leaders[prevIndex - 1]?.term ?? 0,
        entries: leaders.slice(prevIndex, prevIndex + count),
      };
      return { own, currentTerm: isOver === 0 ? term + 1 : term, part };
    }),
);

export const settings = {
  heartbeatMs: 100,
  electionMinMs: 500,
  electionMaxMs: 1_000,
  rpcTimeoutMs: 500,
  requestTimeoutMs: 2_000,
  sessionWaitMs: 300,
};

/** The last entry of a log. An empty one has none. */
const lastEntry = (lastLogTerm: number, lastLogIndex: number) =>
  lastLogTerm > 0 && lastLogIndex > 0 ? { lastLogTerm, lastLogIndex } : { lastLogTerm: 0, lastLogIndex: 0 };

/** A value as text. The order of its fields makes no difference. */
const inFull = (value: unknown) =>
  inspect(value, { sorted: true, depth: null, maxStringLength: null, maxArrayLength: null });

/** How much longer one log can be than another. */
const MANY_ENTRIES = 5_000_000;

/** How long a very slow disk takes, ms. */
const SLOW_DISK_MS = 6_000;

/** How much longer than necessary a write can take, ms. */
const GRACE_MS = 100;

/** The random number that makes a follower wait for almost `electionMaxMs`. */
const LONG_WAIT = 0.9;

/** By this time, a follower has started an election, unless something has restarted its timer, ms. */
const ELECTION_BY_MS = settings.electionMaxMs + 1;

/** At this time, the node is a candidate, and nobody has responded, ms. */
const CANDIDATE_AT_MS = 1_100;

/** By this time, that candidate must have started another election, ms. */
const NEXT_ELECTION_BY_MS = CANDIDATE_AT_MS + settings.electionMaxMs + 1;

/** How long it takes until an entry is on the leader's disk, and after that, until it's safe elsewhere, ms. */
interface Pace {
  storeMs: number;
  safeMs: number;
}

/** Together, they take less than REQUEST_TIMEOUT_MS. */
const pace = mostly<Pace>(
  fc.record({ storeMs: int(1, 20), safeMs: int(1, 20) }),
  fc.constantFrom({ storeMs: 900, safeMs: 900 }, { storeMs: 1, safeMs: 1_900 }),
);

/**
 * Each of these writes arrives 1 ms after the one before, which is still waiting. Two clients can write the same value
 * to the same key.
 */
function writes(
  changes: readonly { key: string; value: unknown; deleted: boolean }[],
  isSafe: boolean,
  { storeMs, safeMs }: Pace,
): Scenario {
  const entries = changes.map((change, at): Answer => {
    const entry = { index: 9 + at, term: 2, ...change };
    return { returns: data('store/replicated/entry#ReplicationLogEntry', entry) };
  });
  return {
    given: {
      leadership: {
        append: fake('append', ...entries),
        sendToFollowers: fake('sendToFollowers'),
        store: fake('store', { after: storeMs }),
      },
    },
    calls: changes.map(({ key, ...change }, at) => {
      const args = [given('leadership'), key, change, fake('isSafe', { returns: isSafe, after: safeMs })];
      return { of: WRITE, name: 'write', args, at };
    }),
  };
}

/** A value can be almost as long as a request. */
const LONG = 'word '.repeat(100_000);

/** How many clients write at once, and how many entries a follower is missing. */
const MANY = 500;

/** A follower's log, what the leader sends it, and how long its disk takes. */
function copying(own: unknown[], currentTerm: number, part: any, write: Answer): Scenario {
  const last = part.entries.at(-1);
  const nothingNew = last && { ...part, prevIndex: last.index, prevTerm: last.term, entries: [] };
  // The disk is still busy with the first part when the others arrive.
  const parts = [part, part, nothingNew ?? part];
  return {
    given: {
      log: create(
        'store/replicated/replication-log#ReplicationLog',
        { append: fake('append'), sync: fake('sync', write) },
        own,
      ),
    },
    calls: [
      ...parts.map((each, index): Call => {
        return { of: TAKE_OVER, name: 'takeOver', args: [given('log'), currentTerm, each], at: 2 * index };
      }),
      { of: 'log', name: 'entriesFrom', args: [1] },
    ],
  };
}

/** How a write to the disk ends: soon, late, or with an error, because the disk is full. */
const diskWrite = fc.constantFrom<Answer>(
  { after: DISK_MS },
  { after: DISK_MS },
  { after: SLOW_DISK_MS },
  { after: DISK_MS, throws: systemError('ENOSPC') },
);

const diskWriteOf = ({ given }: Scenario): Answer => (given!.log as any).args[0].sync.answers[0];

const ON_DISK: Hints = [
  'The leader hears true, and then this node crashes. Which of the entries does it still have?',
  'Await log.sync before you return true, however long it takes, and even if nothing is new. If it fails, let the error through.',
];

export const functions: FunctionCheck[] = [
  {
    id: 'majorityIndex',
    exercise: 'write',
    file: WRITE,
    promise: '`majorityIndex` finds the last entry that a majority has',
    hints: [
      'How many of these nodes are a majority? And what is the last entry that a majority has?',
      'Sort the indexes as numbers, highest first, however large they are. With five nodes, the third one counts, and with four nodes, too.',
    ],
    chapter: 'data-store/06-replication.md#when-may-i-say-done',
    scenarios: fc
      .array(counter, { minLength: 3, maxLength: 7 })
      .map((stored) => ({ calls: [{ of: WRITE, name: 'majorityIndex', args: [stored] }] })),
  },
  {
    id: 'write',
    exercise: 'write',
    file: WRITE,
    promise: "`write` returns once the entry is on the leader's disk and safe elsewhere",
    hints: [
      'What has to be true before the client hears that its write is done?',
      'Append the entry, send it to the followers, store it on this node, and wait for isSafe. None of these steps can be left out, not even for a deletion.',
    ],
    chapter: 'data-store/06-replication.md#when-may-i-say-done',
    scenarios: fc
      .record({
        changes: fc
          .array(
            fc.tuple(fc.constantFrom('x', 'Zoe\u0308'), change).map(([key, change]) => ({ key, ...change })),
            { minLength: 1, maxLength: 2 },
          )
          .chain((all) => fc.constantFrom(all, all, [all[0]!, all[0]!])),
        isSafe: int(0, 2),
        pace,
      })
      .map(({ changes, isSafe, pace }) => writes(changes, isSafe > 0, pace)),
    largest: writes(
      Array.from({ length: MANY }, (_, index) => ({
        key: `x${index}`,
        value: index === 0 ? LONG : index,
        deleted: false,
      })),
      true,
      { storeMs: 1, safeMs: 900 },
    ),
    violation: ({ calls, fakes }, scenario) => {
      const [, , , isSafe] = scenario.calls[0]!.args as any[];
      const leadership = scenario.given!.leadership as any;
      const ends = { store: leadership.store.answers[0].after, isSafe: isSafe.answers[0].after };
      const begun = Map.groupBy(fakes, ({ name }) => name);
      const appended = begun.get('append')?.length ?? 0;
      if (appended !== calls.length)
        return {
          expected: 'each write should append an entry of its own',
          seen: `yours appends ${appended} for ${calls.length} writes`,
          hints: [
            'Two clients write the same value to the same key. Which version does each of them get?',
            'Call append for every write, even if another one looks the same.',
          ],
        };
      // Writes can take turns on the disk.
      const longestMs = calls.length * ends.store + ends.isSafe + GRACE_MS;
      for (const [index, { returned, at }] of calls.entries()) {
        if (at !== undefined && at - index > longestMs)
          return {
            expected: 'write should return once its own entry is safe, even if other writes are waiting',
            seen: `yours returns ${Math.round(at - index - ends.store - ends.isSafe)} ms later`,
            hints: [
              "Many clients write at the same time. Does one client's write have to wait for another's?",
              "Call append and isSafe for each write as soon as it arrives. Don't use a queue, a lock, or a limit.",
            ],
          };
        if (!returned) continue;
        for (const [name, ms] of Object.entries(ends)) {
          const began = begun.get(name)?.[index];
          if (began && !isBefore(at!, began.at + ms)) continue;
          return { expected: `write should wait for ${name} before it returns`, seen: "yours doesn't" };
        }
      }
      const appendedAt = begun.get('append')!.at(-1)!.at;
      const isDone = (name: string) => begun.has(name) && begun.get(name)!.at(-1)!.at >= appendedAt;
      const missing = ['sendToFollowers', 'store', 'isSafe'].find((name) => !isDone(name));
      return missing ? { expected: `write should call ${missing}`, seen: "yours doesn't" } : undefined;
    },
    hintsFor: (seen, expected, _scenario, [part]) => {
      const fails = ({ calls }: CallResults) => calls.some(({ threw }) => threw);
      if (part === 'calls' && fails(expected))
        return [
          "The entry is in the leader's log, but not enough nodes confirmed it. Is the write done, or not done?",
          'No one knows yet. If isSafe returns false, throw {mayBeLost|_may_be_lost}, which is a 504.',
        ];
      if (part === 'calls' && fails(seen))
        return [
          'The write became safe in the end. Who decides how long to wait for that?',
          'isSafe returns false when it has waited long enough. Await it without a time limit of your own.',
        ];
      return [
        "append gives the entry its index, which is the write's version. Which entry do you store, wait for, and return?",
        'Use the entry that append returned for all of that, and change nothing in it. The followers need it, too.',
      ];
    },
    view: (outcome) => ({
      calls: resultsOf(outcome),
      // They can be called in any order, and more than once.
      called: [...new Set(outcome.fakes.map(({ name, args }) => `${name} ${inFull(args)}`))].sort(),
    }),
  },
  {
    id: 'takeOver',
    exercise: 'take-over',
    file: TAKE_OVER,
    promise: "`takeOver` accepts only entries that fit its log, and only from this term's leader",
    hints: [
      'The entry before the new ones is missing here, or it is from another term. What would a gap in the log mean?',
      'Compare log.termAt(part.prevIndex) with part.prevTerm. Then merge, and wait for sync before you return true.',
    ],
    chapter: 'data-store/06-replication.md#catching-up',
    scenarios: fc
      .tuple(logs, diskWrite)
      .map(([{ own, currentTerm, part }, write]) => copying(own, currentTerm, part, write)),
    largest: copying(
      [],
      1,
      {
        term: 1,
        prevIndex: 0,
        prevTerm: 0,
        entries: Array.from({ length: MANY }, (_, at) => {
          return { index: at + 1, term: 1, key: 'x', value: at, deleted: false };
        }),
      },
      { after: DISK_MS },
    ),
    violation: ({ calls, fakes }, scenario) => {
      const { after, throws } = diskWriteOf(scenario);
      const sent = (scenario.calls[0]!.args[2] as any).entries;
      const kept = calls.at(-1)!.returned?.length;
      const left = calls[0]!.args[2].entries.length;
      if (left !== sent.length)
        return {
          expected: 'takeOver should leave part as it is, because its caller still needs it',
          seen: `in yours, ${left} of ${sent.length} entries are left`,
          hints: [
            'Which line of your code changes the list of entries that the message brought?',
            "Pass part.entries to log.merge as it is. You don't have to remove entries that are already here.",
          ],
        };
      if (calls[0]!.returned === true && kept < (sent.at(-1)?.index ?? 0))
        return {
          expected: `takeOver should return true only if all ${sent.length} entries are in the log`,
          seen: `in yours, the log ends at entry ${kept}`,
          hints: [
            "The leader hears true, and doesn't send these entries again. Which ones does this node never get?",
            'Pass all of part.entries to log.merge, however many there are.',
          ],
        };
      const early = calls.findIndex(({ returned, at }, index) => {
        const began = scenario.calls[index]!.at!;
        const last = fakes.findLast((fake) => fake.name === 'append' && fake.at < began + 1);
        return returned === true && last && (throws || isBefore(at!, last.at + Number(after)));
      });
      if (early < 0) return undefined;
      if (throws)
        return {
          expected: "takeOver shouldn't return true if the disk is full",
          seen: 'yours does',
          hints: ON_DISK,
        };
      const whose = early === 0 ? 'the entries' : 'entries that arrived just before';
      return {
        expected: `takeOver should return true once ${whose} are on disk`,
        seen: 'yours returns earlier',
        hints: ON_DISK,
      };
    },
    hintsFor: (_seen, _expected, { calls }, path) => {
      const [, currentTerm, part] = calls[0]!.args as any[];
      if (part.term < currentTerm)
        return [
          `This part comes from the leader of term ${part.term}, and the node is in term ${currentTerm}. Does that leader still lead?`,
          'Compare part.term with currentTerm before you do anything else.',
        ];
      if (path[0] !== 'log') return undefined;
      return [
        'An old message can arrive late, when its entries are already here. What should happen to the entries after them?',
        'Keep them, unless the message has an entry with the same index as one here, but with another term. log.merge does that.',
      ];
    },
    // If the disk is slow or full, it can also give up.
    view: (outcome, scenario) => {
      const { after, throws } = diskWriteOf(scenario);
      if (throws || after !== DISK_MS) return {};
      return { calls: resultsOf(outcome).slice(0, -1), log: outcome.calls.at(-1)!.returned };
    },
  },
  {
    id: 'shouldGrantVote',
    exercise: 'grant-vote',
    file: VOTE,
    promise: '`shouldGrantVote` grants one vote per term, and only to a candidate with an up-to-date log',
    hints: [
      'One log is longer, and the other one ends in a later term. Which one could have an acknowledged entry that the other lacks?',
      'The log that ends in a later term is ahead, however short it is. If both end in the same term, the longer one is, and a tie is good enough.',
    ],
    chapter: 'data-store/06-replication.md#who-may-not',
    scenarios: fc
      .record({
        term: counter,
        isOver: int(0, 4),
        votedFor: fc.option(node, { freq: 2 }),
        candidate: node,
        last: fc.tuple(counter, counter),
        terms: int(-1, 1),
        indexes: mostly(int(-1, 1), fc.constantFrom(-MANY_ENTRIES, MANY_ENTRIES)),
      })
      .map(({ term: least, isOver, votedFor, candidate, last: [lastTerm, index], terms, indexes }) => {
        // Nobody gets a vote whose log is behind, so a candidate that already has this one isn't.
        const [later, longer] =
          votedFor === candidate ? [Math.abs(terms), Math.abs(indexes)] : [terms, indexes];
        const voters = lastEntry(lastTerm, index + Math.max(0, -longer));
        const candidates = lastEntry(lastTerm + later, index + Math.max(0, longer));
        // A candidate has just entered its term, so there are no entries from it yet.
        const term = 1 + Math.max(least, voters.lastLogTerm, candidates.lastLogTerm);
        const voter = { term: isOver === 0 ? term + 1 : term, votedFor, ...voters };
        const request = { term, candidate, ...candidates };
        return { calls: [{ of: VOTE, name: 'shouldGrantVote', args: [voter, request] }] };
      }),
    hintsFor: (_seen, _expected, { calls }) => {
      const [voter, request] = calls[0]!.args as any[];
      if (request.term < voter.term)
        return [
          'The voter is in a later term than the candidate. Which of the two elections still matters?',
          'Compare request.term with voter.term first. A candidate from an earlier term gets no vote.',
        ];
      if (voter.votedFor === null) return undefined;
      return [
        'This node has already voted in this term. Which candidate can still get its vote?',
        'Only the one in voter.votedFor: it asks again if the response was lost. Any other candidate gets no vote.',
      ];
    },
  },
  {
    id: 'observeTerm',
    exercise: 'step-down',
    file: 'store/replicated/election',
    promise: '`observeTerm` moves a node to a later term as soon as it hears of one',
    hints: [
      'This node has just heard of a later term. What does it know about its role, its vote, and the leader there?',
      'enterTerm saves the later term, without a vote, and becomeFollower ends the old role, without a leader. Call both right away: the disk can finish later.',
    ],
    chapter: 'data-store/06-replication.md#who-next',
    scenarios: fc
      .record({
        term: counter,
        later: int(-1, 2),
        votedFor: fc.option(node, { freq: 2 }),
        role: fc.constantFrom('leader', 'follower', 'candidate'),
        waitedMs: fc.option(fc.oneof(int(300, 490), fc.constant(CANDIDATE_AT_MS)), { freq: 2 }),
      })
      .map(({ term, later, votedFor, role, waitedMs }) => {
        const remembered = {
          entries: [],
          term,
          votedFor: role === 'follower' ? votedFor : 'node1',
          commitIndex: 0,
        };
        const leader = role === 'leader' ? 'node1' : role === 'follower' ? 'node2' : null;
        const state = create('store/replicated/node-state#NodeState', 'node1', journal, remembered);
        const listener = { elected: fake('elected'), deposed: fake('deposed') };
        const silence = { throws: create('shared/rpc-client#NoAnswer', 'no response'), after: 500 };
        const peers = { names: ['node2', 'node3'], majority: 2, call: fake('call', silence) };
        // Nothing waits for observeTerm, so the state has to be right as soon as it's called.
        const read = (name: string): Call => ({ of: 'state', name, args: [], at: 1 });
        const observe = { of: 'election', name: 'observeTerm', args: [term + later], at: 0 };
        const waits: Call[] = [
          { of: 'election', name: 'start', args: [], at: 0 },
          { ...observe, at: waitedMs ?? 0 },
          { ...read('role'), at: waitedMs === CANDIDATE_AT_MS ? NEXT_ELECTION_BY_MS : ELECTION_BY_MS },
        ];
        return {
          chance: LONG_WAIT,
          given: {
            state: { ...state, set: { role, leader } },
            log: create('store/replicated/replication-log#ReplicationLog', journal, []),
            election: create(
              'store/replicated/election#Election',
              given('state'),
              given('log'),
              peers,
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
      }),
    violation: ({ fakes }, { calls }) => {
      if (calls[0]!.name !== 'start') return undefined;
      const [, { at: observedAt }, { at: endsAt }] = calls as [Call, Call, Call];
      if (fakes.some(({ name, at }) => name === 'call' && at > observedAt! && at < endsAt!)) return undefined;
      const hints: Hints = [
        "A candidate can bring a later term, too. Does a later term prove that there's a leader?",
        "Don't restart or stop the election timer when you enter a later term. A leader's message restarts it, and so does a vote that this node grants.",
      ];
      if (observedAt === CANDIDATE_AT_MS)
        return {
          expected: `a candidate that hears of term ${calls[1]!.args[0]} should start another election if there's still no leader`,
          seen: 'yours never does',
          hints,
        };
      return {
        expected: `a follower that has waited ${calls[1]!.at} ms for a leader should go on waiting when it hears of term ${calls[1]!.args[0]}`,
        seen: 'yours starts over',
        hints,
      };
    },
    hintsFor: (_seen, { fakes }) => {
      if (fakes.some(({ name }) => name === 'append')) return undefined;
      return [
        'Every message brings a term. Is this one news to the node?',
        "Only a term that's later than the node's own changes anything.",
      ];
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
        deposed,
        'what it wrote to disk': saved,
      };
    },
  },
];
