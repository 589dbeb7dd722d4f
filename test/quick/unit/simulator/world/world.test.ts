import { rmSync, statSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DataFolder } from '../../../../../src/simulator/python/data-folder.ts';
import { clocksOf } from '../../../../../src/simulator/world/clock.ts';
import { filesOf, housekeepingOf } from '../../../../../src/simulator/world/files.ts';
import { httpOf } from '../../../../../src/simulator/world/http.ts';
import type { ServerResponse } from '../../../../../src/simulator/world/http-server.ts';
import { SimulatedProcess } from '../../../../../src/simulator/world/process.ts';
import { Server } from '../../../../../src/simulator/world/server.ts';
import { Socket } from '../../../../../src/simulator/world/socket.ts';
import { timersOf } from '../../../../../src/simulator/world/timers.ts';
import { World } from '../../../../../src/simulator/world/world.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const NO_FILES = { read: () => undefined, list: () => undefined };

function start(world: World, name: string): SimulatedProcess {
  return new SimulatedProcess(world.scheduler, name, world.randomFor(name));
}

/** Runs all events, each with everything that it triggers. */
async function run(world: World): Promise<void> {
  for (let event = world.scheduler.next(); event; event = world.scheduler.next()) {
    event.run();
    await new Promise((resolve) => setImmediate(resolve));
  }
}

test('events happen in the order of their times, and then in that of their scheduling', async () => {
  const world = new World(1);
  const node = start(world, 'node1');
  const seen: string[] = [];
  for (const [ms, name] of [
    [5, 'c'],
    [1, 'a'],
    [5, 'd'],
    [1, 'b'],
  ] as const) {
    node.after(ms, () => seen.push(`${name} ${world.scheduler.now}`));
  }
  await run(world);
  expect(seen).toEqual(['a 1', 'b 1', 'c 5', 'd 5']);
});

test('reading both clocks for one precise time takes as long as reading one', () => {
  const world = new World(1);
  const clocks = clocksOf(start(world, 'node1'), 1);
  const monotonic = () => clocks.performance.timeOrigin + clocks.performance.now();
  expect(clocks.Date.now()).toBe(monotonic());
  expect(world.scheduler.now).toBe(1);
  monotonic();
  expect(world.scheduler.now).toBe(2);
});

test('a paused process catches up when it continues, and a killed one never does anything again', async () => {
  const world = new World(1);
  const [paused, killed] = [start(world, 'node1'), start(world, 'node2')];
  const seen: string[] = [];
  for (const node of [paused, killed]) {
    for (const ms of [1, 2]) node.after(ms, () => seen.push(`${node.name} ${world.scheduler.now}`));
  }
  paused.pause();
  killed.end(null, 'SIGKILL');
  world.scheduler.after(10, undefined, () => paused.resume());
  await run(world);
  expect(seen).toEqual(['node1 10', 'node1 10']);
});

test('a process that waits for the clock in a loop delays only itself', async () => {
  const world = new World(1);
  const [busy, other] = [start(world, 'node1'), start(world, 'node2')];
  const { performance } = clocksOf(busy);
  const seen: string[] = [];
  busy.after(0, () => {
    while (performance.now() < 100);
  });
  busy.after(1, () => seen.push('busy'));
  other.after(50, () => seen.push('other'));
  await run(world);
  expect(seen).toEqual(['other', 'busy']);
});

test('timers can be refreshed, cleared, and used as numbers', async () => {
  const world = new World(1);
  const node = start(world, 'node1');
  const { timers } = timersOf(node);
  const seen: string[] = [];
  const note = (name: string) => () => seen.push(`${name} ${world.scheduler.now}`);
  const refreshed = timers.setTimeout(note('refreshed'), 10);
  const cleared = timers.setTimeout(note('cleared'), 10);
  node.after(5, () => {
    refreshed.refresh();
    timers.clearTimeout(Number(cleared));
  });
  await run(world);
  expect(seen).toEqual(['refreshed 15']);
});

test('a crash leaves what was synced, even after a rename', async () => {
  const world = new World(1);
  const { fs } = filesOf(start(world, 'node1'), world.disk, NO_FILES, housekeepingOf) as unknown as {
    fs: typeof import('node:fs');
  };
  fs.mkdirSync('/data/node1', { recursive: true });
  const log = fs.openSync('/data/node1/log.new', 'a');
  fs.appendFileSync(log, 'safe');
  fs.fsyncSync(log);
  fs.renameSync('/data/node1/log.new', '/data/node1/log');
  fs.appendFileSync(log, ' lost');
  expect(fs.readFileSync('/data/node1/log', 'utf8')).toBe('safe lost');
  world.disk.crash('/data/node1');
  expect(fs.readFileSync('/data/node1/log', 'utf8')).toBe('safe');
  fs.appendFileSync('/data/node1/log', ' again');
  expect(fs.readFileSync('/data/node1/log', 'utf8')).toBe('safe again');
  expect(fs.existsSync('/data/node1/log.new')).toBe(false);
});

