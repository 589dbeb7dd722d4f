import type { SystemName } from '../course/lessons/lesson.ts';
import { chat } from './chat/chat.ts';
import { consensus } from './consensus/consensus.ts';
import { messaging } from './messaging/messaging.ts';
import { store } from './store/store.ts';
import type { System } from './system.ts';
import { workqueue } from './workqueue/workqueue.ts';

/** The folder `<name>/` has a file `<name>.ts` that exports `<name>`. The book's build relies on that. */
export const SYSTEMS = { messaging, workqueue, store, chat, consensus } satisfies Record<
  SystemName,
  System<{ kind: string }>
>;
