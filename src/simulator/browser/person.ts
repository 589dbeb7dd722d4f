import { createServer } from 'node:http';
import type { ChatClient } from '../../scenario/chat-person.ts';
import { watchScreen } from '../../scenario/chat-screen.ts';

type MakeClient = new (options: {
  server: string;
  userId: string;
  roomId: string;
  heartbeatMs: number;
}) => ChatClient;

/**
 * The program of a person in a chat, which is started like a node: `main.ts person alice garden`. It says whatever the
 * process is told to, and responds to `GET /screen`.
 */
export function personProgram(Client: MakeClient) {
  return {
    create([userId = '', roomId = '']: string[], env: Record<string, string>) {
      const { host } = new URL(env.SERVER!);
      const client = new Client({ server: host, userId, roomId, heartbeatMs: Number(env.HEARTBEAT_MS) });
      const screen = watchScreen(client, userId);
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
