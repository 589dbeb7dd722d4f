/** Our systems, behind one interface, so that an attack works on all of them. They run with their default timeouts. */
import { ChatClient } from '../../lessons/chat/client.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../lessons/chat/servers.ts';
import { Cluster } from '../../lessons/shared/cluster.ts';
import { NODES } from '../../lessons/store/nodes.ts';
import type { UncheckedJson } from '../../src/machine/json.ts';
import type { Check, CheckContext } from '../../src/verify/check.ts';

export interface System extends Pick<Check, 'services' | 'settings'> {
  name: string;
  session: number;
  /** Waits until the system is ready. */
  connect(context: CheckContext): Promise<Client>;
}

/** If a request fails in any of these methods, so does the check. */
export interface Client {
  /** The node that it talks to: the leader, if there is one. */
  node: string;
  /** Another node, which the system can do without. */
  spare: string;
  write(key: string, value: string): Promise<void>;
  /** Reads something at `node`, in the default way. */
  read(key: string): Promise<void>;
  /** The value according to every kind of read, at every node that has data. */
  readEverywhere(key: string): Promise<Record<string, unknown>>;
  /** Only for systems with elections. */
  expectSameLeader?(): Promise<void>;
}

export interface Store extends System {
  /** What comes before a key in a path. */
  prefix: string;
  /** The query for each kind of read. */
  reads: readonly string[];
  replication: 'leader' | 'leaderless';
}

export const ROOM = ROOM_BY_SEQUENCER.chat1;

export const QUEUE: System = {
  name: 'queue',
  session: 2,
  services: ['broker', 'worker1', 'worker2', 'worker3'],
  async connect(context) {
    const broker = context.node('broker');
    return {
      node: 'broker',
      spare: 'worker1',
      write: async (id, data) =>
        context.expectStatus(await broker.call('POST', '/task', { id, data }), 201, 'a task'),
      read: async () => context.expectStatus(await broker.call('GET', '/stats'), 200, 'a read'),
      readEverywhere: async (id) => ({ broker: (await broker.call('GET', `/task/${id}`)).body.result }),
    };
  },
};

export const CHAT: System = {
  name: 'chat',
  session: 7,
  services: SERVERS,
  async connect(context) {
    const alice = await ChatClient.enter(context, 'chat1', 'alice', ROOM);
    await ChatClient.enter(context, 'chat2', 'bob', ROOM);
    const history = async (server: string): Promise<UncheckedJson[]> => {
      const response = await context.node(server).call('GET', `/rooms/${ROOM}/messages`);
      context.expectStatus(response, 200, `the history at ${server}`);
      return response.body;
    };
    const contentAt = async (server: string, key: string) =>
      new Map<string, string>((await history(server)).map(({ content }) => content.split('='))).get(key);
    return {
      node: 'chat1',
      spare: 'chat2',
      write: async (key, value) => void (await alice.say(ROOM, `${key}=${value}`)),
      read: async () => void (await history('chat1')),
      readEverywhere: async (id) => ({
        chat1: await contentAt('chat1', id),
        chat2: await contentAt('chat2', id),
      }),
    };
  },
};

export const RAFT = store({
  name: 'Raft',
  session: 10,
  prefix: '/kv/',
  reads: ['?local=true', ''],
  replication: 'leader',
});

export const STORES: readonly Store[] = [
  ...['cp', 'ap'].map((MODE) => partitionedStore({ MODE, REPLICAS: '3' })),
  store({
    name: 'replicated store',
    session: 5,
    prefix: '/',
    reads: ['eventual', 'session', 'quorum', 'strong'].map((level) => `?consistency=${level}`),
    replication: 'leader',
  }),
  RAFT,
];

export const SYSTEMS: readonly System[] = [QUEUE, ...STORES, CHAT];

export function partitionedStore(settings: Record<string, string>): Store {
  const name = `partitioned store in ${settings.MODE}`;
  return store({ name, session: 3, settings, prefix: '/', reads: [''], replication: 'leaderless' });
}

function store(described: Omit<Store, 'services' | 'connect'>): Store {
  const { prefix, reads, replication } = described;
  const connect = async (context: CheckContext): Promise<Client> => {
    const cluster = new Cluster(context, NODES);
    const leader = replication === 'leader' ? await cluster.leader() : undefined;
    const node = leader?.node ?? 'node1';
    return {
      node,
      spare: NODES.find((other) => other !== node)!,
      async write(key, value) {
        context.expectStatus(await context.node(node).call('PUT', prefix + key, { value }), 200, 'a write');
      },
      async read(key) {
        context.expectStatus(await context.node(node).call('GET', prefix + key), [200, 404], 'a read');
      },
      async readEverywhere(key) {
        const values: Record<string, unknown> = {};
        // This comes first, because a read would repair the copies.
        for (const each of replication === 'leaderless' ? NODES : []) {
          const entries: UncheckedJson[] = (await context.node(each).call('GET', '/_local')).body;
          values[`${each}'s own copy`] = entries.find(
            (entry) => entry.key === decodeURIComponent(key),
          )?.value;
        }
        for (const query of reads) {
          for (const each of NODES) {
            const response = await context.node(each).call('GET', prefix + key + query);
            context.expectStatus(response, [200, 404], `GET ${prefix}${key}${query} at ${each}`);
            values[each + query] = response.body.value;
          }
        }
        return values;
      },
      async expectSameLeader() {
        if (leader) context.expectEqual(await cluster.leader({ among: [node] }), leader, 'the leader');
      },
    };
  };
  return { ...described, services: NODES, connect };
}

export async function expectEverywhere(
  context: CheckContext,
  client: Client,
  key: string,
  value: unknown,
): Promise<void> {
  for (const [where, found] of Object.entries(await client.readEverywhere(key))) {
    context.expectEqual(found, value, `"${key}" at ${where}`);
  }
}
