import type { Look, Probe, SystemTable } from '../system.ts';

/** Session 1. Numbers are absent if the node doesn't respond. */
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

  async look({ nodes, asker }: Look): Promise<MessagesView> {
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

export function messagesTable({ nodes }: MessagesView): SystemTable {
  return {
    title: 'Messages handled',
    heads: ['Node', 'Handled', 'Counter', 'Last'],
    rows: nodes.map(({ name, handled, counter, last }) => [name, handled, counter, last]),
  };
}

function counterOf(inbox: readonly Handled[]): number {
  return inbox.reduce((sum, { type, data }) => (type === 'add' ? sum + (data?.n ?? 0) : sum), 0);
}
