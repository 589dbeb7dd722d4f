import { chatClient, type Predict } from '../../src/verify/authoring.ts';
import { OUTAGES, outageSince } from '../shared/outage.ts';

/** In session 7, chat2 numbers the messages of this room. */
const ROOM = 'dsc-attic';

const SAY_EVERY_MS = 200;
/** How long a client may take to connect, and to send the messages that were waiting, ms. */
const SETTLED_WITHIN_MS = 8_000;
const LAST_MESSAGES_MS = 500;

/**
 * Alice talks to Bob.
 * @param serverOfBob the number of his server; Alice is on the first one
 */
export function chatPredictions(serverOfBob: number): Predict {
  return async (cluster) => {
    const servers = { alice: cluster.nodes[0]!, bob: cluster.nodes[serverOfBob]! };
    const join = async (userId: 'alice' | 'bob') => {
      const client = await chatClient(cluster.stack, { node: servers[userId], userId, roomId: ROOM });
      cluster.atEnd(() => client.stop());
      client.start();
      return client;
    };
    const [alice, bob] = [await join('alice'), await join('bob')];
    const heard = new Map<string, number>();
    let isOnline = false;
    bob.addEventListener('message', (event) => {
      heard.set((event as CustomEvent).detail.content, Date.now());
    });
    bob.addEventListener('presence', (event) => {
      const people: { userId: string; status: string }[] = (event as CustomEvent).detail;
      isOnline = people.some(({ userId, status }) => userId === 'alice' && status === 'online');
    });
    const settle = async (isSettled: () => boolean) => {
      const deadline = Date.now() + SETTLED_WITHIN_MS;
      while (!isSettled() && Date.now() < deadline) await cluster.elapse(100);
      return isSettled();
    };
    if (!(await settle(() => isOnline))) return undefined;
    const greeting = `hello ${cluster.id}`;
    alice.send(greeting);
    if (!(await settle(() => heard.has(greeting)))) return undefined;
    const where =
      servers.alice === servers.bob
        ? `Alice and Bob are both on ${servers.bob}.`
        : `Alice is on ${servers.alice} and Bob is on ${servers.bob}.`;
    return {
      questions: [
        {
          ask: `${where} She says something five times a second. How long does he hear nothing?`,
          options: OUTAGES,
        },
        { ask: 'At the end of the fault, does Bob see Alice as online?', options: ['yes', 'no'] },
        {
          ask: 'Once the fault is undone, how much of what Alice said does Bob get?',
          options: ['nothing', 'some of it', 'all of it'],
        },
      ],
      async measure(fault) {
        const contents: string[] = [];
        let isOver = false;
        const talk = async () => {
          while (!isOver) {
            const text = `${contents.length + 1} (${cluster.id})`;
            contents.push(text);
            alice.send(text);
            await cluster.elapse(SAY_EVERY_MS);
          }
        };
        const talking = talk().catch(() => {}); // The code below reports Ctrl-C.
        const from = Date.now();
        await fault.begin();
        await fault.lasts();
        const outage = outageSince(from, [...heard.values()]);
        const online = isOnline;
        await fault.end();
        isOver = true;
        await talking;
        await settle(() => alice.isSettled);
        await cluster.elapse(LAST_MESSAGES_MS);
        const got = contents.filter((text) => heard.has(text)).length;
        return [
          outage,
          { option: online ? 0 : 1, measured: online ? 'yes' : 'no' },
          {
            option: got === 0 ? 0 : got < contents.length ? 1 : 2,
            measured: `${got} of ${contents.length} messages`,
          },
        ];
      },
    };
  };
}
