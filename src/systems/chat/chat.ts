import type { System } from '../system.ts';
import { describeFrame } from './frames.ts';
import { isCatchUp, messageNotes, summarize } from './messages.ts';
import { findDetails, peopleIn, personAt, roomLogs } from './people.ts';
import { ChatProbe, type ChatView, chatTable } from './rooms.ts';

/** From this session on, the servers know each other. */
const SERVERS_SINCE = 7;

/** What servers keep sending each other. */
const COMPARING = ['/_presence', '/_subscribe'];

/** Sessions 6 and 7: people in rooms, connected to servers by WebSockets. */
export const chat = {
  talks: (_one, _other, session) => session >= SERVERS_SINCE,
  roles: () => [],
  routineTopics: (session) => [
    'GET /health',
    'ping',
    'pong',
    ...(session < SERVERS_SINCE ? [] : COMPARING.map((path) => `POST ${path}`)),
  ],
  isRoutine: ({ path }) => COMPARING.includes(path),
  idleTraffic: COMPARING.map((path) => `POST ${path}`),
  deservesWords: ({ path }) => path === '/_subscribe',
  summarize,
  describeFrame,
  journals: ['chat.log'],
  isBookkeeping: () => false,
  views: ['chat'],
  probe: () => new ChatProbe(),
  inspector: (inside) => ({
    async poll(cluster) {
      const view = await new ChatProbe().poll(cluster);
      return { ...view, details: await findDetails(view, cluster.asker, inside) };
    },
    isNews: isCatchUp,
    messageNotes,
  }),
  // A server may be behind with a room's messages, and with who is there.
  table: chatTable,
  nodeWords({ rooms }, { name }, { state }) {
    const isSequencer = rooms.some(({ sequencer }) => sequencer === name);
    return state.length === 0 && isSequencer ? ['numbers', 'messages'] : state;
  },
  logs: ({ details }, count) => details && roomLogs(details, count),
  people: peopleIn,
  personAt,
  diagramMs: 1_200,
} satisfies System<ChatView>;
