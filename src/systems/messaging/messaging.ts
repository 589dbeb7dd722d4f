import { type SystemTable, UNKNOWN } from '../display.ts';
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
  summarize,
  views: ['messages'],
  probe: () => new MessagesProbe(),
  inspector: () => new MessagesProbe(),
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
  nodes: { name: string; handled?: number; counter?: number; last?: string }[];
}

interface Handled {
  type: string;
  from: string;
  data?: { n?: number };
}

/** How many messages a node remembers. If it has handled more, its counter is unknown. */
const INBOX_SIZE = 10_000;

/** What each node has handled. */
export class MessagesProbe implements Probe<MessagesView> {
  readonly askGivenCodeOnly = true;

  async poll({ nodes, asker }: PolledCluster): Promise<MessagesView> {
    const rows = nodes.map(async ({ name, responds }) => {
      const inbox = responds ? await asker.ask<Handled[]>(name, '/inbox') : undefined;
      if (!Array.isArray(inbox)) return { name };
      const last = inbox.at(-1);
      return {
        name,
        handled: inbox.length,
        ...(inbox.length < INBOX_SIZE && { counter: counterOf(inbox) }),
        ...(last && { last: `${last.type} from ${last.from}` }),
      };
    });
    return { kind: 'messages', nodes: await Promise.all(rows) };
  }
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
  return inbox.reduce((sum, { type, data }) => (type === 'add' ? sum + (data?.n ?? 0) : sum), 0);
}
