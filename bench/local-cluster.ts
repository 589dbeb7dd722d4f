/** Clusters of local processes that connect directly, without dsc's proxy. */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Agent } from 'undici';
import type { Language } from '../src/course/lessons/languages.ts';
import type { UncheckedJson } from '../src/machine/json.ts';
import { pythonEnvironment } from '../src/machine/python.ts';
import { until } from '../src/machine/wait.ts';
import { freePorts } from '../src/stack/ports.ts';
import { cpuMs } from './cpu.ts';

export const WITHIN_MS = 30_000;
/** The timing of all clusters with a leader, ms. The actual election timeout is random, up to twice as long. */
export const [HEARTBEAT_MS, ELECTION_MS] = [100, 500];

export interface Asked {
  method: 'GET' | 'PUT' | 'POST';
  path: string;
  body?: string;
}

/** A node of a cluster: its URL for clients, and how to start it. */
interface Member {
  url: string;
  command: string[];
  folder: string;
  env: Record<string, string>;
}

export interface System {
  name: string;
  members(dataDir: string): Promise<Member[]>;
  /** Whether the member says that it leads, and whether it knows the leader. Without elections, the first one leads. */
  standing(url: string): Promise<{ leads: boolean; settled: boolean }>;
}

/**
 * One of our systems.
 * @param solution a folder with a session's complete solution
 * @param words the program's arguments
 */
export function ours(solution: string, language: Language, words: string[], nodes: string[]): System {
  return {
    name: language === 'python' ? 'Python' : 'TypeScript',
    async members(dataDir) {
      const main =
        language === 'python'
          ? [await pythonEnvironment(() => {}), '-m', 'main']
          : [process.execPath, 'main.ts'];
      const ports = await freePorts(nodes.length);
      const url = (index: number) => `http://127.0.0.1:${ports[index]}`;
      return nodes.map((node, own) => {
        const peers = nodes.map((peer, index) => `${peer}=${url(index)}`).filter((_, index) => index !== own);
        const env = {
          NODE_ID: node,
          HOST: '127.0.0.1',
          PORT: String(ports[own]),
          DATA_DIR: join(dataDir, node),
          PEERS: peers.join(','),
          HEARTBEAT_MS: String(HEARTBEAT_MS),
          ELECTION_MIN_MS: String(ELECTION_MS),
          ELECTION_MAX_MS: String(2 * ELECTION_MS),
          // The chat's clients don't ping.
          PRESENCE_TIMEOUT_MS: '600000',
        };
        return { url: url(own), command: [...main, ...words], folder: join(solution, language), env };
      });
    },
    async standing(url) {
      const { id, leader = nodes[0] } = (await (await fetch(`${url}/health`)).json()) as UncheckedJson;
      return { leads: id === leader, settled: leader !== null };
    },
  };
}

/** A running cluster. */
export class Cluster<S extends System = System> {
  readonly system: S;
  readonly #members: Member[];
  readonly #running = new Map<Member, ChildProcess>();
  readonly #connections = new Agent();

  private constructor(system: S, members: Member[]) {
    this.system = system;
    this.#members = members;
  }

  /** Starts all members with the data that they have in this folder, if any. */
  static async start<S extends System>(system: S, dataDir: string): Promise<Cluster<S>> {
    const cluster = new Cluster(system, await system.members(dataDir));
    for (const member of cluster.#members) cluster.#start(member);
    return cluster;
  }

  /** The URLs of all running members. */
  get urls(): string[] {
    return [...this.#running.keys()].map(({ url }) => url);
  }

  /** The CPU time of all running members, ms. */
  async cpuMs(): Promise<number> {
    const each = await Promise.all([...this.#running.values()].map(({ pid }) => cpuMs(pid!)));
    return each.reduce((sum, one) => sum + one, 0);
  }

  /** The most resident memory that any running member has had, MiB. */
  async peakMiB(): Promise<number> {
    const each = [...this.#running.values()].map(async ({ pid }) => {
      const status = await readFile(`/proc/${pid}/status`, 'utf8');
      return Number(/^VmHWM:\s+(\d+)/m.exec(status)?.[1]) / 1024;
    });
    return Math.max(...(await Promise.all(each)));
  }

  /** Waits until all members know the leader. @returns its URL */
  leader(): Promise<string> {
    const settled = async () => {
      const all = await Promise.all(this.urls.map((url) => this.system.standing(url).catch(() => undefined)));
      const leading = this.urls.filter((_, index) => all[index]?.leads);
      return leading.length === 1 && all.every((member) => member?.settled) && leading[0];
    };
    return until(settled, { withinMs: WITHIN_MS, what: `a leader of ${this.system.name}` });
  }

  /** @returns the body of a 200 or 201, or else undefined */
  async ask(url: string, { method, path, body }: Asked): Promise<string | undefined> {
    const headers = { 'content-type': 'application/json' };
    const response = await this.#connections.request({
      origin: url,
      method,
      path,
      body: body ?? null,
      headers,
    });
    const text = await response.body.text();
    return response.statusCode <= 201 ? text : undefined;
  }

  /** Sends SIGKILL. */
  async kill(url: string): Promise<void> {
    const member = this.#members.find((one) => one.url === url)!;
    const child = this.#running.get(member)!;
    this.#running.delete(member);
    if (child.exitCode !== null || child.signalCode !== null) return;
    const ended = new Promise((resolve) => child.once('close', resolve));
    child.kill('SIGKILL');
    await ended;
  }

  /** Starts the killed members again, with their data. */
  restartKilled(): void {
    for (const member of this.#members) if (!this.#running.has(member)) this.#start(member);
  }

  async stop(): Promise<void> {
    for (const url of this.urls) await this.kill(url);
    await this.#connections.destroy();
  }

  #start(member: Member): void {
    const { folder, env } = member;
    const [program = '', ...words] = member.command;
    const child = spawn(program, words, {
      cwd: folder,
      env: { PATH: process.env.PATH, ...env },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    this.#running.set(member, child);
  }
}
