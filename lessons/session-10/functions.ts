import * as fc from 'fast-check';
import type { Hints } from '../../src/verify/check.ts';
import type { FunctionCheck, Violation } from '../../src/verify/functions/function-check.ts';
import {
  type Call,
  type CallResults,
  create,
  float,
  resultsOf,
  type Scenario,
} from '../../src/verify/functions/scenario.ts';
import {
  afterCommitting,
  largeNode,
  noEffects,
  type RaftNode,
  raftCall,
  raftNode,
  raftView,
} from '../consensus/raft-nodes.ts';
import { functions as replication } from '../session-09/functions.ts';
import { int, json, lookalikes, mostly } from '../shared/inputs.ts';

const [MACHINE, READS] = ['consensus/state-machine', 'consensus/reads'] as const;

/** Keys that are all different, even though they look alike. */
const similarKeys = ['x', 'X', ' x', 'x\n', 'Zo\u00eb', 'Zoe\u0308', 'constructor', '__proto__'];

const key = mostly(fc.constantFrom('x', 'x', 'y'), fc.constantFrom(...similarKeys));

/** Few values, so that a compare-and-set often finds what it expects. */
const value = fc.oneof(json, fc.constantFrom<unknown>('a', 1, null, { a: 1, b: 2 }, { b: 2, a: 1 }));

const command = fc.oneof(
  fc.record({ key, value }),
  fc.record({ op: fc.constant('put'), key, value }),
  fc.record({ op: fc.constant('delete'), key }),
  fc.record({ op: fc.constant('cas'), key, value, expected: value }),
  fc.record({ op: fc.constant('append'), key, value: fc.constantFrom('a', 'b', '1', ' ', '') }),
);

/** Values that differ only deep inside. */
const nested = [{ a: { b: 0 } }, { a: { b: false } }, { a: { b: null } }, { a: { c: 0 } }, { a: {} }];

/** Python reads 1.0 as a float, and TypeScript as 1, but all copies must agree. */
const numbers = [1, float(1), true, [1], [float(1)], { a: 1 }, { a: float(1) }];

/** Each value is compared with itself and with those that look almost the same. */
const comparisons = [nested, numbers, ...lookalikes].flatMap((few) =>
  few.flatMap((held) =>
    few.map((expected) => [
      { op: 'put', key: 'x', value: held },
      { op: 'cas', key: 'x', value: 'new', expected },
    ]),
  ),
);

const commands = fc.oneof(
  { weight: 9, arbitrary: fc.array(command, { minLength: 1, maxLength: 6 }) },
  { weight: 1, arbitrary: fc.subarray(comparisons, { minLength: 1 }).map((some) => some.flat()) },
);

/** A client's request numbers go up, with gaps and repeats. A client that uses the time as its number skips many. */
const request = fc.record({
  clientId: fc.constantFrom('c1', 'c1', 'c1', 'c1', 'c2', 'c2', 'C1', 'constructor'),
  requestId: fc.oneof(
    { weight: 9, arbitrary: int(0, 4) },
    { weight: 1, arbitrary: fc.constant(3_000_000_000) },
  ),
});

/** The first number that the clients use. Python has one object per number only up to 256. */
const firstRequest = fc.constantFrom(8, 0, 255);

/** Requests of so many clients that a node that remembers only some of them forgets the first one. */
const crowd = Array.from({ length: 1_100 }, (_, index) => {
  return [
    { op: 'put', key: 'y', value: index },
    { clientId: `client${index}`, requestId: 1 },
  ] as const;
});
const retry = [
  { op: 'append', key: 'x', value: 'a' },
  { clientId: 'c1', requestId: 8 },
] as const;
const retryAfterCrowd = [retry, ...crowd, retry];

const machine = { machine: create(`${MACHINE}#StateMachine`) };
const lookUp = (key: string): Call => ({ of: 'machine', name: 'get', args: [key] });

/** Looks up all keys that the commands may have changed. */
function lookUpAll(commands: readonly { key: string }[]): Call[] {
  const isUsual = commands.every(({ key }) => ['x', 'y'].includes(key));
  return [...(isUsual ? ['x'] : similarKeys), 'y'].map(lookUp);
}

