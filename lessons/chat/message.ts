import { type CheckContext, runs, type UncheckedJson } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { isAboutNow } from '../shared/is-about-now.ts';

export interface ChatMessage {
  id: string;
  roomId: string;
  userId: string;
  content: string;
  /** Epoch ms. */
  timestamp: number;
  sequenceNumber: number;
}

/** Checks a message's shape. */
export function readMessage(context: CheckContext, body: UncheckedJson, what: string): ChatMessage {
  const problem = problemOf(body);
  context.expect(problem === undefined, () => ({
    expected: `${what} is a message with id, roomId, userId, content, timestamp, and sequenceNumber`,
    seen: `${problem}: ${brief(body)}`,
  }));
  return fieldsOf(body);
}

/** Expects a list to have exactly these messages. `what` names the request that returned it. */
export function expectMessages(
  context: CheckContext,
  list: unknown,
  wanted: readonly ChatMessage[],
  what: string,
): void {
  context.expect(Array.isArray(list), { expected: `${what} has a list of messages`, seen: brief(list) });
  const [seen, expected] = [list, wanted].map((each) => runs(each.map((one) => one?.sequenceNumber)));
  context.expect(seen === expected, {
    expected: `${what} has the messages ${expected}`,
    seen: `it has ${seen}`,
  });
  for (const [n, message] of wanted.entries())
    context.expectEqual(fieldsOf(list[n]), fieldsOf(message), `message ${message.sequenceNumber} in ${what}`);
}

/** A message without any fields that the contract doesn't have. */
export function fieldsOf({
  id,
  roomId,
  userId,
  content,
  timestamp,
  sequenceNumber,
}: ChatMessage): ChatMessage {
  return { id, roomId, userId, content, timestamp, sequenceNumber };
}

function problemOf(body: UncheckedJson): string | undefined {
  if (typeof body !== 'object' || body === null) return "it isn't an object";
  for (const name of ['id', 'roomId', 'userId', 'content']) {
    if (typeof body[name] !== 'string') return `its "${name}" is ${brief(body[name])}`;
  }
  const { sequenceNumber, timestamp } = body;
  if (!Number.isInteger(sequenceNumber) || sequenceNumber < 1) {
    return `its "sequenceNumber" is ${brief(sequenceNumber)}, not a positive whole number`;
  }
  if (!isAboutNow(timestamp)) {
    return `its "timestamp" is ${brief(timestamp)}, which is not the current time in epoch ms`;
  }
  return undefined;
}
