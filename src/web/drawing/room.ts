import type { ChatDetails } from '../../systems/chat/rooms.ts';
import { escapeHtml } from './escape-html.ts';

/** How wide most messages are, px. */
const MESSAGE_WIDTH = 68;

/** Explains the messages. */
export const ROOM_LEGEND =
  '<p class="legend"><span class="committed">has this message</span> <span class="differs">doesn\'t have it</span></p>';

/** A server or a person, and the messages that they have. */
interface Reader {
  name: string;
  has: (number: number) => boolean;
  /** The numbers of messages that a server holds until it has the ones before. */
  early?: readonly number[];
  /** Messages that a person has sent and that haven't been acknowledged. */
  unsent?: readonly string[];
}

/** The servers that keep the room's messages, and the people who see them. */
function readersIn({ copies, people }: ChatDetails): Reader[] {
  const servers = copies.map(({ server, last, early }) => {
    return { name: server, has: (number: number) => number <= last, early };
  });
  const others = people.map(({ name, messages, unsent }) => {
    const seen = new Set(messages.map(({ sequenceNumber }) => sequenceNumber));
    return { name, has: (number: number) => seen.has(number), unsent };
  });
  return [...servers, ...others];
}

/**
 * The latest messages in the room as each reader has them, as lists in HTML by name. They begin at the same number, so
 * that they can be compared.
 * @param width how much room there is, px
 */
export function roomHtml(details: ChatDetails, width = 480): Map<string, string> {
  const all = [...details.kept, ...details.people.flatMap(({ messages }) => messages)];
  const byNumber = new Map(all.map((message) => [message.sequenceNumber, message]));
  const last = Math.max(0, ...byNumber.keys());
  const first = Math.max(1, last - Math.floor(width / MESSAGE_WIDTH) + 1);
  const latest = [...byNumber.values()]
    .filter(({ sequenceNumber }) => sequenceNumber >= first)
    .sort((one, other) => one.sequenceNumber - other.sequenceNumber);
  const lists = readersIn(details).map(({ name, has, early = [], unsent = [] }) => {
    const items = latest.map(({ sequenceNumber: number, userId, content }) => {
      if (has(number)) return item('committed', content, `${number} ${userId}`);
      return early.includes(number) ? item('', content, `${number} held`) : item('differs', '–', `${number}`);
    });
    items.push(...unsent.map((content) => item('', content, 'no ack')));
    const html = `<ol class="cluster-log" aria-label="Messages at ${escapeHtml(name)}">${items.join('')}</ol>`;
    return [name, html] as const;
  });
  return new Map(lists);
}

function item(name: string, content: string, about: string): string {
  return `<li class="${name}"><b>${escapeHtml(content)}</b><small>${escapeHtml(about)}</small></li>`;
}