/** More keys, and a longer text, than a node that saves memory would keep. A single request can have up to 1 MiB. */
const muchToKeep = [
  { op: 'put', key: 'x', value: 'a' },
  { op: 'append', key: 'x', value: 'b'.repeat(700_000) },
  { op: 'append', key: 'x', value: 'c'.repeat(700_000) },
  ...crowd.map((_, index) => ({ op: 'put', key: `key${index}`, value: index })),
];

const executions = (all: readonly { key: string }[]): Scenario => ({
  given: machine,
  calls: [
    ...all.map((each, index) => ({ of: 'machine', name: 'execute', args: [each, index + 1] })),
    ...lookUpAll(all),
  ],
});

/** The calls of `execute` that deleted a key. If there was no such key, nothing was deleted. */
function deletions({ calls }: CallResults, scenario: Scenario): number[] {
  const keys = new Set<unknown>();
  return scenario.calls.flatMap(({ args: [command] }, index) => {
    const { result, held } = calls[index]!.returned ?? {};
    const { key } = command as { key?: string };
    if (result !== 'done') return [];
    if (held?.exists) keys.add(key);
    return !held?.exists && keys.delete(key) ? [index] : [];
  });
}

/**
 * Leaves out the version of keys that don't exist, because it doesn't matter.
 *
 * @param deleted the calls that return the version of a key that they deleted
 */
function viewOfMachine(outcome: CallResults, deleted: readonly number[] = []): { calls: unknown[] } {
  const calls = resultsOf(outcome).map((result: any, index) => {
    const { returned } = result;
    const held = returned?.held ?? returned;
    if (held && !held.exists && !deleted.includes(index)) delete held.version;
    // The response to a stale request doesn't have to say what the key holds.
    if (returned?.result === 'stale_request') return { returned: { result: 'stale_request' } };
    return returned?.result ? { returned: { result: returned.result, held } } : result;
  });
  return { calls };
}

/** A node with reads that wait for different rounds. Each one began after the one before. */
const reading = fc
  .record({
    node: raftNode('leader', 'leader', 'leader', 'follower').map(afterCommitting),
    rounds: fc.uniqueArray(int(1, 11), { maxLength: 3 }),
    // How many entries have been committed since the last read began, and since the one before.
    since: fc.tuple(int(0, 2), int(0, 2), int(0, 2)),
  })
  .map(({ node, rounds, since }): RaftNode => {
    const possible = rounds.filter((round) => round <= node.round).sort((a, b) => a - b);
    let readIndex = node.commitIndex;
    const reads = possible.toReversed().map((round, index) => {
      readIndex -= since[index]!;
      return { id: possible.length - index, readIndex: Math.max(node.firstIndexOfTerm, readIndex), round };
    });
    return { ...node, reads: reads.toReversed() };
  })
  .chain((node) => fc.constantFrom(node, node, { ...node, round: node.round + 100 }));

/** A read that waits while its leader steps down. Either `becomeFollower` or `confirmReads` refuses it. */
const waitingRead = { id: 5, readIndex: 0, round: 0 };

function judgeSteppingDown(
  { calls: [ended] }: CallResults,
  { calls: [call] }: Scenario,
): Violation | undefined {
  const [node, effects] = [ended!.args[0], ended!.args.at(-1)];
  const known = [...node.reads, ...effects.reads];
  if (known.length >= (call!.args[0] as RaftNode).reads.length) return undefined;
  return {
    expected: 'becomeFollower should keep the reads in node.reads, so that confirmReads can refuse them',
    seen: 'yours drops them, so nobody tells the clients',
    hints: [
      'Clients are waiting for these reads. How do they find out that this node no longer leads?',
      'Leave node.reads as it is. confirmReads is called after every step, and refuses them.',
    ],
  };
}

function withWaitingReads(check: FunctionCheck): FunctionCheck {
  return {
    ...check,
    scenarios: check.scenarios.map(whileReading),
    violation: judgeSteppingDown,
    view: (outcome, scenario) => {
      const view: any = check.view!(outcome, scenario);
      delete view.node.reads;
      delete view.effects.reads;
      return view;
    },
  };
}

function whileReading({ calls: [call] }: Scenario): Scenario {
  const [node, ...others] = call!.args as [RaftNode];
  const reads = node.state === 'leader' ? [waitingRead] : [];
  return { calls: [{ ...call!, args: [{ ...node, reads }, ...others] }] };
}

type Numbered = readonly [command: object, from: { clientId: string; requestId: number } | null];

