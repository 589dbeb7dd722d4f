/** Measures whether our systems keep their pace under steady load, and as their data grows. */
import { randomUUID } from 'node:crypto';
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { count } from './count.ts';
import { Cluster } from './local-cluster.ts';
import { ratio, table, withLimit } from './table.ts';
import { type Client, type Implementation, workloads } from './workloads.ts';

const CLIENTS = 64;
const LOAD_MS = 20_000;
const [FEW, MANY] = [1_000, 50_000];
/** How long restarted nodes get for their first comparisons and for applying their logs, ms. */
const RECOVERY_MS = 4000;
/** A light load, which adds at most 400 items. */
const LIGHT = { clients: 16, forMs: 5000, pauseMs: 200 };
/** The share of etcd's operations that our Raft should reach, by its language. */
const MIN_SHARE_OF_ETCD: Record<string, number> = { TypeScript: 1, Python: 0.45 };

/** When each successful operation ended, in ms since the load began, and how many failed. */
interface Outcome {
  endedMs: number[];
  failed: number;
}

/** @returns lines of the report */
export async function measureLoad(): Promise<string[]> {
  const rows = await forEachSystem(async (name, implementations, folder) => {
    const outcomes: Outcome[] = [];
    for (const each of implementations) {
      const steady = async (cluster: Cluster) => writeAndRead(await connect(each, cluster, CLIENTS), LOAD_MS);
      outcomes.push(await withCluster(each, join(folder, randomUUID()), steady));
    }
    const etcd = outcomes[implementations.findIndex(({ isEtcd }) => isEtcd)];
    return outcomes.map(({ endedMs, failed }, index) => {
      const fifthMs = LOAD_MS / 5;
      const rateIn = (fifth: number) =>
        count((endedMs.filter((ms) => Math.floor(ms / fifthMs) === fifth).length / fifthMs) * 1000);
      const implementation = implementations[index]!.name;
      return [
        `${name}, ${implementation}`,
        rateIn(0),
        rateIn(4),
        withLimit(failed, count, { atMost: 0 }),
        etcd ? shareOfEtcd(endedMs.length / etcd.endedMs.length, implementation) : '',
      ];
    });
  });
  return [
    `Operations a second from ${CLIENTS} clients, which alternate between writing and reading for ${LOAD_MS / 1000} s. In the queue, a write is three requests: add, lease, and complete.`,
    "etcd is reached through its JSON gateway, which is slower than its gRPC, and the clients share the CPUs with the nodes. So the ratio shows that little is wasted, not that we're as fast as etcd.",
    '',
    ...table(['system', 'in the first fifth', 'in the last fifth', 'failed', "ratio to etcd's"], rows),
  ];
}

function shareOfEtcd(share: number, implementation: string): string {
  const atLeast = MIN_SHARE_OF_ETCD[implementation];
  return atLeast === undefined ? ratio(share) : withLimit(share, ratio, { atLeast });
}

/** @returns lines of the report */
export async function measureGrowth(): Promise<string[]> {
  const rows = await forEachSystem(async (name, implementations, folder) => {
    // Both languages use the same file format, and TypeScript fills the files faster.
    const small = await fill(implementations[0]!, folder, FEW);
    const large = await fill(implementations[0]!, folder, MANY);
    const cells: string[][] = [];
    for (const each of implementations.filter(({ isEtcd }) => !isEtcd)) {
      const few = await afterRestart(each, small);
      const many = await afterRestart(each, large);
      cells.push([
        `${name}, ${each.name}`,
        few.cpuMs.toFixed(1),
        many.cpuMs.toFixed(1),
        withLimit(many.cpuMs / few.cpuMs, ratio, { atMost: 2 }),
        count(few.peakMiB),
        withLimit(many.peakMiB, count, { atMost: 256 }),
        withLimit(few.failed + many.failed, count, { atMost: 0 }),
      ]);
    }
    return cells;
  });
  return [
    `All nodes restart with ${count(FEW)} items, and with ${count(MANY)}. Then they get a light load, so all nodes' CPU time for an operation includes their background work. Memory is a node's peak in the restart.`,
    '',
    ...table(
      [
        'system',
        'CPU with few, ms',
        'with many, ms',
        'ratio',
        'memory with few, MiB',
        'with many, MiB',
        'failed',
      ],
      rows,
    ),
  ];
}

async function forEachSystem(
  measure: (name: string, implementations: Implementation[], folder: string) => Promise<string[][]>,
): Promise<string[][]> {
  const folder = await mkdtemp(join(tmpdir(), 'dsc-bench-load-'));
  try {
    const rows: string[][] = [];
    for (const [name, implementations] of Object.entries(await workloads(folder))) {
      if (!name.includes(process.env.DSC_BENCH_SYSTEM ?? '')) continue;
      console.error(`  ${name} ...`);
      rows.push(...(await measure(name, implementations, folder)));
    }
    return rows;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function withCluster<T>(
  system: Implementation,
  dataDir: string,
  use: (cluster: Cluster) => Promise<T>,
): Promise<T> {
  const cluster = await Cluster.start(system, dataDir);
  try {
    await cluster.leader();
    return await use(cluster);
  } finally {
    await cluster.stop();
  }
}

function connect(system: Implementation, cluster: Cluster, clients: number): Promise<Client[]> {
  return Promise.all(Array.from({ length: clients }, (_, number) => system.connect(cluster, number)));
}

async function writeAndRead(clients: Client[], forMs: number, pauseMs = 0): Promise<Outcome> {
  const outcome: Outcome = { endedMs: [], failed: 0 };
  const began = performance.now();
  const run = async ({ write, read }: Client) => {
    while (performance.now() - began < forMs) {
      const id = randomUUID();
      for (const operation of [write, read]) {
        if (await operation(id).catch(() => undefined)) outcome.endedMs.push(performance.now() - began);
        else outcome.failed++;
      }
      if (pauseMs > 0) await sleep(pauseMs);
    }
  };
  await Promise.all(clients.map(run));
  return outcome;
}

/** @returns a new folder with the nodes' data */
async function fill(system: Implementation, folder: string, items: number): Promise<string> {
  const dataDir = join(folder, randomUUID());
  let left = items;
  const run = async ({ write }: Client) => {
    while (left-- > 0) {
      if (!(await write(randomUUID()))) throw new Error(`A write failed at ${items - left} items.`);
    }
  };
  await withCluster(system, dataDir, async (cluster) =>
    Promise.all((await connect(system, cluster, CLIENTS)).map(run)),
  );
  return dataDir;
}

async function afterRestart(system: Implementation, dataDir: string) {
  const copy = `${dataDir}-${system.name}`;
  await cp(dataDir, copy, { recursive: true });
  return withCluster(system, copy, async (cluster) => {
    await sleep(RECOVERY_MS);
    const clients = await connect(system, cluster, LIGHT.clients);
    const peakMiB = await cluster.peakMiB();
    const cpuBefore = await cluster.cpuMs();
    const { endedMs, failed } = await writeAndRead(clients, LIGHT.forMs, LIGHT.pauseMs);
    return { peakMiB, failed, cpuMs: ((await cluster.cpuMs()) - cpuBefore) / endedMs.length };
  });
}
