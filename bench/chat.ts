/** Measures how much load the chat servers can take, compared with a Socket.IO server in the same run. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { pythonEnvironment } from '../src/machine/python.ts';
import { until } from '../src/machine/wait.ts';
import { freePorts } from '../src/stack/ports.ts';
import { count } from './count.ts';
import { cpuMs } from './cpu.ts';
import { median } from './median.ts';
import { seconds, table } from './table.ts';

/** In each room, one client sends all the messages. */
const FAN_OUT = { clients: 500, roomSize: 100, messages: 50 };
/** How many clients only listen. */
const HELD = 2000;
const ROUNDS = 3;

/** A server to measure. */
interface Server {
  name: string;
  protocol: 'ours' | 'socket.io';
  command: string[];
  folder: string;
}

interface Figures {
  /** Deliveries per second. */
  rate: number;
  /** The server's CPU time per delivery, µs. It hardly depends on what else the machine is doing. */
  cpuMicros: number;
  /** The time until all clients have joined, ms. */
  joinedMs: number;
  /** The server's resident memory per client, KiB. */
  memoryKiB: number;
}

/** @returns the lines of the report */
export async function measureChat(): Promise<string[]> {
  const folder = await mkdtemp(join(tmpdir(), 'dsc-bench-chat-'));
  try {
    for (const session of [6, 7]) await writeSolution(join(folder, String(session)), session);
    const python = await pythonEnvironment(() => {});
    const node = (session: number) => ({
      command: [process.execPath, 'main.ts', 'chat'],
      folder: join(folder, String(session), 'typescript'),
    });
    const servers: Server[] = [
      { name: 'session 6, TypeScript', protocol: 'ours', ...node(6) },
      {
        name: "Socket.IO's server",
        protocol: 'socket.io',
        command: [process.execPath, packagePath('bench/socket-io-server.ts')],
        folder,
      },
      { name: 'session 7, TypeScript, each message on disk first', protocol: 'ours', ...node(7) },
      {
        name: 'session 7, Python, the same',
        protocol: 'ours',
        command: [python, '-m', 'main', 'chat'],
        folder: join(folder, '7', 'python'),
      },
    ];
    const rounds = new Map<Server, Figures[]>(servers.map((server) => [server, []]));
    // The servers take turns, so that a busy moment doesn't affect only one of them.
    for (let round = 0; round < ROUNDS; round++) {
      for (const server of servers) rounds.get(server)!.push(await measure(server, join(folder, 'data')));
    }
    const medians = servers.map((server) => medianOf(rounds.get(server)!));
    return report(servers, medians);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

function report(servers: Server[], figures: Figures[]): string[] {
  const { clients, roomSize, messages } = FAN_OUT;
  const rows = servers.map(({ name }, index) => {
    const { rate, cpuMicros, joinedMs, memoryKiB } = figures[index]!;
    return [name, count(rate), `${cpuMicros.toFixed(1)} µs`, seconds(joinedMs), `${count(memoryKiB)} KiB`];
  });
  const columns = ['server', 'deliveries a second', 'CPU for each', 'time to join', 'memory for a client'];
  return [
    `One chat server, with ${clients} clients in rooms of ${roomSize}, and ${messages} messages in each room. For the last two columns, ${count(HELD)} clients join and stay.`,
    "Only session 6 is comparable to Socket.IO's server, which saves nothing, and doesn't tell clients who is online.",
    '',
    ...table(columns, rows),
  ];
}

async function measure(server: Server, dataDir: string): Promise<Figures> {
  const { clients, roomSize, messages } = FAN_OUT;
  const fanOut = await underLoad(server, dataDir, [clients, roomSize, messages]);
  const held = await underLoad(server, dataDir, [HELD, roomSize, 0]);
  return {
    rate: fanOut.lines[1]!.deliveries / (fanOut.lines[1]!.ms / 1000),
    cpuMicros: (fanOut.cpuMs * 1000) / fanOut.lines[1]!.deliveries,
    joinedMs: held.lines[0].joinedMs,
    memoryKiB: held.memoryKiB / HELD,
  };
}

/** What chat-load.ts prints. There's no second line if its clients send no messages. */
type LoadLines = [{ joinedMs: number }, { deliveries: number; ms: number }?];

/** Starts a new server, and a separate process that runs the clients and prints what they measure. */
async function underLoad(
  server: Server,
  dataDir: string,
  load: number[],
): Promise<{ lines: LoadLines; memoryKiB: number; cpuMs: number }> {
  await rm(dataDir, { recursive: true, force: true });
  const [port = 0] = await freePorts(1);
  const [program = '', ...words] = server.command;
  const settings = { NODE_ID: 'chat1', HOST: '127.0.0.1', PORT: String(port), DATA_DIR: dataDir };
  const patient = { PRESENCE_TIMEOUT_MS: '600000', MAX_BUFFER_BYTES: String(64 * 1024 * 1024) };
  const running = spawn(program, words, {
    cwd: server.folder,
    env: { ...process.env, ...settings, ...patient },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  try {
    const responds = () =>
      fetch(`http://127.0.0.1:${port}/health`).then(
        () => true,
        () => false,
      );
    await until(responds, { withinMs: 20_000, what: `${server.name} to respond` });
    const before = await residentKiB(running);
    const words = [server.protocol, String(port), ...load.map(String)];
    const clients = spawn(process.execPath, [packagePath('bench/chat-load.ts'), ...words], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const lines: unknown[] = [];
    /** The server's CPU time so far at each line that the clients print. */
    const cpu: number[] = [];
    const wanted = load[2] === 0 ? 1 : 2;
    for await (const line of createInterface({ input: clients.stdout })) {
      lines.push(JSON.parse(line));
      cpu.push(await cpuMs(running.pid!));
      if (lines.length === wanted) break;
    }
    if (lines.length < wanted) throw new Error(`the clients of ${server.name} gave up`);
    const memoryKiB = (await residentKiB(running)) - before;
    clients.stdin.write('enough\n');
    return { lines: lines as LoadLines, memoryKiB, cpuMs: cpu.at(-1)! - cpu[0]! };
  } finally {
    running.kill('SIGKILL');
    await new Promise((resolve) => running.once('close', resolve));
  }
}

async function residentKiB({ pid }: ChildProcess): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8');
  return Number(/^VmRSS:\s+(\d+)/m.exec(status)?.[1]);
}

function medianOf(rounds: Figures[]): Figures {
  return {
    rate: median(rounds.map(({ rate }) => rate)),
    cpuMicros: median(rounds.map(({ cpuMicros }) => cpuMicros)),
    joinedMs: median(rounds.map(({ joinedMs }) => joinedMs)),
    memoryKiB: median(rounds.map(({ memoryKiB }) => memoryKiB)),
  };
}
