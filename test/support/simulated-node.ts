import { writeTree } from '../../src/machine/files/files.ts';
import { buildProgram, compile, drive, NodeProcess, World } from '../../src/simulator/index.ts';
import { temporaryFolder } from './temporary-folder.ts';

const FILES = {
  'package.json': '{ "type": "module" }',
  'main.ts': "await import(new URL('./app/main.ts', import.meta.url).href);",
  'app/helper.ts': 'export const two = await Promise.resolve(2);\nexport interface Shape {}',
  'app/settings.json': '{ "limit": 3 }',
  'node_modules/tiny/package.json': '{}',
  'node_modules/tiny/index.js': "module.exports = () => require('path').basename('/a/b');",
};

/** @param code the system's module, `app/main.ts` */
export async function folderWith(code: string, more: object = {}): Promise<string> {
  const folder = await temporaryFolder();
  await writeTree(folder, new Map(Object.entries({ ...FILES, 'app/main.ts': code, ...more })));
  return folder;
}

/** Runs a simulated node for a second. @returns what it prints */
export async function simulate(folder: string, world?: World): Promise<string> {
  return (await runForASecond(folder, world)).output.join('\n');
}

export async function runForASecond(folder: string, world = new World(1)): Promise<NodeProcess> {
  const node = new NodeProcess(world, 'node1', compile(await buildProgram(folder, 'app')), []);
  node.after(0, () => node.run([], { DATA_DIR: '/data/node1' }));
  await drive(world, new Promise<void>((resolve) => world.scheduler.after(1_000, undefined, resolve)));
  return node;
}
