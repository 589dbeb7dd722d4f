import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { until } from '../../../src/machine/wait.ts';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { diskFolder } from '../../../src/stack/runtime.ts';
import { Stack } from '../../../src/stack/stack.ts';
import type { Check } from '../../../src/verify/check.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { foreignProgram } from '../../support/foreign-program.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { writeSmallCluster } from '../../support/small-cluster.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { verifyAll } from '../../support/verify-one.ts';

beforeEach(async () => {
  vi.stubEnv('XDG_CACHE_HOME', await temporaryFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
});

/** @param composeFile another stack's Compose file, to compete for its ports */
async function createStack(
  project: string,
  { composeFile, Runtime = ProcessRuntime }: { composeFile?: string; Runtime?: typeof ProcessRuntime } = {},
) {
  const folder = await temporaryFolder();
  const home = join(folder, 'home');
  const written = await writeSmallCluster(folder);
  const stack = await Stack.create({
    home,
    composeFile: composeFile ?? written.composeFile,
    variables: { COMPOSE_PROJECT_NAME: project },
    runtime: () => new Runtime(home),
    report: () => {},
  });
  onTestFinished(() => stack.remove());
  return { home, stack, composeFile: written.composeFile };
}

const portOf = (stack: Stack, node: string) => Number(new URL(stack.url(node)).port);

/** Returns node2's response to a request from node1. */
async function askNode2(stack: Stack): Promise<{ id: string }> {
  return (await (await fetch(`${stack.url('node1')}/ask`)).json()) as { id: string };
}

test("if another program takes a killed node's port, the node comes back on another one, and its peers reach it", async () => {
  const { home, stack } = await createStack('one');
  await stack.run(stack.services);
  const lost = portOf(stack, 'node2');
  await stack.faults.inject({ kind: 'kill', node: 'node2' });
  expect(await stack.hasLostPort('node2')).toBe(false);
  await foreignProgram(lost);
  expect(await stack.hasLostPort('node2')).toBe(true);
  await stack.restart('node2');
  expect(stack.placement.moved).toEqual([{ service: 'node2', wanted: lost, got: portOf(stack, 'node2') }]);
  expect(await stack.health('node2')).toMatchObject({ id: 'node2' });
  expect(await askNode2(stack)).toMatchObject({ id: 'node2' });
  const later = await Stack.open(home, () => new ProcessRuntime(home));
  expect(later!.url('node2')).toBe(stack.url('node2'));
});

test('a node that loses its port while starting is restarted on another one', async () => {
  const { home, stack } = await createStack('one');
  const lost = portOf(stack, 'node1');
  const running = stack.run(['node1'], { MOOD: 'listens late' });
  const starts = async () => {
    for await (const { text } of stack.logs('node1')) if (text.includes('starts')) return true;
    return false;
  };
  await until(starts, { withinMs: 20_000, what: 'node1 to start' });
  await foreignProgram(lost);
  await writeFile(join(home, diskFolder('temporary'), 'node1', 'listen'), '');
  await running;
  expect(portOf(stack, 'node1')).not.toBe(lost);
  expect(await stack.health('node1')).toMatchObject({ id: 'node1' });
});

test("a node without SO_REUSEADDR starts even if another program's closed connection still has its port", async () => {
  const { home, stack } = await createStack('one');
  const program = `import http.server, os, socketserver
class Health(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.wfile.write(b'HTTP/1.0 200 OK\\r\\n\\r\\n{"id": "node1"}')
socketserver.TCPServer((os.environ["HOST"], int(os.environ["PORT"])), Health).serve_forever()`;
  const commands = '{ "start": ["sh", "-c", "python3 main.py; exit 1"] }';
  await writeTree(join(home, '..', 'code'), { 'main.py': program, 'program.json': commands });
  const used = portOf(stack, 'node1');
  const server = createServer((socket) => socket.end()).listen(used, '127.0.0.1');
  await once(server, 'listening');
  await once(connect(used, '127.0.0.1').resume(), 'close');
  await once(server.close(), 'close');
  await stack.run(['node1']);
  expect(portOf(stack, 'node1')).not.toBe(used);
  expect(await stack.health('node1')).toMatchObject({ id: 'node1' });
});

test('a node is ready even if its child process does the listening', async () => {
  const { home, stack } = await createStack('one');
  await writeFile(
    join(home, '..', 'code', 'program.json'),
    '{ "start": ["sh", "-c", "node main.ts; exit 1"] }',
  );
  await stack.run(['node1']);
  expect(await stack.health('node1')).toMatchObject({ id: 'node1' });
});

test('the proxy gets other ports if one of its own is taken', async () => {
  const taken: number[] = [];
  class Unlucky extends ProcessRuntime {
    override async place(...args: Parameters<ProcessRuntime['place']>) {
      const placement = await super.place(...args);
      taken.push(placement.links[0]!.listenPort, placement.control!.listenPort);
      for (const port of taken) await foreignProgram(port);
      return placement;
    }
  }
  const { stack } = await createStack('one', { Runtime: Unlucky });
  await stack.run(stack.services);
  expect(await askNode2(stack)).toMatchObject({ id: 'node2' });
  expect(taken).not.toContain(stack.placement.links[0]!.listenPort);
});

test("a dead node keeps its port, because the user's other stacks don't take it", async () => {
  const one = await createStack('one');
  await one.stack.run(one.stack.services);
  await one.stack.faults.inject({ kind: 'kill', node: 'node2' });
  const two = await createStack('two', one);
  expect(two.stack.placement.moved.map(({ service }) => service)).toEqual(['node1', 'node2']);
  await one.stack.restart('node2');
  expect(one.stack.placement.moved).toEqual([]);
});

test('a check that another program disturbed is repeated on another port, and the other results are kept', async () => {
  const { stack } = await createStack('one');
  const disturbed = (times: number): Check['run'] => {
    let left = times;
    return async (context) => {
      const node = context.node('node1');
      await context.faults.kill('node1');
      if (left-- > 0) await foreignProgram(Number(new URL(node.url).port));
      const { silence } = await node.try('GET', '/health');
      context.expectEqual(silence?.kind, 'refused', 'what a dead node says');
    };
  };
  const results = await verifyAll(stack, 'node1', [disturbed(1), disturbed(2)]);
  expect(results).toMatchObject([
    { outcome: { kind: 'passed' }, attempts: 2 },
    { attempts: 2, outcome: { cause: 'machine', code: 'port-taken' } },
  ]);
  expect(outcomeAs('inconclusive', results[1]).why).toMatch(/^Port \d+ was taken by process \d+ \(.*node -e/);
});
