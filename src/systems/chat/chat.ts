import type { System } from '../system.ts';
import { describeFrame } from './frames.ts';
import { summarize } from './messages.ts';
import { ChatProbe, type ChatView, chatTable } from './rooms.ts';

/** From this session on, there are several servers. */
const SERVERS_SINCE = 7;

/** What servers keep sending each other. */
const COMPARING = ['/_presence', '/_subscribe'];

/** Sessions 6 and 7: people in rooms, connected to servers by WebSockets. */
export const chat = {
  routineTopics: (session) => [
    'GET /health',
    'ping',
    'pong',
    ...(session < SERVERS_SINCE ? [] : COMPARING.map((path) => `POST ${path}`)),
  ],
  isRoutine: ({ path }) => COMPARING.includes(path),
  deservesWords: ({ path }) => path === '/_subscribe',
  summarize,
  describeFrame,
  probe: () => new ChatProbe(),
  table: chatTable,
} satisfies System<ChatView>;