/** @param first is added to all request numbers */
function applications(commands: readonly Numbered[], first: number): Scenario {
  const entries = commands.map(([each, from], index) => {
    const client = from && { ...from, requestId: first + from.requestId };
    // Between two entries, there may have been many elections.
    return { index: index + 1, term: 10 * index + 1, command: { ...each, ...client } };
  });
  return {
    given: machine,
    calls: [
      ...entries.map((entry) => ({ of: 'machine', name: 'apply', args: [entry] })),
      ...lookUpAll(commands.map(([each]) => each as { key: string })),
    ],
  };
}

/** A client uses a number only for one command. If the number comes again, so does the command. */
function oneCommandEach(commands: readonly Numbered[]): Numbered[] {
  const known = new Map<string, Numbered>();
  return commands.map((numbered) => {
    const [, from] = numbered;
    if (!from) return numbered;
    const request = `${from.clientId} ${from.requestId}`;
    const first = known.get(request) ?? numbered;
    known.set(request, first);
    return first;
  });
}

/** The last request of each client, which it can repeat at any time. */
function lastOfEach(commands: readonly Numbered[]): Numbered[] {
  return [...new Map(commands.map((numbered) => [numbered[1]?.clientId, numbered])).values()];
}

/** A leader with so many waiting reads that a node that saves memory would drop some. */
const busy = largeNode('leader', 0);
const busyReader: RaftNode = {
  ...busy,
  round: 1,
  reads: Array.from({ length: 1_100 }, (_, index) => ({ id: index + 10, readIndex: 1, round: 1 })),
};

const confirm = (node: RaftNode): Scenario => {
  // confirmReads is called after every step, so a node that doesn't lead may have just refused a read.
  const hasRefused = node.state !== 'leader' && node.reads.length === 0;
  const reads = hasRefused ? [{ id: 7, confirmed: false }] : [];
  return { calls: [{ of: READS, name: 'confirmReads', args: [node, { ...noEffects, reads }] }] };
};

interface Answered {
  id: number;
  confirmed: boolean;
}

const byId = (a: Answered, b: Answered) => a.id - b.id;

/** A read can wait for more than it has to, but not for less. */
function judgeRead({ calls: [ended] }: CallResults, { calls: [call] }: Scenario): Violation | undefined {
  const [before, id] = call!.args as [RaftNode, number];
  const [node, effects] = [ended!.args[0], ended!.args.at(-1)];
  const isRefused = effects.reads.some((read: any) => read.id === id && !read.confirmed);
  const waiting = node.reads.find((read: any) => read.id === id);
  if (before.state !== 'leader') {
    if (isRefused) return undefined;
    return {
      expected: 'a node that does not lead should respond to a read with "confirmed": false',
      seen: "yours doesn't",
      hints: [
        "This node can't serve the read. What does the client do if it hears nothing?",
        'Add the id to effects.reads, with confirmed set to false, and change nothing else.',
      ],
    };
  }
  const asked = new Set(effects.send.map(({ to }: any) => to));
  const left = before.peers.find((peer) => !asked.has(peer) && !before.inFlight.has(peer));
  if (asked.size > 0 && left)
    return {
      expected: 'linearizableRead should ask all peers, because some of them may be down',
      seen: `yours leaves out ${left}`,
      hints: [
        'A majority has to respond. Does the leader know which peers will?',
        'Call the provided sendToAll, which asks every peer.',
      ],
    };
  const { commitIndex, firstIndexOfTerm, round } = before;
  // A leader that doesn't know yet what's committed can also refuse.
  if (isRefused && commitIndex < firstIndexOfTerm) return undefined;
  if (!waiting)
    return {
      expected: 'the read should wait in node.reads',
      seen: "yours doesn't",
      hints: [
        'Another leader may have been elected a moment ago. How would this node know?',
        'Add the read to node.reads, and confirm nothing yet. confirmReads does that once a majority has responded.',
      ],
    };
  const known = [...node.reads, ...effects.reads];
  const dropped = before.reads.find(({ id }) => !known.some((read: any) => read.id === id));
  if (dropped)
    return {
      expected: `read ${dropped.id}, which already waits, should stay in node.reads`,
      seen: "yours doesn't",
      hints: [
        'Another client is still waiting for its read. Who will respond to it?',
        'Add the new read to node.reads, and keep all others, no matter how many there are.',
      ],
    };
  const least = Math.max(commitIndex, firstIndexOfTerm - 1);
  if (waiting.readIndex < least) {
    return {
      expected: `with the commitIndex ${commitIndex} and the first entry ${firstIndexOfTerm} of its term, readIndex should be ${Math.max(commitIndex, firstIndexOfTerm)}`,
      seen: `yours is ${waiting.readIndex}`,
      hints: [
        'A new leader has committed nothing yet. What could earlier leaders have acknowledged?',
        'readIndex is commitIndex or firstIndexOfTerm, whichever is later.',
      ],
    };
  }
  if (waiting.round > round && node.round >= waiting.round) return undefined;
  return {
    expected: `the read should wait for round ${round + 1}, which is new`,
    seen: `yours waits for ${waiting.round}`,
    hints: [
      'A peer responded just before the read arrived. Does that prove that this node leads now?',
      'Raise node.round by one for each read, and remember the new round with it. Then ask the peers.',
    ],
  };
}

