/** Measures writes, linearizable reads, and failover of our Raft, compared with a real etcd in the same run. */
import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { until } from '../src/machine/wait.ts';
import { count } from './count.ts';
import { Cluster } from './local-cluster.ts';
import { median } from './median.ts';
import { type RaftSystem, systemsToMeasure } from './raft-clusters.ts';
import { table } from './table.ts';

const ROUNDS = 2;
const FAILOVERS = 3;
const MANY_CLIENTS = 8;
/** How long the warm-up and each load last, ms. */
const WARM_UP_MS = 1000;
const LOAD_MS = 2000;
/** How often to send a write to each remaining node after the leader was killed, ms. */
const ATTEMPT_EVERY_MS = 10;
const FAILOVER_WITHIN_MS = 30_000;
const DISK_WAITS = 101;
const VALUE = 'x'.repeat(64);

const LOADS = [
  { what: 'writes a second, one client', kind: 'write', clients: 1 },
  { what: `writes a second, ${MANY_CLIENTS} clients`, kind: 'write', clients: MANY_CLIENTS },
  { what: 'linearizable reads a second, one client', kind: 'read', clients: 1 },
  { what: `linearizable reads a second, ${MANY_CLIENTS} clients`, kind: 'read', clients: MANY_CLIENTS },
] as const;
const FAILOVER = 'ms from `kill -9` of the leader to the next acknowledged write';

interface Figure {
  value: number;
  /** The CPU time of all members per operation, ms. It hardly depends on what else the machine is doing. */
  cpuMs?: number;
}

/** The results of all rounds, by name. */
type Figures = Map<string, Figure[]>;

/** @returns the lines of the report */
export async function measureRaft(): Promise<string[]> {
  const folder = await mkdtemp(join(tmpdir(), 'dsc-bench-raft-'));
  try {
    await writeSolution(join(folder, 'code'), 10);
    const systems = systemsToMeasure(join(folder, 'code'));
    const figures = new Map<RaftSystem, Figures>(systems.map((system) => [system, new Map()]));
    // The systems take turns, so that a busy moment doesn't affect only one of them.
    for (let round = 0; round < ROUNDS; round++) {
      for (const system of systems) await measure(system, join(folder, 'data'), figures.get(system)!);
    }
    return report(figures, await waitForDiskMs(join(folder, 'probe')));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function measure(system: RaftSystem, dataDir: string, figures: Figures): Promise<void> {
  const note = (what: string, figure: Figure) => figures.set(what, [...(figures.get(what) ?? []), figure]);
  const cluster = await Cluster.start(system, dataDir);
  try {
    for (const kind of ['write', 'read'] as const) await load(cluster, kind, MANY_CLIENTS, WARM_UP_MS);
    for (const { what, kind, clients } of LOADS) note(what, await load(cluster, kind, clients, LOAD_MS));
    for (let n = 0; n < FAILOVERS; n++) note(FAILOVER, { value: await failover(cluster) });
  } finally {
    await cluster.stop();
    await rm(dataDir, { recursive: true, force: true });
  }
}

/**
 * Clients send operations to the leader, one at a time, and each to its own key.
 * @returns successful operations per second
 */
async function load(
  cluster: Cluster<RaftSystem>,
  kind: 'write' | 'read',
  clients: number,
  forMs: number,
): Promise<Figure> {
  const leader = await cluster.leader();
  const { put, get } = cluster.system;
  const cpuBefore = await cluster.cpuMs();
  const began = performance.now();
  let done = 0;
  const client = async (_: unknown, index: number) => {
    const asked = kind === 'write' ? put(`key${index}`, VALUE) : get(`key${index}`);
    while (performance.now() - began < forMs) if (await cluster.ask(leader, asked)) done++;
  };
  await Promise.all(Array.from({ length: clients }, client));
  const value = done / ((performance.now() - began) / 1000);
  return { value, cpuMs: ((await cluster.cpuMs()) - cpuBefore) / done };
}

/** Kills the leader, and starts it again afterward. @returns the time until the next acknowledged write, ms */
async function failover(cluster: Cluster<RaftSystem>): Promise<number> {
  const leader = await cluster.leader();
  const killed = performance.now();
  await cluster.kill(leader);
  let acknowledgedMs: number | undefined;
  const attempt = async (url: string) => {
    const done = await cluster.ask(url, cluster.system.put('failover', VALUE)).catch(() => false);
    if (done) acknowledgedMs ??= performance.now() - killed;
  };
  const attempts: Promise<void>[] = [];
  const acknowledged = () => {
    if (acknowledgedMs === undefined) attempts.push(...cluster.urls.map(attempt));
    return acknowledgedMs;
  };
  const what = `${cluster.system.name} to take a write without its leader`;
  const ms = await until(acknowledged, { withinMs: FAILOVER_WITHIN_MS, what, everyMs: ATTEMPT_EVERY_MS });
  await Promise.all(attempts);
  cluster.restartKilled();
  return ms;
}

/** @returns the median time of an `fdatasync` after appending a few bytes, which every system here waits for, ms */
async function waitForDiskMs(path: string): Promise<number> {
  const file = await open(path, 'a');
  const waits: number[] = [];
  for (let n = 0; n < DISK_WAITS; n++) {
    await file.appendFile(VALUE);
    const began = performance.now();
    await file.datasync();
    waits.push(performance.now() - began);
  }
  await file.close();
  return median(waits);
}

/** A row for each measurement of each system. */
function report(figures: ReadonlyMap<RaftSystem, Figures>, diskMs: number): string[] {
  const systems = [...figures.keys()];
  const etcd = systems.find(({ isEtcd }) => isEtcd);
  const rowOf = (what: string, system: RaftSystem) => {
    const noted = (of: RaftSystem) => figures.get(of)!.get(what)!;
    const valuesOf = (of: RaftSystem) => noted(of).map(({ value }) => value);
    const values = valuesOf(system);
    const spread = [median(values), Math.min(...values), Math.max(...values)].map(count);
    const cpu = noted(system).flatMap(({ cpuMs }) => cpuMs ?? []);
    const ratio = etcd ? (median(values) / median(valuesOf(etcd))).toFixed(2) : '';
    return [what, system.name, ...spread, ratio, cpu.length > 0 ? `${median(cpu).toFixed(2)} ms` : ''];
  };
  const measurements = [...LOADS.map(({ what }) => what), FAILOVER];
  return [
    `Raft on three nodes, with an \`fdatasync\` before each response, which takes ${diskMs.toFixed(1)} ms here.`,
    'etcd is measured through its JSON gateway. Its gRPC interface is faster, so these ratios flatter us.',
    '',
    ...table(
      ['what', 'system', 'median', 'lowest', 'highest', "ratio to etcd's", 'CPU for each'],
      measurements.flatMap((what) => systems.map((system) => rowOf(what, system))),
    ),
  ];
}
