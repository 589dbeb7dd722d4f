import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { packagePath } from '../../../../src/machine/package-root.ts';
import type { Service } from '../../../../src/stack/compose/model.ts';
import { readCompose } from '../../../../src/stack/compose/read-compose.ts';

/** The requests that the most recently started node responds to: `GET /health`. */
const routes = vi.hoisted(() => new Set<string>());

vi.mock('../../../../solutions/shared/http-server.ts', () => ({
  HttpServer: class {
    constructor(_config: unknown, _trace: unknown, given: { method: string; path: string }[]) {
      routes.clear();
      for (const { method, path } of given) routes.add(`${method} ${path}`);
    }
    async start() {}
    async stop() {}
  },
}));

const stacks = await readdir(packagePath('compose'));
const common = await pageOf('every-node');
let dataDir: string;

beforeAll(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'dsc-promises-'));
  // Keeps trace lines out of the report.
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
});

afterAll(async () => {
  vi.restoreAllMocks();
  await rm(dataDir, { recursive: true });
});

test.each(stacks)('the pages have every request that a node of %s responds to', async (stack) => {
  const { system, services } = await read(stack);
  const page = common + (await pageOf(system));
  for (const service of services) {
    const { create } = await import(`../../../../solutions/${system}/main.ts`);
    expect(missingIn(page, await routesOf(create(service.command.slice(1), alone(service))))).toEqual([]);
  }
});

test('the pages have every request that a node of session 3 responds to', async () => {
  const { services } = await read('02-store');
  const { readConfig } = await import('../../../../solutions/shared/config.ts');
  const { RingNode } = await import('../../../../solutions/store/partitioned/node.ts');
  const { readSettings } = await import('../../../../solutions/store/partitioned/settings.ts');
  const environment = alone(services[0]!);
  const node = new RingNode(readConfig(environment), readSettings(environment));
  expect(missingIn(common + (await pageOf('store')), await routesOf(node))).toEqual([]);
});

test.each(stacks)('the pages have every setting of %s, with its default', async (stack) => {
  const { system, services, text } = await read(stack);
  const page = common + (await pageOf(system));
  const names = new Set(services.flatMap(({ environment }) => Object.keys(environment)));
  const defaults = new Map(
    [...text.matchAll(/^ +(\w+): \$\{\1:-(.*)\}$/gm)].map(([, name, value]) => [name, value]),
  );
  const rows = [...names].map(
    (name) => `| \`${name}\` | ${defaults.has(name) ? `${defaults.get(name)} |` : ''}`,
  );
  expect(rows.filter((row) => !page.includes(row))).toEqual([]);
});

test.each(['shared', 'messaging', 'workqueue', 'store', 'chat', 'consensus'])(
  'the pages have every error code in the code of %s',
  async (folder) => {
    const page = folder === 'shared' ? common : common + (await pageOf(folder));
    const codes = await errorCodesIn(folder);
    expect(codes.size).toBeGreaterThan(2);
    expect([...codes].filter((code) => !page.includes(`\`${code}\``))).toEqual([]);
  },
);

function pageOf(name: string): Promise<string> {
  return readFile(packagePath('book', 'src', 'promises', `${name}.md`), 'utf8');
}

async function read(stack: string): Promise<{ system: string; services: Service[]; text: string }> {
  const file = packagePath('compose', stack, 'docker-compose.yml');
  const { services } = await readCompose(file, { environment: {} });
  return { system: services[0]!.command[0]!, services, text: await readFile(file, 'utf8') };
}

/** A service's environment with a local data folder and without peers. */
function alone({ name, environment }: Service): Record<string, string> {
  const peers = environment.PEERS?.replace(/http:[^,]+/g, 'http://127.0.0.1:1');
  return { ...environment, DATA_DIR: join(dataDir, name), ...(peers && { PEERS: peers }) };
}

async function routesOf(node: { start(): Promise<void>; stop(): Promise<void> }): Promise<string[]> {
  await node.start();
  await node.stop();
  expect(routes).toContain('GET /health');
  return [...routes];
}

function missingIn(page: string, requests: readonly string[]): string[] {
  return requests.filter((request) => !page.includes(`\`${request}\``));
}

/** The codes of all errors that a node can respond with, in both languages. */
async function errorCodesIn(folder: string): Promise<Set<string>> {
  const codes = new Set<string>();
  for (const root of [packagePath('solutions', folder), packagePath('python', 'solutions', folder)]) {
    for (const file of await readdir(root, { recursive: true })) {
      if (!/\.(ts|py)$/.test(file)) continue;
      const source = await readFile(join(root, file), 'utf8');
      const thrown = source.matchAll(/(?:Http|Frame)Error\(\s*(?:\d+,\s*)?['"](\w+)['"]/g);
      const written = source.matchAll(/\b(?:error|code|result)['"]?\s*[:=]\s*['"]([a-z_]+)['"]/g);
      for (const [, code] of [...thrown, ...written]) codes.add(code!);
    }
  }
  // This is a successful result.
  codes.delete('done');
  return codes;
}
