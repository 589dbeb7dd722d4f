import type { Lesson } from '../../course/lessons/lesson.ts';
import { type ChatDetails, ChatProbe, type ChatView, chatTable } from './chat/chat.ts';
import { MessagesProbe, type MessagesView, messagesTable } from './messaging/messages.ts';
import { QueueProbe, type QueueView, queueTable } from './queue/queue.ts';
import { RaftProbe, type RaftView, raftTable } from './raft/raft.ts';
import { ReplicasProbe, type ReplicasView, replicasTable } from './store/replicas.ts';
import { RingProbe, type RingView, ringTable } from './store/ring.ts';
import type { Probe, SystemTable } from './system.ts';

/** What matters in each system, according to its nodes. Plain JSON. */
export type SystemView = MessagesView | QueueView | RingView | ReplicasView | ChatView | RaftView;

/** From this session on, the store has a leader and replicas. */
const REPLICATED_SINCE = 4;

/** From this session on, the store's nodes respond to `GET /_lag`. */
const LAG_SINCE = 5;

/** The probe for a session's system; undefined if there's nothing to see besides its nodes. */
export function probeFor({
  system,
  number,
}: Pick<Lesson, 'system' | 'number'>): Probe<SystemView> | undefined {
  switch (system) {
    case 'messaging':
      return new MessagesProbe();
    case 'workqueue':
      return new QueueProbe();
    case 'store':
      return number < REPLICATED_SINCE ? new RingProbe() : new ReplicasProbe(number >= LAG_SINCE);
    case 'chat':
      return new ChatProbe();
    case 'consensus':
      return new RaftProbe();
    default:
      return undefined;
  }
}

/** The messages that each server and each person has. Undefined if it isn't a chat, or if it doesn't run in a page. */
export function chatDetailsOf(view: SystemView | undefined): ChatDetails | undefined {
  return view?.kind === 'chat' ? view.details : undefined;
}

/** A view as a table, for a terminal or a page. */
export function systemTable(view: SystemView): SystemTable {
  switch (view.kind) {
    case 'messages':
      return messagesTable(view);
    case 'queue':
      return queueTable(view);
    case 'ring':
      return ringTable(view);
    case 'replicas':
      return replicasTable(view);
    case 'chat':
      return chatTable(view);
    case 'raft':
      return raftTable(view);
  }
}
