import * as fc from 'fast-check';
import type { JournalRecord } from '../../../solutions/chat/journal.ts';
import type { ChatMessage, Draft } from '../../../solutions/chat/message.ts';
import type { Rule, Rules } from '../../../src/verify/authoring.ts';
import type { CallsView } from '../../shared/functions.ts';
import {
  type Answer,
  type CallOf,
  type CaseResults,
  create,
  data,
  type FunctionDescription,
  given,
  hasThrown,
  resultOf,
  systemError,
  type TestCase,
} from '../../shared/functions.ts';
import { int, LONGEST_WAIT_MS, MONTH_MS, marked, similarNames, withOnly } from '../../shared/inputs.ts';
import { storage } from '../../shared/objects.ts';
import { message, NOW } from './messages.ts';

interface Submission extends CallOf<'chat/sequence', 'sequence'> {
  draft: Draft;
}

type Restart = CallOf<'room1', 'remember'>;

interface Sequencing extends TestCase {
  calls: (Restart | Submission)[];
  /** How each write ends. */
  write: Answer<'sync'>;
  /** What's on disk from before a restart. */
  record: JournalRecord | undefined;
  submissions: Submission[];
}

/** How long a write takes, in ms. It isn't a whole number, so that nothing else happens at the same moment. */
const DISK_MS = 10.3;

const disk = fc.constantFrom<'fast' | 'slow' | 'full'>('fast', 'fast', 'slow', 'full');

/** A user can say the same thing twice, and messages keep their spaces. */
const CONTENTS = ['Ha', 'Ha', ' \tZoe\u0308  & co.\n', ' '];

/** Users, rooms, and the ids that clients give their messages. */
const participantsOf = (users: readonly string[], rooms: readonly string[], ids: readonly string[]) => ({
  users,
  rooms,
  ids,
});

/** Each client counts its own messages, so two of them can use the same id. */
const groups = fc
  .tuple(fc.constantFrom(...similarNames), fc.subarray(['users', 'rooms', 'ids']))
  .map(([names, unusual]) => ({
    ...participantsOf(['alice', 'bob'], ['r1', 'r2'], ['m1', 'm2', 'm3']),
    ...Object.fromEntries(unusual.map((kind) => [kind, names])),
  }));

/** A draft, with the numbers of its user, room, and id in the cast. It comes some time after the one before. */
const draft = fc.record({
  user: int(0, 1),
  room: fc.constantFrom<number>(0, 0, 1),
  id: int(0, 2),
  gap: fc.constantFrom(0, 0, 0, 3, 8, 8, 25, 61_000, MONTH_MS),
  /** How far somebody has set the clock back, ms. */
  setBack: fc.constantFrom(0, 0, 0, 3_600_000),
});

/** @param earlier the id of a message that alice sent before the server was restarted, as a number in the cast */
function sequencing(
  { users, rooms, ids }: ReturnType<typeof participantsOf>,
  write: Answer<'sync'>,
  drafts: readonly (typeof draft extends fc.Arbitrary<infer T> ? T : never)[],
  earlier?: number,
): Sequencing {
  let at = 1;
  const submissions = drafts.map(({ user, room, id, gap, setBack }): Submission => {
    at += gap;
    const content = CONTENTS[id % CONTENTS.length]!;
    const draft = { roomId: rooms[room]!, userId: users[user]!, content, clientMessageId: ids[id]! };
    return {
      of: 'chat/sequence',
      name: 'sequence',
      args: [given(room === 0 ? 'room1' : 'room2'), data('chat/message#Draft', draft), NOW + at - setBack],
      at,
      draft,
    };
  });
  const record =
    earlier === undefined
      ? undefined
      : data('chat/journal#JournalRecord', {
          message: {
            ...message(1, rooms[0]),
            userId: users[0]!,
            content: CONTENTS[earlier % CONTENTS.length]!,
            timestamp: NOW,
          },
          clientMessageId: ids[earlier]!,
        });
  const description = `room1 reads message 1 from its disk: ${JSON.stringify(users[0])} sent it as ${JSON.stringify(ids[earlier!])}`;
  const restart: Restart = { of: 'room1', name: 'remember', args: [record!], description };
  const room = create('chat/numbered-room#NumberedRoom', given('journal'));
  return {
    given: {
      storage: storage(write),
      journal: create('chat/journal#Journal', given('storage')),
      room1: room,
      room2: room,
    },
    calls: record ? [restart, ...submissions] : submissions,
    // The rules say enough about a full disk.
    rulesOnly: write.throws !== undefined,
    write,
    record,
    submissions,
  };
}