const alwaysFits: Hints = [
  'Does it matter to this command what the key held before?',
  'put, the default, writes the value, and delete removes the key, whatever was there before. Both return the given version.',
];

const hintsForCommands: Record<string, Hints> = {
  put: alwaysFits,
  delete: alwaysFits,
  cas: [
    'The client says what it expects. Does the key hold exactly that?',
    'If expected is null, the key must not exist. Otherwise, it must exist, and sameJson compares the two values.',
  ],
  append: [
    'The key can hold a text, something else, or nothing at all. What can a client append to?',
    'Add to the end of the text, or of an empty one if the key does not exist. If the key holds anything but a text, the result is "mismatch".',
  ],
};

export const functions: FunctionCheck[] = [
  {
    id: 'execute',
    exercise: 'execute',
    file: MACHINE,
    promise: '`execute` changes a key only if the command fits what it holds',
    hints: [
      'Any text can be a key, even "constructor". Does each key hold what was written to it, and nothing else?',
      'Call the provided get and #write with the key exactly as it is. A key stays until it is deleted.',
    ],
    hintsFor: (seen, expected, { calls }, [, index]) => {
      const [result, right] = [seen, expected].map(
        (outcome) => outcome.calls[Number(index)]!.returned?.result,
      );
      if (result === 'mismatch' && right === 'mismatch')
        return [
          "The command didn't fit. What does the client have to know before it tries again?",
          'Return what the key holds now, and change nothing.',
        ];
      const { name, args } = calls[Number(index)]!;
      return name === 'execute' ? hintsForCommands[(args[0] as { op?: string }).op ?? 'put'] : undefined;
    },
    chapter: 'consensus/15-consensus-system.md#a-log-becomes-a-store',
    scenarios: commands.map((all) => executions(all as { key: string }[])),
    largest: executions(muchToKeep),
    view: (outcome, scenario) => viewOfMachine(outcome, deletions(outcome, scenario)),
  },
  {
    id: 'apply',
    exercise: 'apply-once',
    file: MACHINE,
    promise: '`apply` lets a request take effect only once, no matter how many times it arrives',
    hints: [
      'A client got no response and sends its request again. What should it get this time?',
      'Remember the last request of each client with its outcome, whatever that was. If the same requestId arrives again, even 0, return the same outcome.',
    ],
    hintsFor: (_, expected, { calls }, [, index]) => {
      const commands = calls.map(({ args }) => (args[0] as { command?: Partial<Numbered[1]> }).command);
      const command = commands[Number(index)];
      if (!command) return undefined;
      if (!('clientId' in command))
        return [
          'This command has no request number. Can your code know whether it arrived before?',
          'Without clientId and requestId, execute the command every time.',
        ];
      if (expected.calls[Number(index)]!.returned.result === 'stale_request')
        return [
          'The client has already sent a later request. Is it still waiting for this one?',
          'If requestId is lower than that of the client\'s last request, return "stale_request" and change nothing.',
        ];
      const { clientId, requestId } = command;
      const isRepeated = commands
        .slice(0, Number(index))
        .some((each) => each?.clientId === clientId && each?.requestId === requestId);
      if (isRepeated) return undefined;
      return [
        'This request is new. Why does your code take it for an old one?',
        'Compare requestId with the last one of the same clientId, and compare them as numbers. A client can skip some.',
      ];
    },
    chapter: 'consensus/15-consensus-system.md#did-it-count',
    scenarios: fc
      .tuple(
        fc.array(fc.tuple(command, fc.option(request, { freq: 5 })), { minLength: 1, maxLength: 8 }),
        firstRequest,
        fc.boolean(),
      )
      .map(([drawn, first, areRepeated]) => {
        const commands = oneCommandEach(drawn);
        return applications(areRepeated ? [...commands, ...lastOfEach(commands)] : commands, first);
      }),
    largest: applications(retryAfterCrowd, 0),
    violation: ({ calls }) => {
      const [first, last] = [calls[0]!, calls.at(-3)!].map(({ returned }) => [
        returned?.result,
        returned?.held,
      ]);
      if (calls.length < crowd.length || JSON.stringify(first) === JSON.stringify(last)) return undefined;
      return {
        expected: `a client that repeats its request after those of ${crowd.length} other clients should get the same outcome again`,
        seen: "yours doesn't return it",
        hints: [
          'Many other clients have sent requests since. Can this one still repeat its own?',
          'Keep the last request of every client, no matter how many there are.',
        ],
      };
    },
    view: (outcome) => viewOfMachine(outcome),
  },
  {
    id: 'linearizableRead',
    exercise: 'linearizable-read',
    file: READS,
    promise: '`linearizableRead` makes each read wait for everything that was acknowledged before it',
    hints: [
      'What does a leader have to find out before it can respond to a read?',
      'The read waits for a new round, and for commitIndex or the first entry of this term, whichever is later.',
    ],
    chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
    scenarios: fc
      .tuple(reading, int(7, 9))
      .map(([node, id]) => raftCall('reads', 'linearizableRead', node, id)),
    largest: raftCall('reads', 'linearizableRead', busyReader, 7),
    violation: judgeRead,
  },
  {
    id: 'confirmReads',
    exercise: 'confirm-reads',
    file: READS,
    promise: '`confirmReads` serves the reads that are certain, and only those',
    hints: [
      'A read began in round 3. Which responses prove that this node still led then?',
      "Count this node, and the peers whose answeredRound is the read's round or a later one. The read's readIndex has to be applied, too.",
    ],
    hintsFor: ({ calls: [ended] }, _, { calls: [call] }) => {
      const [before, { reads: answered }] = call!.args as [RaftNode, { reads: unknown[] }];
      const [node, effects] = ended!.args;
      if (effects.reads.length < answered.length)
        return [
          'Another read was refused earlier in the same step. Does its client still hear about it?',
          'Add to effects.reads, and keep what is already in it.',
        ];
      if (before.state !== 'leader')
        return [
          'This node no longer leads. What should the waiting clients hear?',
          'Unless node.state is leader, refuse every waiting read: add it to effects.reads with confirmed set to false.',
        ];
      const isKnown = ({ id }: { id: number }) =>
        [...node.reads, ...effects.reads].some((read) => read.id === id);
      if (!before.reads.every(isKnown))
        return [
          "This read isn't certain yet, but its client is still waiting. When will it get a response?",
          'Keep each read in node.reads until you confirm or refuse it.',
        ];
      const isEarly = ({ id, readIndex }: { id: number; readIndex: number }) =>
        readIndex > before.lastApplied && effects.reads.some((read: any) => read.id === id);
      if (before.reads.some(isEarly))
        return [
          'A majority has responded. Has this node already applied everything that the read must see?',
          'Confirm a read only if lastApplied has reached its readIndex.',
        ];
      return undefined;
    },
    chapter: 'consensus/15-consensus-system.md#is-this-the-newest',
    scenarios: reading.map(confirm),
    largest: confirm({
      ...busyReader,
      commitIndex: 1,
      lastApplied: 1,
      answeredRound: new Map(busy.peers.map((peer) => [peer, 1])),
    }),
    view: (outcome, scenario) => {
      const { node, effects } = raftView(outcome, scenario);
      const ids = node.reads.map(({ id }: { id: number }) => id);
      const answered = effects.reads.map(({ id, confirmed }: Answered) => ({ id, confirmed }));
      return { 'ids in node.reads': ids.sort(), 'effects.reads': answered.sort(byId) };
    },
  },
  ...replication.map((check) => (check.id === 'becomeFollower' ? withWaitingReads(check) : check)),
];
