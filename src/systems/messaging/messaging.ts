import { type SystemTable, shorten, UNKNOWN, type Violation } from '../display.ts';
import {
  type Fields,
  type ParsedMessage,
  plainSummary,
  resultWords,
  type Summary,
  words,
} from '../message.ts';
import type { PolledCluster, Probe } from '../probe.ts';
import type { System } from '../system.ts';

/** Session 1: nodes that send each other messages until they're acknowledged. */
export const messaging = {
  talks: () => true,
  roles: () => [],
  routineTopics: () => [],
  isRoutine: () => false,
  idleTraffic: [],
  summarize,
  journals: [],
  isBookkeeping: () => false,
  views: ['messages'],
  probe: () => new MessagesProbe(),
  inspector: () => new MessagesProbe(),
  violations: handledTwice,
  table: messagesTable,
  nodeWords({ nodes }, node, { state }) {
    const counter = nodes.find(({ name }) => name === node.name)?.counter;
    return counter === undefined ? state : [...state, `counter ${counter}`];
  },
  diagramMs: 2_400,
} satisfies System<MessagesView>;

/** `add 1 to node2` from a client, and `add 1, id 9a61` between nodes. All copies of a message have the same id. */
function summarize(message: ParsedMessage): Summary {
  const { path, request, response } = message;
  const content = contentOf(request);
  const reply = words`counter ${response.reply?.counter}`;
  if (path === '/send')
    return { request: content && words`${content} to ${request.to}`, response: resultWords(message, reply) };
  if (path !== '/message') return plainSummary(message);
  return {
    request: content && words`${content}, id ${request.id?.toString().slice(0, 4)}`,
    response: reply,
  };
}

function contentOf({ type, data }: Fields): string {
  return type === 'add' ? words`add ${data?.n}` : words`${type}`;
}

/** Numbers are absent if the node doesn't respond. */
export interface MessagesView {
  kind: 'messages';
  nodes: {
    name: string;
    handled?: number;
    counter?: number;
    last?: string;
    /** The latest id that its inbox has more than once. */
    repeatedId?: string;
  }[];
}

interface Handled {
  id: string;
  type: string;
  from: string;
  data?: { n?: number; ms?: number };
}

/** How many messages a node remembers. If it has handled more, its counter is unknown. */
const INBOX_SIZE = 10_000;

/** How many characters of an id a sentence shows. */
const ID_LENGTH = 9;

/** What each node has handled. */
export class MessagesProbe implements Probe<MessagesView> {
  readonly askGivenCodeOnly = true;

  async poll({ nodes, asker }: PolledCluster): Promise<MessagesView> {
    const rows = nodes.map(async ({ name, responds }) => {
      const inbox = responds ? await asker.ask<Handled[]>(name, '/inbox') : undefined;
      if (!Array.isArray(inbox)) return { name };
      const last = inbox.at(-1);
      const isComplete = inbox.length < INBOX_SIZE;
      const repeatedId = isComplete ? repeatedIn(inbox) : undefined;
      return {
        name,
        handled: inbox.length,
        ...(isComplete && { counter: counterOf(inbox) }),
        ...(repeatedId !== undefined && { repeatedId }),
        ...(last && { last: `${last.type} from ${last.from}` }),
      };
    });
    return { kind: 'messages', nodes: await Promise.all(rows) };
  }
}

/** Only the first copy of a message is handled. */
function handledTwice({ nodes }: MessagesView): Violation[] {
  const guilty = nodes.filter(({ repeatedId }) => repeatedId !== undefined);
  const [first] = guilty;
  if (!first) return [];
  const text = `${first.name} has handled the message ${shorten(first.repeatedId!, ID_LENGTH)} more than once.`;
  const chapter = 'fundamentals/02-message-passing.md#duplicates';
  return [{ text, chapter, places: guilty.map(({ name }) => ({ node: name })) }];
}

/** A message whose handling has failed may be handled again, so only those that can't fail count. */
function repeatedIn(inbox: readonly Handled[]): string | undefined {
  const ids = inbox.filter(cannotFail).map(({ id }) => id);
  const copies = [...Map.groupBy(ids, (id) => id).values()];
  return copies.findLast((same) => same.length > 1 && typeof same[0] === 'string')?.[0];
}

function cannotFail(message: Handled): boolean {
  if (message?.type === 'slow') return typeof message.data?.ms === 'number';
  return message?.type === 'echo' || isAddition(message);
}

function isAddition(message: Handled): boolean {
  return message?.type === 'add' && typeof message.data?.n === 'number';
}

function messagesTable({ nodes }: MessagesView): SystemTable {
  return {
    title: 'Messages handled',
    heads: ['Node', 'Handled', 'Counter', 'Last'],
    rows: nodes.map(({ name, handled, counter = UNKNOWN, last = '' }) => {
      if (handled === undefined) return [name, UNKNOWN, UNKNOWN, UNKNOWN];
      return [name, handled < INBOX_SIZE ? handled : `${handled} or more`, counter, last];
    }),
  };
}

function counterOf(inbox: readonly Handled[]): number {
  return inbox.filter(isAddition).reduce((sum, { data }) => sum + data!.n!, 0);
}
