import {
  type Check,
  type CheckContext,
  type Hints,
  runs,
  type Step,
  withHints,
} from '../../../src/verify/authoring.ts';
import { ChatClient, type Joined } from '../../chat/client.ts';
import { expectHistory, readPage } from '../../chat/history.ts';
import { roomOf } from '../../chat/sequencer.ts';
import { SERVERS } from '../../chat/servers.ts';
import { longTimeouts } from '../../chat/settings.ts';

/** One more message than a server sends the other at once. */
const ALL = 101;
const LATEST = 50;
/** How many more messages are sent while the other server has no clients. */
const LATER = 3;
/** Long enough for a request to arrive, ms. */
const STEP_MS = 50;

/** What a client has, and what it should get: from this number to the last one. */
const CASES: [after: number | undefined, first: number][] = [
  [0, 1],
  [1, 2],
  [9, 10],
  [10, 11],
  [ALL - 1, ALL],
  [ALL, ALL + 1],
  [undefined, ALL - LATEST + 1],
];

const COPY: Hints = [
  "chat2 doesn't number this room. Where does it get the messages, and how does it know that it has all of them?",
  "The copy takes a message only if it's the next one. It's up to date once it has the last one that the sequencer named.",
];

export const check: Check = {
  id: 'what-was-missed',
  property: 'Joining with "after" brings exactly the messages you missed, and without it, the last 50',
  hints: [
    'What does the client already have, and which message should come first?',
    '"after" is the last number that the client already has. The client gets all later messages, or without "after", only the latest ones.',
  ],
  chapter: 'real-time/10-chat-system.md#what-did-i-miss',
  live: 'a real client comes back to real servers',
  services: SERVERS,
  settings: longTimeouts,
  async run(context: CheckContext) {
    // chat1 numbers this room, so chat2 has to get the history from it.
    const { room, last } = await roomOf(context, 'chat1');
    const alice = await ChatClient.enter(context, 'chat1', 'alice', room);
    await Promise.all(Array.from({ length: ALL - last }, (_, n) => alice.say(room, `${n}`)));
    await expectAllCases(context, 'chat1', room);
    await withHints(COPY, () => expectAllCases(context, 'chat2', room));
    for (let n = 1; n <= LATER; n++) await alice.say(room, `while the other server has no clients, ${n}`);
    await withHints(COPY, () => expectHistory(context, room, ALL + LATER));
    await expectNoOldFetch(context, alice, room, ALL + LATER);
    context.fact(`${CASES.length} ways to ask for missed messages, at both servers`);
  },
};

async function expectAllCases(context: CheckContext, server: string, room: string): Promise<void> {
  await Promise.all(CASES.map(([after, first]) => expectFrom(context, server, room, after, first)));
  await expectOverHttp(context, server, room);
  await expectFutureIsEmpty(context, server, room);
}

async function expectFrom(
  context: CheckContext,
  server: string,
  room: string,
  after: number | undefined,
  first: number,
): Promise<void> {
  const late = await ChatClient.connect(context, server, 'lara');
  const joined = await late.join(room, after);
  const request =
    after === undefined ? 'a client that joins without "after"' : `a client that joins with after ${after}`;
  expectSpan(
    context,
    joined,
    late.frameWith(joined),
    first,
    `the history of ${room} that ${request} gets at ${server}`,
  );
  late.socket.close();
}

function expectSpan(context: CheckContext, joined: Joined, frame: Step, first: number, what: string): void {
  const numbers = joined.messages.map(({ sequenceNumber }) => sequenceNumber);
  const wanted = Array.from({ length: ALL - first + 1 }, (_, n) => first + n);
  context.expect(numbers.join() === wanted.join(), {
    expected: `${what} is ${runs(wanted)}`,
    seen: runs(numbers),
    shownBy: [frame],
  });
  context.expectEqual(joined.sequenceNumber, ALL, `the sequenceNumber with ${what}`);
}

async function expectOverHttp(context: CheckContext, server: string, room: string): Promise<void> {
  const page = await readPage(context, server, room, 9, 5);
  const numbers = page.map(({ sequenceNumber }) => sequenceNumber);
  const what = `the numbers of GET /rooms/${room}/messages?after=9&limit=5 at ${server}`;
  context.expectEqual(numbers, [10, 11, 12, 13, 14], what);
}

/** A response that was already on its way when a client asked can't bring the copy up to date for that client. */
async function expectNoOldFetch(
  context: CheckContext,
  alice: ChatClient,
  room: string,
  last: number,
): Promise<void> {
  const fetches = { from: 'chat2', to: 'chat1', path: '/_subscribe', contains: room };
  const held = await context.proxy.intercept({ ...fetches, action: 'hold-response', times: 1 });
  const read = () => readPage(context, 'chat2', room, last, 1);
  const readLater = async () => {
    await context.elapse(STEP_MS);
    await alice.say(room, 'between two reads');
    await context.elapse(STEP_MS);
    const [page] = await Promise.all([read(), context.elapse(STEP_MS).then(() => held.remove())]);
    return page;
  };
  const [, page] = await Promise.all([read(), readLater()]);
  context.expect(page.length === 1, {
    expected: `chat2 lists message ${last + 1} of ${room}, which was acknowledged before the client asked`,
    seen: `its list ends at ${last}`,
    hints: [
      'chat2 was still waiting for an earlier /_subscribe when the client asked. How old is what that response says?',
      'A reader needs a /_subscribe that was sent after it asked.',
    ],
  });
}

/** A client that claims to have messages that don't exist yet gets nothing, and does no harm. */
async function expectFutureIsEmpty(context: CheckContext, server: string, room: string): Promise<void> {
  const early = await ChatClient.connect(context, server, 'earl');
  const { messages } = await early.join(room, 999);
  context.expectEqual(
    messages,
    [],
    `the messages for a client that joins ${room} at ${server} with after 999`,
  );
  await early.ping();
  early.socket.close();
}