test("a new file of a Python node doesn't inherit what a deleted one had synced", async () => {
  const { disk } = new World(1);
  disk.write('/data/node1/old', Buffer.from('old'));
  const data = new DataFolder(disk, '/data/node1', {
    parent: await temporaryFolder(),
    inodeOf: (path) => String(statSync(path, { bigint: true }).ino),
  });
  rmSync(`${data.path}/old`);
  writeFileSync(`${data.path}/new`, 'new');
  data.close();
  expect(disk.files.get('/data/node1/new')!.synced).toHaveLength(0);
});

test('a request fails when the server is killed, or when nothing listens', async () => {
  const world = new World(1);
  const [client, server] = [start(world, 'node1'), start(world, 'node2')];
  const seen: string[] = [];
  const ask = () => {
    const request = httpOf(world.network, client).get('http://node2:80/');
    request.on('error', (error: NodeJS.ErrnoException) => seen.push(error.code!));
  };
  httpOf(world.network, server)
    .createServer(() => server.end(null, 'SIGKILL'))
    .listen(80);
  ask();
  client.after(100, ask);
  await run(world);
  expect(seen).toEqual(['ECONNRESET', 'ECONNREFUSED']);
});

test('a server learns that its client has hung up', async () => {
  const world = new World(1);
  const [client, server] = [start(world, 'node1'), start(world, 'node2')];
  const seen: string[] = [];
  httpOf(world.network, server)
    .createServer((_request: unknown, response: ServerResponse) =>
      response.on('close', () => seen.push('closed')),
    )
    .listen(80);
  const request = httpOf(world.network, client).get('http://node2:80/');
  request.on('error', () => seen.push('given up'));
  client.after(50, () => request.destroy());
  await run(world);
  expect(seen).toEqual(['given up', 'closed']);
});

test.each([
  ['reader', 'ECONNRESET'],
  ['writer', 'ECANCELED'],
] as const)('a write that waits for room fails when the %s hangs up', async (who, code) => {
  const world = new World(1);
  const [client, server] = [start(world, 'node1'), start(world, 'node2')];
  const seen: unknown[] = [];
  const reader = new Socket(world.network, client).connect(80);
  new Server(world.network, server, (writer) => {
    writer.on('error', () => {});
    writer.write(Buffer.alloc(1e6), (error?: NodeJS.ErrnoException | null) => seen.push(error?.code));
    server.after(50, () => ({ reader, writer })[who].destroy());
  }).listen(80);
  await run(world);
  expect(seen).toEqual([code]);
});

test('on a rough day, a crash leaves any part of what was appended since the last sync', () => {
  const left = new Set<number>();
  for (let seed = 1; seed <= 200; seed++) {
    const { disk } = new World(seed, undefined, true);
    disk.files.set('/data/node1/log', { content: Buffer.from('kept,lost'), synced: Buffer.from('kept') });
    disk.crash('/data/node1');
    const { content } = disk.files.get('/data/node1/log')!;
    expect('kept,lost'.startsWith(content.toString())).toBe(true);
    left.add(content.length);
  }
  expect([...left].sort()).toEqual([4, 5, 6, 7, 8]);
});

test("skipping time makes the nodes' timers fire once and in order, and keeps those of dsc as far away", async () => {
  const world = new World(1);
  const [dsc, node] = [start(world, 'dsc'), start(world, 'node1')];
  const seen: string[] = [];
  const note = (name: string) => () => seen.push(`${name} ${world.scheduler.now}`);
  node.after(2_000, note('later'));
  node.after(20, note('second'));
  node.after(10, note('first'));
  dsc.after(15, note('timeout'));
  dsc.after(5, () => world.scheduler.skip(1_000));
  await run(world);
  expect(seen).toEqual(['first 1005', 'second 1005', 'timeout 1015', 'later 2000']);
});

test("a slow disk delays only its own node's syncs", async () => {
  const { disk } = new World(1);
  disk.slowMs.set('node1', 300);
  const longest = (node: string) => Math.max(...Array.from({ length: 20 }, () => disk.syncMs(node)));
  expect([longest('node1') > 150, longest('node2') <= 3]).toEqual([true, true]);
});