type Sent = readonly [user: string, id: string];

/** Drafts that arrive in one room at the same moment. */
function allAtOnce(drafts: readonly Sent[]): Sequencing {
  const users = [...new Set(drafts.map(([user]) => user))];
  const ids = [...new Set(drafts.map(([, id]) => id))];
  return sequencing(
    participantsOf(users, ['r1'], ids),
    { after: 1.3 },
    drafts.map(([user, id]) => ({
      user: users.indexOf(user),
      id: ids.indexOf(id),
      room: 0,
      gap: 0,
      setBack: 0,
    })),
  );
}

const fromAlice = (count: number) => Array.from({ length: count }, (_, n): Sent => ['alice', `m${n}`]);

const MANY = 1_100;

/**
 * Alice sends many messages. Then come users and ids that look the same once they're joined by a mark. In the end,
 * Alice repeats her first message.
 */
const manyMessages = allAtOnce([...fromAlice(MANY), ...marked, ...fromAlice(1)]);

const partsOfManyMessages = () => [
  ...marked.map(([user, id]) =>
    allAtOnce([
      [user, id],
      [id, user],
    ]),
  ),
  allAtOnce([...fromAlice(MANY), ...fromAlice(1)]),
];

/** Ids are random, so the rules judge them. */
const COMPARED: (keyof ChatMessage)[] = ['roomId', 'userId', 'content', 'timestamp', 'sequenceNumber'];

type View = CallsView & { 'the number of messages that it appended': number };

function viewOfSequence(results: CaseResults, testCase: Sequencing): View {
  const calls = testCase.calls
    .map((call) => resultOf(results.of(call)))
    .map((result) => (result.returned?.id ? { returned: withOnly(result.returned, COMPARED) } : result));
  return { calls, 'the number of messages that it appended': results.callsOf('append').length };
}

const keyOf = ({ roomId, userId, clientMessageId }: Draft) =>
  JSON.stringify([roomId, userId, clientMessageId]);

/** A draft gets the same message as an earlier one if it has the same room, user, and id, and only then. */
const knowsEachDraft: Rule<[CaseResults, Sequencing]> = (yours, { record, submissions }) => {
  const known: { key: string; draft: Draft; got: ChatMessage }[] = [];
  if (record) {
    const { roomId, userId, content } = record.message;
    const draft = { roomId, userId, content, clientMessageId: record.clientMessageId };
    known.push({ key: keyOf(draft), draft, got: record.message });
  }
  for (const submission of submissions) {
    const { returned: got, index: about } = yours.of(submission);
    if (!got?.id) continue;
    const key = keyOf(submission.draft);
    const other = known.find((each) => (each.key === key) !== (each.got.id === got.id));
    known.push({ key, draft: submission.draft, got });
    if (!other) continue;
    const isRepeated = other.key === key;
    const number = other.got.sequenceNumber;
    return {
      expected: `a ${isRepeated ? `repeated draft should get message ${number} again` : 'new draft should get a new message'}`,
      seen: `${isRepeated ? `creates another one, number ${got.sequenceNumber}` : "returns an earlier draft's"}`,
      facts: { earlier: other.draft },
      hint: isRepeated ? '#repeated-draft' : '#new-draft',
      about,
    };
  }
  return undefined;
};

