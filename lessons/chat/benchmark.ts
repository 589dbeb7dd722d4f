import type { Benchmark, ClientSocket } from '../../src/verify/authoring.ts';
import { ROOM_BY_SEQUENCER } from './servers.ts';

const ROOM = ROOM_BY_SEQUENCER.chat1;
const HEARD_WITHIN_MS = 200;
const LOOK_EVERY_MS = 5;

/** Alice is on the first server, and Bob on the last. A message is served once he has it. */
export function chatBenchmark(services: readonly string[]): Benchmark {
  return {
    services,
    per: 'post',
    clients(context) {
      const sockets: ClientSocket[] = [];
      const enter = async (user: string, node: string) => {
        const open = sockets.find(({ name, isOpen }) => name === user && isOpen);
        if (open) return open;
        const socket = await context.tryConnect(node, `/ws?userId=${user}`, user);
        socket?.send({ type: 'join', roomId: ROOM });
        if (socket) sockets.push(socket);
        return socket;
      };
      return {
        async request(number) {
          const [bob, alice] = [await enter('bob', services.at(-1)!), await enter('alice', services[0]!)];
          const content = `number ${number}`;
          alice?.send({ type: 'message', roomId: ROOM, content, clientMessageId: content });
          for (let ms = 0; ms < HEARD_WITHIN_MS; ms += LOOK_EVERY_MS) {
            await context.elapse(LOOK_EVERY_MS);
            if (bob?.frames.some(({ body }) => body?.message?.content === content)) return true;
          }
          return false;
        },
        victim: async () => ({ node: services[0]!, isNeeded: true }),
        pushed: () => sockets.reduce((sum, { frames }) => sum + frames.length, 0),
      };
    },
  };
}
