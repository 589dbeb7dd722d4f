import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { access, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { identify, processState } from '../../../src/machine/processes/processes.ts';
import { until } from '../../../src/machine/wait.ts';
import { readCompose } from '../../../src/stack/compose/read-compose.ts';
import { findLinks } from '../../../src/stack/links.ts';
import { portIsFree } from '../../../src/stack/port-probes.ts';
import { readProcessRecords, writeProcessRecord } from '../../../src/stack/process/records.ts';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { registeredStacks } from '../../../src/stack/registry.ts';
import type { Runtime } from '../../../src/stack/runtime.ts';
import { Stack } from '../../../src/stack/stack.ts';
import { NodeDidNotStart } from '../../../src/stack/startup/node-did-not-start.ts';
import { filesBelow } from '../../support/files-below.ts';
import { writeSmallCluster } from '../../support/small-cluster.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const WITHIN_MS = 30_000;
const CRASHING_DSC = new URL('../../support/dsc-that-crashes.ts', import.meta.url).pathname;

/** Prepares two small nodes on their own process runtime, without starting them. */
async function cluster() {
  const folder = await temporaryFolder();
  const { composeFile, ports } = await writeSmallCluster(folder);
  const home = join(folder, 'home');
  const runtime = new ProcessRuntime(home);
  onTestFinished(() => new ProcessRuntime(home).remove());
  const model = await readCompose(composeFile, { environment: { COMPOSE_PROJECT_NAME: 'small' } });
  const placement = await runtime.place(model, findLinks(model));
  const start = (name: string, mood = '', using = runtime) => {
    const service = model.services.find((candidate) => candidate.name === name)!;
    const environment = { ...service.environment, MOOD: mood };
    return using.start(model, { ...service, environment }, placement);
  };
  const health = (name: string) => healthOf(placement.nodes[name]!);
  const responds = (name: string) =>
    until(() => health(name), { withinMs: WITHIN_MS, what: `${name} to respond` });
  const startAndWait = async (name: string, mood?: string) => {
    await start(name, mood);
    return responds(name);
  };
  return { folder, home, runtime, model, placement, ports, start, startAndWait, health, responds };
}

interface Health {
  id: string;
  pid: number;
  child?: number;
  mood: string;
  args: string[];
}

async function healthOf(url: string): Promise<Health | undefined> {
  try {
    const response = await fetch(`${url}/health`, { signal: AbortSignal.timeout(2_000) });
    return (await response.json()) as Health;
  } catch {
    return undefined;
  }
}

function gone(pid: number): Promise<boolean> {
  return until(() => identify(pid) === undefined, { withinMs: WITHIN_MS, what: `process ${pid} to be gone` });
}

async function linesOf(runtime: Runtime, service: string): Promise<string[]> {
  const lines: string[] = [];
  for await (const line of runtime.logs(service, {})) lines.push(line.text);
  return lines;
}

/** A process with its own group that dsc didn't start. */
async function bystander(): Promise<ChildProcess & { pid: number }> {
  const child = spawn('sleep', ['600'], { detached: true, stdio: 'ignore' });
  await once(child, 'spawn');
  onTestFinished(() => void child.kill('SIGKILL'));
  return child as ChildProcess & { pid: number };
}

async function occupy(port: number): Promise<Server> {
  const server = createServer((_request, response) => response.end('{"id":"a stranger"}'));
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return server;
}

describe('a node', () => {
  test("runs its program with the Compose file's command and environment", async () => {
    const { runtime, startAndWait } = await cluster();
    expect(await runtime.state('node1')).toEqual({ status: 'absent' });
    const health = await startAndWait('node1', 'calm');
    expect(health).toMatchObject({ id: 'node1', mood: 'calm', args: ['small', 'program'] });
    expect(await runtime.state('node1')).toEqual({ status: 'running' });
    expect(await runtime.states()).toEqual({ node1: { status: 'running' } });
  });

  test("can have a start command that's neither Node nor Python", async () => {
    const { folder, startAndWait } = await cluster();
    const start = ['env', 'MOOD=of the command', process.execPath, 'main.ts'];
    await writeFile(join(folder, 'code', 'program.json'), JSON.stringify({ start }));
    expect(await startAndWait('node1')).toMatchObject({ mood: 'of the command', args: ['small', 'program'] });
  });

  test("reports SIGKILL after it's killed, and can be killed again without an error", async () => {
    const { runtime, startAndWait, health } = await cluster();
    const { pid } = await startAndWait('node1');
    await runtime.kill('node1');
    expect(await runtime.state('node1')).toEqual({ status: 'exited', exitCode: null, signal: 'SIGKILL' });
    expect(await health('node1')).toBeUndefined();
    expect(identify(pid)).toBeUndefined();
    await runtime.kill('node1');
    await runtime.kill('node2');
  });

  test('can be started and killed many times in a row on the same port', async () => {
    const { runtime, startAndWait } = await cluster();
    const pids = new Set<number>();
    for (let round = 0; round < 8; round++) {
      pids.add((await startAndWait('node1')).pid);
      if (round % 2 === 0) await runtime.kill('node1');
    }
    expect(pids.size).toBe(8);
  });

  test("doesn't respond while it's paused, and continues when it's resumed", async () => {
    const { runtime, startAndWait, placement, responds } = await cluster();
    const { pid } = await startAndWait('node1');
    await runtime.pause('node1');
    await runtime.pause('node1');
    expect(await runtime.state('node1')).toEqual({ status: 'paused' });
    const waiting = fetch(`${placement.nodes.node1}/health`);
    await runtime.resume('node1');
    expect(await runtime.state('node1')).toEqual({ status: 'running' });
    expect((await waiting).status).toBe(200);
    await runtime.resume('node1');
    expect((await responds('node1')).pid).toBe(pid);
  });

  test("can be killed while it's paused", async () => {
    const { runtime, startAndWait } = await cluster();
    const { pid } = await startAndWait('node1');
    await runtime.pause('node1');
    await runtime.kill('node1');
    expect(identify(pid)).toBeUndefined();
  });

  test.each([
    ['', 0],
    ['crashes at the end', 3],
  ])("exits with its own exit code when it's terminated (%s): %i", async (mood, exitCode) => {
    const { runtime, startAndWait } = await cluster();
    await startAndWait('node1', mood);
    const ended = await runtime.terminate('node1', WITHIN_MS);
    expect(ended.exitCode).toBe(exitCode);
    expect(ended.ms).toBeLessThan(WITHIN_MS);
    expect(await runtime.state('node1')).toEqual({ status: 'exited', exitCode, signal: null });
    expect(await runtime.terminate('node1', WITHIN_MS)).toEqual({ exitCode: null, ms: 0 });
  });

  test("gets SIGTERM even if it's paused", async () => {
    const { runtime, startAndWait } = await cluster();
    await startAndWait('node1');
    await runtime.pause('node1');
    expect((await runtime.terminate('node1', WITHIN_MS)).exitCode).toBe(0);
  });

  test('is killed if it ignores SIGTERM for longer than the grace period', async () => {
    const { runtime, startAndWait } = await cluster();
    await startAndWait('node1', 'stubborn');
    const ended = await runtime.terminate('node1', 300);
    expect(ended.exitCode).toBeNull();
    expect(ended.ms).toBeGreaterThanOrEqual(300);
    expect(await runtime.state('node1')).toEqual({ status: 'exited', exitCode: null, signal: 'SIGKILL' });
    expect(await linesOf(runtime, 'node1')).toContain('node1 was asked to stop');
  });

  test('has an exit code as soon as it exits by itself', async () => {
    const { runtime, start } = await cluster();
    for (let round = 0; round < 5; round++) {
      await start('node1', 'ends at once');
      const asked = async () => Promise.all(Array.from({ length: 30 }, () => runtime.state('node1')));
      const ended = async () => (await asked()).find(({ status }) => status === 'exited');
      const state = await until(ended, { withinMs: WITHIN_MS, everyMs: 0, what: 'node1 to end' });
      expect(state).toEqual({ status: 'exited', exitCode: 7, signal: null });
    }
  });

  test("reports why it can't be started", async () => {
    const { folder, runtime, start } = await cluster();
    await rm(join(folder, 'code', 'main.ts'));
    await expect(start('node1')).rejects.toMatchObject({ code: 'program-json-missing' });
    expect(await runtime.state('node1')).toEqual({ status: 'absent' });
  });
});

describe('a later dsc', () => {
  test('finds, pauses, resumes, terminates, and kills nodes that an earlier one started', async () => {
    const { home, startAndWait, health } = await cluster();
    await startAndWait('node1');
    await startAndWait('node2', 'stubborn');
    const later = new ProcessRuntime(home);
    expect(await later.states()).toEqual({ node1: { status: 'running' }, node2: { status: 'running' } });
    await later.pause('node1');
    expect(await new ProcessRuntime(home).state('node1')).toEqual({ status: 'paused' });
    await later.resume('node1');
    expect(await later.state('node1')).toEqual({ status: 'running' });
    expect(await health('node1')).toBeDefined();
    await later.terminate('node1', WITHIN_MS);
    await later.kill('node2');
    expect(await later.states()).toMatchObject({ node1: { status: 'exited' }, node2: { status: 'exited' } });
  });

  test('replaces a node that an earlier one started', async () => {
    const { home, start, startAndWait, responds } = await cluster();
    const before = await startAndWait('node1', 'first');
    await start('node1', 'second', new ProcessRuntime(home));
    expect(await responds('node1')).toMatchObject({ mood: 'second' });
    expect(identify(before.pid)).toBeUndefined();
  });

  test("never touches another process with a dead node's pid", async () => {
    const { home, runtime, startAndWait, responds, start } = await cluster();
    await startAndWait('node1');
    await runtime.kill('node1');
    const { pid } = await bystander();
    await writeProcessRecord(home, { service: 'node1', pid, startedAt: '1' });
    const later = new ProcessRuntime(home);
    expect(await later.state('node1')).toMatchObject({ status: 'exited' });
    await later.pause('node1');
    await later.terminate('node1', 100);
    await later.kill('node1');
    await start('node1', '', later);
    await responds('node1');
    await later.remove();
    expect(identify(pid)).toBeDefined();
  });
});

describe('output', () => {
  test('is kept across restarts, oldest first', async () => {
    const { runtime, startAndWait } = await cluster();
    await startAndWait('node1', 'first');
    await runtime.kill('node1');
    const mark = await runtime.markLog('node1');
    await startAndWait('node1', 'second');
    expect((await runtime.printedSince('node1', mark))[0]).toBe('node1 starts second');
    const lines = await linesOf(runtime, 'node1');
    expect(lines.filter((line) => line.includes('starts'))).toEqual([
      'node1 starts first',
      'node1 starts second',
    ]);
    expect(await linesOf(runtime, 'node2')).toEqual([]);
  });

  test("can't fill the disk, and the node keeps running", async () => {
    const { home, runtime, model, placement, startAndWait, responds } = await cluster();
    await runtime.startProxy(model, placement);
    const { pid } = await startAndWait('node1', 'prints without end');
    const size = async () => (await stat(join(home, 'logs', 'node1.log'))).size;
    let largest = 0;
    const isCut = async () => {
      const now = await size();
      largest = Math.max(largest, now);
      return now < largest;
    };
    await until(isCut, { withinMs: WITHIN_MS, what: 'the log to be cut' });
    expect((await responds('node1')).pid).toBe(pid);
  });

  test('can be followed from before the first start, across restarts and a new stack, until the signal aborts', async () => {
    const { runtime, startAndWait } = await cluster();
    const stop = new AbortController();
    const seen: string[] = [];
    const following = (async () => {
      for await (const { node, text } of runtime.logs('node1', { follow: true, signal: stop.signal })) {
        expect(node).toBe('node1');
        if (text.includes('starts')) seen.push(text);
      }
    })();
    const saw = (text: string) =>
      until(() => seen.includes(text), { withinMs: WITHIN_MS, what: `the line "${text}"` });
    await startAndWait('node1', 'first');
    await saw('node1 starts first');
    await runtime.kill('node1');
    await startAndWait('node1', 'second');
    await saw('node1 starts second');
    await runtime.remove();
    await startAndWait('node1', 'third');
    await saw('node1 starts third');
    stop.abort();
    await following;
    expect(seen).toEqual(['node1 starts first', 'node1 starts second', 'node1 starts third']);
  });

  test('stops immediately if the signal is already aborted', async () => {
    const { runtime, startAndWait } = await cluster();
    await startAndWait('node1');
    const lines: string[] = [];
    const options = { follow: true, signal: AbortSignal.abort() };
    for await (const { text } of runtime.logs('node1', options)) lines.push(text);
    for await (const { text } of runtime.logs('node2', options)) lines.push(text);
    expect(lines).toEqual([]);
  });
});

describe('data', () => {
  test('survives a restart, can be read and changed, and is gone after a wipe', async () => {
    const { runtime, startAndWait } = await cluster();
    await startAndWait('node1');
    await runtime.kill('node1');
    await startAndWait('node1');
    await runtime.kill('node1');
    const files = await runtime.readData('node1');
    expect([...files.keys()]).toEqual(['starts.log']);
    expect(files.get('starts.log')!.toString()).toBe('started\nstarted\n');
    await runtime.writeData('node1', 'starts.log', Buffer.from([0, 255, 10]));
    await runtime.writeData('node1', 'deep/down.bin', Buffer.from('x'));
    expect(await runtime.readData('node1')).toEqual(
      new Map([
        ['starts.log', Buffer.from([0, 255, 10])],
        [join('deep', 'down.bin'), Buffer.from('x')],
      ]),
    );
    await runtime.wipeData('node1');
    expect(await runtime.readData('node1')).toEqual(new Map());
    await startAndWait('node1');
    expect((await runtime.readData('node1')).get('starts.log')!.toString()).toBe('started\n');
  });

  test('moves with the folder while the node is running', async () => {
    const { folder, startAndWait, placement } = await cluster();
    await startAndWait('node1');
    const moved = `${folder}-moved`;
    await rename(folder, moved);
    onTestFinished(() => rename(moved, folder));
    expect((await fetch(`${placement.nodes.node1}/write`)).status).toBe(200);
    const data = await new ProcessRuntime(join(moved, 'home')).readData('node1');
    expect(data.get('written')?.toString()).toBe('node1');
  });

  test('is empty if the node never ran', async () => {
    const { runtime } = await cluster();
    expect(await runtime.readData('node1')).toEqual(new Map());
  });
});

describe('ports', () => {
  test("are those in the Compose file if they're free", async () => {
    const { placement, ports } = await cluster();
    expect(placement.moved).toEqual([]);
    expect(placement.nodes).toEqual({
      node1: `http://127.0.0.1:${ports[0]}`,
      node2: `http://127.0.0.1:${ports[1]}`,
    });
  });

  test("are replaced if they're taken, and the links follow", async () => {
    const { runtime, model, ports } = await cluster();
    await occupy(ports[1]);
    const placement = await runtime.place(model, findLinks(model));
    const [moved] = placement.moved;
    expect(placement.moved).toEqual([{ service: 'node2', wanted: ports[1], got: expect.any(Number) }]);
    expect(placement.nodes.node2).toBe(`http://127.0.0.1:${moved!.got}`);
    const link = placement.links.find(({ from }) => from === 'node1')!;
    expect(link).toMatchObject({ to: 'node2', target: placement.nodes.node2 });
    expect(await portIsFree(moved!.got)).toBe(true);
  });
});

describe('removing', () => {
  test('leaves no files and no processes, including paused nodes and their children', async () => {
    const { home, runtime, model, placement, startAndWait } = await cluster();
    await runtime.startProxy(model, placement);
    const one = await startAndWait('node1', 'parent');
    const two = await startAndWait('node2');
    await runtime.pause('node1');
    const proxy = (await readProcessRecords(home)).find(({ service }) => service === 'dsc-proxy')!;
    await runtime.remove();
    await Promise.all([one.pid, one.child!, two.pid, proxy.pid].map(gone));
    expect(await filesBelow(home)).toEqual([]);
    expect(await runtime.states()).toEqual({});
    await runtime.remove();
  });

  test("kills a node's children with it, because they could hold its port", async () => {
    const { runtime, model, startAndWait, start, placement } = await cluster();
    await runtime.startProxy(model, placement);
    const asked = await startAndWait('node1', 'parent');
    await runtime.terminate('node1', WITHIN_MS);
    await gone(asked.child!);
    const crashed = await startAndWait('node1', 'parent');
    await fetch(`${placement.nodes.node1}/crash`).catch(() => undefined);
    await gone(crashed.child!);
    await start('node1', 'parent that dies');
  });
});

describe('a stack', () => {
  beforeEach(async () => {
    vi.stubEnv('XDG_CACHE_HOME', await temporaryFolder());
    onTestFinished(() => void vi.unstubAllEnvs());
  });

  async function prepare(project = 'small') {
    const folder = await temporaryFolder();
    const { composeFile, ports } = await writeSmallCluster(folder);
    const home = join(folder, 'home');
    onTestFinished(() => new ProcessRuntime(home).remove());
    const variables = { COMPOSE_PROJECT_NAME: project };
    return { folder, home, composeFile, ports, variables };
  }

  async function create(project?: string) {
    const written = await prepare(project);
    const runtime = () => new ProcessRuntime(written.home);
    const stack = await Stack.create({ ...written, runtime, report: () => {} });
    return { ...written, stack };
  }

  function reopen(home: string): Promise<Stack | undefined> {
    return Stack.open(home, () => new ProcessRuntime(home));
  }

  async function pidOf(stack: Stack, name: string): Promise<unknown> {
    return (await stack.health(name))?.pid;
  }

  /** Whether node1 can reach node2. */
  async function reaches(stack: Stack): Promise<boolean> {
    const response = await fetch(`${stack.url('node1')}/ask`);
    return (await response.text()).includes('"id":"node2"');
  }

  test('connects its nodes through the proxy', async () => {
    const { stack } = await create();
    await stack.run(stack.services);
    expect(await reaches(stack)).toBe(true);
    const messages = await stack.proxy.messages(0);
    expect(messages).toMatchObject([{ from: 'node1', to: 'node2', path: '/health', outcome: 'responded' }]);
    expect(await stack.status()).toMatchObject([
      { name: 'node1', state: { status: 'running' }, health: { id: 'node1' } },
      { name: 'node2', state: { status: 'running' }, health: { id: 'node2' } },
    ]);
    expect(() => stack.url('node9')).toThrow(expect.objectContaining({ code: 'unknown-node' }));
  });

  test("runs exactly the requested services, and doesn't restart those that are already running", async () => {
    const { stack } = await create();
    await stack.run(['node1', 'node2']);
    const [one, two] = [await pidOf(stack, 'node1'), await pidOf(stack, 'node2')];
    await stack.run(['node1']);
    expect(await pidOf(stack, 'node1')).toBe(one);
    expect(await stack.state('node2')).toMatchObject({ status: 'exited' });
    await stack.run(['node1', 'node2'], { MOOD: 'changed' });
    expect(await stack.health('node1')).toMatchObject({ mood: 'changed' });
    expect(await pidOf(stack, 'node1')).not.toBe(one);
    expect(await pidOf(stack, 'node2')).not.toBe(two);
    expect((await stack.readData('node1')).get('starts.log')!.toString()).toBe('started\n'.repeat(2));
    await stack.run(['node1'], {}, { fresh: true });
    expect((await stack.readData('node1')).get('starts.log')!.toString()).toBe('started\n');
  });

  test('restarts a node with the same settings, even from a later dsc', async () => {
    const { home, stack } = await create();
    await stack.run(['node1'], { MOOD: 'special' });
    const later = (await reopen(home))!;
    const before = await pidOf(later, 'node1');
    await later.run(['node1'], { MOOD: 'special' });
    expect(await pidOf(later, 'node1')).toBe(before);
    await later.restart('node1');
    expect(await later.health('node1')).toMatchObject({ mood: 'special' });
    await later.restart('node1', { wipe: true, settings: { MOOD: 'other' } });
    expect(await later.health('node1')).toMatchObject({ mood: 'other' });
    expect((await later.readData('node1')).get('starts.log')!.toString()).toBe('started\n');
  });

  test('shows the output of a node that exits right after it started', async () => {
    const { stack } = await create();
    const failed = await stack.run(['node1'], { MOOD: 'ends at once' }).catch((error: unknown) => error);
    expect(failed).toBeInstanceOf(NodeDidNotStart);
    expect((failed as NodeDidNotStart).failures).toEqual([
      {
        node: 'node1',
        what: 'exited right after it started (exit code 7)',
        printed: ['node1 starts ends at once', 'the disk is on fire'],
      },
    ]);
  });

  test("leaves no processes, records, or registration when it's removed", async () => {
    const { home, stack } = await create();
    await stack.run(stack.services);
    const pids = [await pidOf(stack, 'node1'), await pidOf(stack, 'node2')] as number[];
    expect((await registeredStacks()).map(({ project }) => project)).toEqual(['small']);
    await stack.faults.inject({ kind: 'kill', node: 'node1' });
    await stack.remove();
    await Promise.all(pids.map(gone));
    expect(await reopen(home)).toBeUndefined();
    expect(await filesBelow(home)).toEqual([]);
    expect(await registeredStacks()).toEqual([]);
    expect(await stack.proxyResponds()).toBe(false);
  });

  test("leaves nothing behind if it can't be created", async () => {
    const { folder, home, composeFile, variables } = await prepare();
    await rm(join(folder, 'code', 'main.ts'));
    const runtime = () => new ProcessRuntime(home);
    const failed = Stack.create({ home, composeFile, variables, runtime, report: () => {} });
    await expect(failed).rejects.toMatchObject({ code: 'program-json-missing' });
    expect(await readdir(home)).toEqual([]);
    expect(await registeredStacks()).toEqual([]);
  });

  test("reports immediately if its proxy can't start, with the proxy's output", async () => {
    const { home, composeFile, variables } = await prepare();
    class Unlucky extends ProcessRuntime {
      override async place(...args: Parameters<ProcessRuntime['place']>) {
        const placement = await super.place(...args);
        placement.links[0]!.listenHost = 'nowhere.invalid';
        return placement;
      }
    }
    const runtime = () => new Unlucky(home);
    const failed = await Stack.create({ home, composeFile, variables, runtime, report: () => {} }).catch(
      (error: unknown) => error,
    );
    expect(failed).toMatchObject({ code: 'proxy-failed', why: expect.stringContaining('nowhere.invalid') });
    expect(await registeredStacks()).toEqual([]);
  });

  test("leaves nothing behind if one of its nodes can't be started", async () => {
    const { home, composeFile, variables } = await prepare();
    class Refusing extends ProcessRuntime {
      override async start(...args: Parameters<ProcessRuntime['start']>) {
        if (args[1].name === 'node1') throw new Error('no more processes');
        await pause(300); // Starts so slowly that the other node fails first.
        await super.start(...args);
      }
    }
    const runtime = () => new Refusing(home);
    const stack = await Stack.create({ home, composeFile, variables, runtime, report: () => {} });
    await expect(stack.run(stack.services)).rejects.toThrow('no more processes');
    await stack.remove();
    const started = until(async () => Object.keys(await new ProcessRuntime(home).states()).length > 0, {
      withinMs: 1_000,
      what: 'a node',
    });
    await expect(started).rejects.toThrow('never happened');
  });

  test("isn't affected by changes to another stack", async () => {
    const [one, two] = [await create('one'), await create('two')];
    await one.stack.run(one.stack.services);
    await two.stack.run(two.stack.services);
    await one.stack.faults.inject({ kind: 'isolate', node: 'node1' });
    expect(await reaches(two.stack)).toBe(true);
    await one.stack.remove();
    expect(await reaches(two.stack)).toBe(true);
    expect((await registeredStacks()).map(({ project }) => project)).toEqual(['two']);
  });

  test('makes a second stack with the same Compose file use other ports', async () => {
    const one = await create('one');
    await one.stack.run(one.stack.services);
    const other = await prepare('two');
    const two = await Stack.create({
      ...other,
      composeFile: one.composeFile,
      runtime: () => new ProcessRuntime(other.home),
      report: () => {},
    });
    expect(two.placement.moved.map(({ service }) => service)).toEqual(['node1', 'node2']);
    await two.run(two.services);
    expect(await pidOf(two, 'node1')).not.toBe(await pidOf(one.stack, 'node1'));
    expect(await reaches(two)).toBe(true);
  });

  test('can be adopted without a proxy if it was started by hand', async () => {
    const { home, runtime, start, responds, model, ports } = await cluster();
    await start('node1');
    await responds('node1');
    const containers = model.services.map((service, index) => {
      return { ...service, createdBy: 'compose' as const, since: 0, url: `http://127.0.0.1:${ports[index]}` };
    });
    const adopted = await Stack.adopt(home, model, runtime, containers.toReversed());
    expect(adopted.url('node1')).toBe(`http://127.0.0.1:${ports[0]}`);
    expect(await adopted.status()).toMatchObject([
      { name: 'node1', health: { id: 'node1' } },
      { name: 'node2', state: { status: 'absent' } },
    ]);
    expect(await adopted.proxyResponds()).toBe(false);
    await expect(adopted.faults.inject({ kind: 'isolate', node: 'node1' })).rejects.toMatchObject({
      code: 'proxy-missing',
    });
    expect(await adopted.faults.ledger()).toEqual([]);
    await adopted.faults.inject({ kind: 'kill', node: 'node1' });
    await adopted.run([]);
    await access(join(home, 'stack.json')).then(
      () => expect.unreachable('dsc must not record an adopted stack as its own'),
      () => undefined,
    );
  });

  describe('and its ledger of faults', () => {
    const kinds = async (stack: Stack) => (await stack.faults.ledger()).map(({ what }) => what);

    test("records a fault before it's injected and removes it after it's undone", async () => {
      const { home, composeFile, variables } = await prepare();
      const seen: string[] = [];
      const ledgerFile = () => readFile(join(home, 'faults.json'), 'utf8').catch(() => '[]');
      class Watched extends ProcessRuntime {
        override async pause(service: string) {
          seen.push(`pausing: ${(JSON.parse(await ledgerFile()) as unknown[]).length}`);
          await super.pause(service);
        }
        override async resume(service: string) {
          seen.push(`resuming: ${(JSON.parse(await ledgerFile()) as unknown[]).length}`);
          await super.resume(service);
        }
      }
      const runtime = () => new Watched(home);
      const stack = await Stack.create({ home, composeFile, variables, runtime, report: () => {} });
      await stack.run(['node1']);
      await stack.faults.inject({ kind: 'pause', node: 'node1' });
      expect(await kinds(stack)).toEqual(['node1 paused']);
      expect(await stack.state('node1')).toEqual({ status: 'paused' });
      await stack.faults.resume('node1');
      expect(await kinds(stack)).toEqual([]);
      expect(seen).toEqual(['pausing: 1', 'resuming: 1']);
      expect(await stack.health('node1', WITHIN_MS)).toBeDefined();
    });

    test("removes faults that can't be injected", async () => {
      const { stack } = await create();
      const refusing = vi.spyOn(ProcessRuntime.prototype, 'pause').mockRejectedValue(new Error('refused'));
      onTestFinished(() => refusing.mockRestore());
      await expect(stack.faults.inject({ kind: 'pause', node: 'node1' })).rejects.toThrow('refused');
      expect(await kinds(stack)).toEqual([]);
    });

    test('slows down a node, which can still be paused and resumed, until heal', async () => {
      const { stack } = await create();
      await stack.run(['node1']);
      const node = identify((await pidOf(stack, 'node1')) as number)!;
      const becomes = (state: string) =>
        until(() => processState(node) === state, { withinMs: WITHIN_MS, everyMs: 1, what: state });
      await stack.faults.inject({ kind: 'slow', node: 'node1', share: 0.2 });
      for (const state of ['paused', 'running', 'paused']) await becomes(state);
      expect(await stack.state('node1')).toEqual({ status: 'running' });
      expect(await stack.health('node1', WITHIN_MS)).toBeDefined();

      await stack.faults.inject({ kind: 'pause', node: 'node1' });
      expect(await stack.state('node1')).toEqual({ status: 'paused' });
      await until(async () => !(await stack.health('node1')), { withinMs: WITHIN_MS, what: 'silence' });
      await stack.faults.resume('node1');
      expect(await stack.health('node1', WITHIN_MS)).toBeDefined();

      await stack.faults.heal();
      await expect(
        until(() => processState(node) === 'paused', { withinMs: 500, what: 'a pause' }),
      ).rejects.toThrow();
    });

    test('records faults that are injected at the same time, and heals them all', async () => {
      const { stack } = await create();
      await stack.run(stack.services);
      for (let round = 0; round < 5; round++) {
        const { faults } = stack;
        await Promise.all([
          faults.inject({ kind: 'pause', node: 'node1' }),
          faults.inject({ kind: 'pause', node: 'node2' }),
          faults.inject({ kind: 'delay', ms: 5 }),
          faults.inject({ kind: 'cut', from: 'node1', to: 'node2' }),
        ]);
        expect((await faults.ledger()).length).toBe(4);
        expect(await faults.heal()).toHaveLength(4);
        expect(await faults.ledger()).toEqual([]);
        expect(await stack.state('node1')).toEqual({ status: 'running' });
        expect(await stack.state('node2')).toEqual({ status: 'running' });
      }
      expect(await stack.proxy.rules()).toEqual([]);
    });

    test("keeps a fault that's injected while others are healed", async () => {
      const { home, composeFile, variables } = await prepare();
      class Interrupted extends ProcessRuntime {
        override async resume(service: string) {
          await super.resume(service);
          if (service === 'node1') await stack.faults.inject({ kind: 'pause', node: 'node2' });
        }
      }
      const runtime = () => new Interrupted(home);
      const stack = await Stack.create({ home, composeFile, variables, runtime, report: () => {} });
      await stack.run(stack.services);
      await stack.faults.inject({ kind: 'pause', node: 'node1' });
      await stack.faults.heal();
      expect(await kinds(stack)).toEqual(['node2 paused']);
      await stack.faults.heal();
      expect(await kinds(stack)).toEqual([]);
      expect(await stack.state('node2')).toEqual({ status: 'running' });
    });

    test("lists killed nodes until they're running again, even if all start at the same time", async () => {
      const { stack } = await create();
      await stack.run(stack.services);
      for (let round = 0; round < 3; round++) {
        await Promise.all([
          stack.faults.inject({ kind: 'kill', node: 'node1' }),
          stack.faults.inject({ kind: 'kill', node: 'node2' }),
        ]);
        await stack.faults.heal();
        expect((await kinds(stack)).sort()).toEqual(['node1 killed', 'node2 killed']);
        await stack.run(stack.services);
        expect(await kinds(stack)).toEqual([]);
      }
    });

    test('combines cuts, loss, and delays until heal', async () => {
      const { stack } = await create();
      await stack.run(stack.services);
      await stack.faults.inject({ kind: 'delay', ms: 1, node: 'node1' });
      await stack.faults.inject({ kind: 'loss', share: 0.25, node: 'node1', other: 'node2' });
      await stack.faults.inject({ kind: 'cut', from: 'node1', to: 'node2' });
      const rules = await stack.proxy.rules();
      expect(rules.find(({ from }) => from === 'node1')).toMatchObject({ cut: true, loss: 0.25, delayMs: 1 });
      expect(rules.find(({ from }) => from === 'node2')?.cut ?? false).toBe(false);
      expect(await kinds(stack)).toHaveLength(3);
      await stack.faults.heal();
      expect(await reaches(stack)).toBe(true);
      await stack.faults.inject({ kind: 'partition', groups: [['node1'], ['node2']] });
      expect((await stack.proxy.rules()).filter(({ cut }) => cut)).toHaveLength(2);
      await stack.faults.heal();
      expect(await reaches(stack)).toBe(true);
    });

    test('undoes one fault and leaves all others in force', async () => {
      const { stack } = await create();
      await stack.run(stack.services);
      const { faults } = stack;
      const first = await faults.inject({ kind: 'pause', node: 'node1' });
      const second = await faults.inject({ kind: 'pause', node: 'node1' });
      const killed = await faults.inject({ kind: 'kill', node: 'node2' });
      await faults.undo(killed);
      expect(await stack.state('node2')).toEqual({ status: 'running' });
      await faults.undo(first);
      expect(await stack.state('node1')).toEqual({ status: 'paused' });
      await faults.undo(second);
      expect(await stack.state('node1')).toEqual({ status: 'running' });

      const slow = await faults.inject({ kind: 'delay', ms: 1, node: 'node1' });
      const cut = await faults.inject({ kind: 'isolate', node: 'node1' });
      expect(await stack.proxy.rules()).toContainEqual({ from: 'node1', to: 'node2', delayMs: 1, cut: true });
      await faults.undo(cut);
      expect(await reaches(stack)).toBe(true);
      expect(await stack.proxy.rules()).toContainEqual({ from: 'node1', to: 'node2', delayMs: 1 });
      expect(await faults.ledger()).toEqual([slow]);
      await faults.undo(slow);
      expect(await stack.proxy.rules()).toEqual([]);

      const late = await faults.inject({ kind: 'pause', node: 'node1' });
      await faults.heal();
      await faults.inject({ kind: 'pause', node: 'node1' });
      await faults.undo(late);
      expect(await stack.state('node1')).toEqual({ status: 'paused' });
    });

    test('survives a crash of dsc, so that a later one can heal everything', async () => {
      const { home, composeFile } = await prepare();
      const dying = spawn(process.execPath, [CRASHING_DSC, home, composeFile, 'small'], { stdio: 'inherit' });
      const [, signal] = await once(dying, 'exit');
      expect(signal).toBe('SIGKILL');
      const stack = (await reopen(home))!;
      expect(await stack.proxyResponds()).toBe(true);
      expect(await kinds(stack)).toEqual(['node1 isolated', 'node2 paused']);
      expect(await stack.state('node2')).toEqual({ status: 'paused' });
      expect(await stack.faults.heal()).toHaveLength(2);
      expect(await kinds(stack)).toEqual([]);
      expect(await stack.health('node2', WITHIN_MS)).toMatchObject({ mood: 'from before' });
      expect(await reaches(stack)).toBe(true);
      const pids = [await pidOf(stack, 'node1'), await pidOf(stack, 'node2')] as number[];
      expect((await stack.terminate('node1', WITHIN_MS)).ms).toBeLessThan(WITHIN_MS);
      await stack.remove();
      await Promise.all(pids.map(gone));
    });
  });
});
