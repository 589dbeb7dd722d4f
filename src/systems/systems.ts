import type { SystemName } from '../course/lessons/lesson.ts';
import { chat } from './chat/chat.ts';
import type { ChatDetails } from './chat/rooms.ts';
import { consensus } from './consensus/consensus.ts';
import { messaging } from './messaging/messaging.ts';
import { store } from './store/store.ts';
import type { System, SystemTable } from './system.ts';
import { workqueue } from './workqueue/workqueue.ts';

const SYSTEMS = { messaging, workqueue, store, chat, consensus } satisfies Record<SystemName, System<any>>;

/** What matters in a system, according to its nodes. Plain JSON. */
export type SystemView = Parameters<(typeof SYSTEMS)[SystemName]['table']>[0];

/**
 * @param name see `Lesson.system`
 * @throws Error if the course has no such system
 */
export function systemNamed(name: string): System<SystemView> {
  if (!Object.hasOwn(SYSTEMS, name)) throw new Error(`There's no system named "${name}".`);
  return SYSTEMS[name as SystemName];
}

/** The messages that each server and each person has. Undefined if it isn't a chat, or if it doesn't run in a page. */
export function chatDetailsOf(view: SystemView | undefined): ChatDetails | undefined {
  return view?.kind === 'chat' ? view.details : undefined;
}

/** A view as a table, for a terminal or a page. */
export function systemTable(view: SystemView): SystemTable {
  const names = {
    messages: 'messaging',
    queue: 'workqueue',
    ring: 'store',
    replicas: 'store',
    chat: 'chat',
    raft: 'consensus',
  };
  return systemNamed(names[view.kind]).table(view);
}
