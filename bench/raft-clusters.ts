/** The three-node clusters to measure: our Raft in both languages, and etcd. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { encode, Gateway } from '../accuracy/etcd/gateway.ts';
import { LANGUAGES } from '../src/course/lessons/languages.ts';
import { freePorts } from '../src/stack/ports.ts';
import { type Asked, ELECTION_MS, HEARTBEAT_MS, ours, type System, WITHIN_MS } from './local-cluster.ts';

export const NODES = ['node1', 'node2', 'node3'];

/** The requests of a key-value store. */
export interface Requests {
  put(key: string, value: string): Asked;
  get(key: string): Asked;
}

/** Its reads are linearizable. */
export interface RaftSystem extends System, Requests {
  isEtcd: boolean;
}

/** @param solution a folder with the complete solution for session 10 */
export function systemsToMeasure(solution: string): RaftSystem[] {
  const systems = LANGUAGES.map((language) => ({
    ...ours(solution, language, ['consensus'], NODES),
    ...ourRequests('/kv/'),
    isEtcd: false,
  }));
  const found = spawnSync('etcd', ['--version'], { encoding: 'utf8' });
  if (found.status === 0) systems.push(etcd(`etcd ${/\d+\.\d+\.\d+/.exec(found.stdout)?.[0]}`));
  else console.error('etcd is missing (Debian: etcd-server), so there is nothing to compare our Raft with.');
  return systems;
}

/** @param prefix what comes before a key in a path */
export function ourRequests(prefix: string): Requests {
  return {
    put: (key, value) => ({ method: 'PUT', path: prefix + key, body: JSON.stringify({ value }) }),
    get: (key) => ({ method: 'GET', path: prefix + key }),
  };
}

/** Clients use etcd's HTTP gateway, which takes JSON, like our nodes. */
function etcd(name: string): RaftSystem {
  return {
    name,
    isEtcd: true,
    async members(dataDir) {
      const ports = await freePorts(2 * NODES.length);
      const url = (index: number) => `http://127.0.0.1:${ports[index]}`;
      const peerUrl = (index: number) => url(NODES.length + index);
      return NODES.map((node, own) => {
        const options = {
          name: node,
          'data-dir': join(dataDir, node),
          'listen-client-urls': url(own),
          'advertise-client-urls': url(own),
          'listen-peer-urls': peerUrl(own),
          'initial-advertise-peer-urls': peerUrl(own),
          'initial-cluster': NODES.map((peer, index) => `${peer}=${peerUrl(index)}`).join(','),
          'heartbeat-interval': String(HEARTBEAT_MS),
          'election-timeout': String(ELECTION_MS),
          logger: 'zap',
          'log-level': 'fatal',
        };
        const words = Object.entries(options).flatMap(([option, value]) => [`--${option}`, value]);
        return { url: url(own), command: ['etcd', ...words], folder: '/', env: {} };
      });
    },
    put: (key, value) => ({
      method: 'POST',
      path: '/v3/kv/put',
      body: JSON.stringify({ key: encode(key), value: encode(JSON.stringify(value)) }),
    }),
    get: (key) => ({ method: 'POST', path: '/v3/kv/range', body: JSON.stringify({ key: encode(key) }) }),
    async standing(url) {
      const { state, leaderId } = await new Gateway(url, WITHIN_MS).raftStatus(WITHIN_MS);
      return { leads: state === 'leader', settled: leaderId !== 0n };
    },
  };
}
