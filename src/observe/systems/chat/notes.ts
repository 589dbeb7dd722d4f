import type { WireMessage } from '../../../stack/wire/protocol.ts';
import { parsed } from '../../../verify/report/timeline.ts';
import type { NoteEvent } from '../../model/events.ts';
import { isCatchUp } from './summary.ts';

/**
 * What a message of the chat means for the story, in a sentence.
 * @param sent its fate has to be known
 */
export function chatNotes(sent: WireMessage): NoteEvent[] {
  const { from, to, path, body, sentAt, deliveredAt, returnedAt } = sent;
  const note = (at: number, node: string, text: string): NoteEvent[] => [
    { type: 'note', at, kind: 'note', node, text },
  ];
  if (isCatchUp(sent) && returnedAt !== null)
    return note(returnedAt, from, `${from} gets what it has missed`);
  if (path !== '/ws') return [];
  const { type, message, userId, status } = Object(parsed(body)) as Record<string, any>;
  if (type === 'close') return note(sentAt, from, `${from} gives up on ${to}`);
  if (deliveredAt === null) return [];
  if (type === 'message' && message) return note(deliveredAt, to, `${to} gets "${message.content}"`);
  return type === 'presence' && status === 'offline'
    ? note(deliveredAt, to, `${to} hears that ${userId} is offline`)
    : [];
}
