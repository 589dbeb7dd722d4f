import { chatClient, type Predict } from '../../src/verify/authoring.ts';
import { count } from '../shared/count.ts';
import { gapsSince, OUTAGES, outageOf } from '../shared/outage.ts';
import { shareOf } from '../shared/share-of.ts';

/** In session 7, chat2 numbers the messages of this room. */
const ROOM = 'dsc-attic';

const SAY_EVERY_MS = 200;
/** How long the clients may take to connect, ms. */
const CONNECTED_WITHIN_MS = 8_000;
/** How long they may take to reconnect after the fault, and to catch up, ms. */
const CAUGHT_UP_WITHIN_MS = 30_000;

const WHY = {
  silence:
    "A message goes from Alice's server to the one that numbers the room's messages, and on to Bob's, and these can be the same. Nothing takes over for a server or a link on that path.",
  online:
    'Bob sees whatever his server last told him. That changes only if the server is running, and finds out that Alice or her server is gone, which can take a whole presence timeout.',
  offline:
    "Bob's server has lost touch with Alice or her server. It can't tell whether she has left or just can't be reached, so it reports her as offline.",
  all: "Frames wait in a connection's buffers, and Alice's client sends a message again if it isn't acknowledged. So the fault delayed her messages at most, and lost none.",
  notAll:
    "An acknowledgment means that a server has the message, not that Bob does. What's said while he's disconnected reaches him only if the server keeps a history, and he has caught up.",
};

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
    /** Once both are connected, Alice says this until Bob hears it. @returns whether he did */
    const getThrough = (text: string, withinMs: number) =>
      cluster.poll(withinMs, () => {
        if (heard.has(text)) return true;
        if (alice.isSettled && bob.isSettled) alice.send(text);
        return false;
      });
    if (!(await cluster.poll(CONNECTED_WITHIN_MS, () => isOnline))) return undefined;
    if (!(await getThrough(`hello ${cluster.id}`, CONNECTED_WITHIN_MS))) return undefined;
    const timeoutMs = Number(cluster.setting(servers.bob, 'PRESENCE_TIMEOUT_MS') ?? 0);
    const timeout = timeoutMs > 0 ? `The presence timeout is ${count(timeoutMs / 1000, 'second')}. ` : '';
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
        {
          ask: `${timeout}After ${count(cluster.lastsMs / 1000, 'second')} of the fault, does Bob see Alice as online?`,
          options: ['yes', 'no'],
        },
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
        await fault.begin();
        const from = Date.now();
        const talking = talk().catch(() => {}); // The code below reports Ctrl-C.
        await fault.lasts();
        const outage = outageOf(gapsSince(from, [...heard.values()]));
        const online = isOnline;
        isOver = true;
        await fault.end();
        await talking;
        // Bob gets messages in order, so whatever he doesn't have after this one is lost.
        await getThrough(`bye ${cluster.id}`, CAUGHT_UP_WITHIN_MS);
        const got = contents.filter((text) => heard.has(text)).length;
        return [
          { ...outage, why: WHY.silence },
          { option: online ? 0 : 1, measured: online ? 'yes' : 'no', why: online ? WHY.online : WHY.offline },
          {
            option: shareOf(got, contents.length),
            measured: `${got} of ${contents.length} messages`,
            why: got === contents.length ? WHY.all : WHY.notAll,
          },
        ];
      },
    };
  };
}