/** When each message was on disk, by its id: once it has been appended and a later sync has ended, ms. */
function timesOnDisk({ fakes }: CaseResults, syncMs: number): Map<string, number> {
  const written = new Map<string, number>();
  let unwritten: string[] = [];
  for (const {
    name,
    at,
    args: [record],
  } of fakes) {
    if (name === 'append') unwritten.push((record as JournalRecord).message.id);
    if (name !== 'sync') continue;
    for (const id of unwritten) written.set(id, at + syncMs);
    unwritten = [];
  }
  for (const id of unwritten) written.set(id, Number.POSITIVE_INFINITY);
  return written;
}

const rules: Rules<[CaseResults, Sequencing]> = {
  "doesn't blame the client for a full disk": ({ calls }, { write }) => {
    const refusal = calls.find(
      (ended) => hasThrown(ended, 'FrameError') && ended.threw?.code !== 'internal',
    )?.threw;
    if (!write.throws || !refusal) return undefined;
    return {
      expected: 'if the disk is full, sequence should throw an error that clients see as "internal"',
      seen: `throws "${refusal.code}"`,
      hint: '#error-changed',
    };
  },
  'throws if the disk is full': (yours, { write, submissions }) => {
    const ended = submissions.map(yours.of).find(({ threw }) => !threw);
    if (!write.throws || !ended) return undefined;
    const about = ended.index;
    const expected = 'sequence should throw if the disk is full';
    if (ended.at === undefined)
      return {
        expected,
        seen: 'waits forever',
        hint: about > 0 ? '#stuck-after-error' : undefined,
        about,
      };
    return { expected, seen: 'returns', hint: '#not-on-disk', about };
  },
  'returns only what is on disk': (yours, { write, submissions }) => {
    const written = timesOnDisk(yours, Number(write.after));
    const ends = submissions.map(yours.of);
    // A message that wasn't written now was on disk before the restart.
    const early = ends.find(({ returned, at }) => returned && (written.get(returned.id) ?? 0) > at! + 0.1);
    if (!early?.returned) return undefined;
    const { returned, at, index: about } = early;
    const earlyMs = Math.round(written.get(returned.id)! - at!);
    const isRepeat = ends.some((each) => each.index < about && each.returned?.id === returned.id);
    return {
      expected: `${isRepeat ? 'even for a repeated draft, ' : ''}sequence should return once message ${returned.sequenceNumber} is on disk`,
      seen: `returns ${Number.isFinite(earlyMs) ? `${earlyMs} ms before that` : 'without syncing it'}`,
      hint: '#not-on-disk',
      about,
    };
  },
  'tells repeated drafts from new ones': knowsEachDraft,
};

export const sequence: FunctionDescription<Sequencing, View> = {
  id: 'sequence',
  exercise: 'sequence',
  file: 'chat/sequence',
  property: '`sequence` gives each message one number, and returns when it is on disk',
  chapter: 'real-time/10-chat-system.md#on-disk',
  testCases: fc
    .tuple(disk, groups, fc.constantFrom(undefined, 0, 1), fc.array(draft, { minLength: 1, maxLength: 8 }))
    .map(([disk, participants, earlier, drafts]) => {
      // Even if they're written one at a time, with two syncs each, all messages must be on disk in the end.
      const slowMs = Math.floor(LONGEST_WAIT_MS / drafts.length / 2) + DISK_MS;
      const after = disk === 'slow' ? slowMs : DISK_MS;
      const answer: Answer<'sync'> = disk === 'full' ? { after, throws: systemError('ENOSPC') } : { after };
      // Before the restart, the disk wasn't full yet, so it would be fine to return that message.
      const known = disk === 'full' ? undefined : earlier;
      return sequencing(participants, answer, drafts, known);
    }),
  largest: manyMessages,
  partsOfLargest: partsOfManyMessages,
  rules,
  view: viewOfSequence,
  hintFor: (_yours, _ours, _testCase, { field }) => {
    if (!field) return undefined;
    return field === 'sequenceNumber' ? '#wrong-number' : '#draft-changed';
  },
  facts: ({ write: { after, throws } }) => ({
    'the disk': throws ? 'is full' : `takes ${Math.round(Number(after))} ms to sync`,
  }),
  untold: ['append'],
};
