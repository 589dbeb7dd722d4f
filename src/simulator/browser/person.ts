import { createServer } from 'node:http';

/** The course's own client: `solutions/chat/page/chat-client.js`. */
interface Client extends EventTarget {
  start(): void;
  stop(): void;
  send(content: string): void;
}

type MakeClient = new (options: {
  server: string;
  userId: string;
  roomId: string;
  heartbeatMs: number;
}) => Client;

/** A message in the chat's room. */
export interface ChatMessage {
  sequenceNumber: number;
  userId: string;
  content: string;
}

/** What a person in a chat sees. */
export interface Screen {
  /** `connecting`, `joined`, `waiting` */
  state: string;
  messages: ChatMessage[];
  /** The others who are in the room, as far as the client knows. */
  present: string[];
  /** What hasn't been acknowledged yet. */
  unsent: string[];
}

/**
 * The program of a person in a chat, which is started like a node: `main.ts person alice garden`. It says whatever the
 * process is told to, and responds to `GET /screen`.
 */
export function personProgram(ChatClient: MakeClient) {
  return {
    create([userId = '', roomId = '']: string[], env: Record<string, string>) {
      const { host } = new URL(env.SERVER!);
      const client = new ChatClient({ server: host, userId, roomId, heartbeatMs: Number(env.HEARTBEAT_MS) });
      const screen: Screen = { state: 'connecting', messages: [], present: [], unsent: [] };
      const on = (type: string, show: (detail: any) => void) =>
        client.addEventListener(type, (event) => show((event as CustomEvent).detail));
      on('status', ({ state }) => {
        screen.state = state;
      });
      on('message', (message) => screen.messages.push(message));
      on('presence', (people: { userId: string; status: string }[]) => {
        const online = people.filter(({ status }) => status === 'online');
        screen.present = online.map(({ userId }) => userId).filter((other) => other !== userId);
      });
      on('outbox', (messages: { content: string }[]) => {
        screen.unsent = messages.map(({ content }) => content);
      });
      return {
        start: async () => {
          createServer((_request, response) => response.end(JSON.stringify(screen))).listen(Number(env.PORT));
          process.on('message', (content) => client.send(String(content)));
          client.start();
        },
        stop: async () => client.stop(),
      };
    },
  };
}
