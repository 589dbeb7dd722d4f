/** Each of our systems, and what a write and a read mean there. */
import { on, once } from 'node:events';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { LANGUAGES } from '../src/course/lessons/languages.ts';
import { type Cluster, ours, type System } from './local-cluster.ts';
import { NODES, ourRequests, type Requests, systemsToMeasure } from './raft-clusters.ts';

const VALUE = 'x'.repeat(64);
const ROOMS = 8;

/** Does one thing at a time. Each method returns the response, or undefined if the request failed. */
export interface Client {
  /** Adds an item. */
  write(id: string): Promise<string | undefined>;
  /** Reads the item that it added last. */
  read(id: string): Promise<string | undefined>;
}

export interface Implementation extends System {
  isEtcd?: boolean;
  /** @param number counts the clients, from 0 */
  connect(cluster: Cluster, number: number): Promise<Client>;
}

/**
 * @param folder where to write the solutions
 * @returns the implementations of each system by its name, with TypeScript first
 */
export async function workloads(folder: string): Promise<Record<string, Implementation[]>> {
  const solution = (session: number) => join(folder, String(session));
  for (const session of [2, 3, 5, 7, 10]) await writeSolution(solution(session), session);
  const both = (session: number, words: string[], nodes: string[], connect: Implementation['connect']) =>
    LANGUAGES.map((language) => ({ ...ours(solution(session), language, words, nodes), connect }));
  return {
    queue: both(2, ['workqueue', 'broker'], ['broker'], queueClient),
    'partitioned store': both(3, ['store'], NODES, storeClient(ourRequests('/'))),
    'replicated store': both(5, ['store'], NODES, storeClient(ourRequests('/'))),
    chat: both(7, ['chat'], ['chat1', 'chat2'], chatClient),
    Raft: systemsToMeasure(solution(10)).map((system) => ({ ...system, connect: storeClient(system) })),
  };
}

function storeClient({ put, get }: Requests): Implementation['connect'] {
  return async (cluster) => {
    const leader = await cluster.leader();
    return {
      write: (key) => cluster.ask(leader, put(key, VALUE)),
      read: (key) => cluster.ask(leader, get(key)),
    };
  };
}

/** It's both a producer and a worker. */
async function queueClient(cluster: Cluster, number: number): Promise<Client> {
  const broker = await cluster.leader();
  const post = (path: string, body: unknown) =>
    cluster.ask(broker, { method: 'POST', path, body: JSON.stringify(body) });
  return {
    async write(id) {
      if (!(await post('/task', { id, data: VALUE }))) return undefined;
      const grant = await post('/lease', { worker: `worker${number}` });
      if (!grant) return undefined;
      const { task, leaseId } = JSON.parse(grant);
      return post(`/task/${task.id}/complete`, { leaseId });
    },
    read: (id) => cluster.ask(broker, { method: 'GET', path: `/task/${id}` }),
  };
}

/** Every room has members on both servers. The connection ends with the server. */
async function chatClient(cluster: Cluster, number: number): Promise<Client> {
  const url = cluster.urls[number % 2]!;
  const roomId = `room${Math.floor(number / 2) % ROOMS}`;
  const socket = new WebSocket(`${url}/ws?userId=user${number}`).on('error', () => {});
  const exchange = async (frame: object, expected: string) => {
    if (socket.readyState !== socket.OPEN) return undefined;
    socket.send(JSON.stringify({ ...frame, roomId }));
    for await (const [data] of on(socket, 'message', { close: ['close'] })) {
      const { type } = JSON.parse(data);
      if (type === expected) return String(data);
      if (type === 'error') break;
    }
    return undefined;
  };
  await once(socket, 'open');
  await exchange({ type: 'join' }, 'joined');
  let after = 0;
  return {
    async write(clientMessageId) {
      const ack = await exchange({ type: 'message', content: VALUE, clientMessageId }, 'ack');
      if (ack) after = JSON.parse(ack).message.sequenceNumber - 1;
      return ack;
    },
    read: () => cluster.ask(url, { method: 'GET', path: `/rooms/${roomId}/messages?after=${after}&limit=1` }),
  };
}
