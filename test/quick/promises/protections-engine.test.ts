/** SECURITY.md, "What dsc protects": a Docker engine on another machine, or one that other machines can reach. */

import { hash } from 'node:crypto';
import dns from 'node:dns';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { containers } from '../../../src/grade/sandboxes/sandboxes.ts';
import { findDockerProject, openStack, sessionTarget } from '../../../src/session/session-target.ts';
import { withRuntime } from '../../../src/stack/choose-runtime.ts';
import { removeRemains } from '../../../src/stack/remove-stacks.ts';
import { createSessionStack } from '../../../src/stack/session-stack.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const NAME = 'lab.example';

/** Stands for that machine's IP address. It leads to the made-up engine, but isn't what a local engine gets. */
const ADDRESS = 'localhost';

/** Gives the made-up engine another machine's name. */
function moveToAnotherMachine(): void {
  const { lookup } = dns;
  const toLoopback = (_name: string, ...rest: [never, never]) => lookup('127.0.0.1', ...rest);
  vi.spyOn(dns, 'lookup').mockImplementation(toLoopback as never);
  vi.spyOn(dns.promises, 'lookup').mockResolvedValue({ address: ADDRESS, family: 4 } as never);
  onTestFinished(() => void vi.restoreAllMocks());
  vi.stubEnv('DOCKER_HOST', process.env.DOCKER_HOST!.replace('127.0.0.1', NAME));
}

async function startInDocker() {
  const workspace = await temporaryFolder();
  await writeTree(workspace, { 'typescript/Dockerfile': 'FROM scratch' });
  const target = sessionTarget(workspace, await loadLesson(1), ['typescript']);
  const { composeFile, ...place } = target;
  const stack = await createSessionStack({ ...place, runtime: 'docker', ownPorts: true, report() {} });
  await stack.run(stack.services);
  return { stack, target };
}

test.for(['DOCKER_HOST', 'the Docker context "lab"'])(
  'if %s names another machine, nodes are processes, and dsc says why, without contacting it',
  async (source) => {
    await MadeUpEngine.start();
    moveToAnotherMachine();
    const Host = process.env.DOCKER_HOST;
    if (source !== 'DOCKER_HOST') {
      vi.stubEnv('DOCKER_HOST', undefined);
      vi.stubEnv('DOCKER_CONTEXT', 'lab');
      await writeTree(process.env.DOCKER_CONFIG!, {
        [`contexts/meta/${hash('sha256', 'lab')}/meta.json`]: JSON.stringify({
          Endpoints: { docker: { Host } },
        }),
      });
    }
    const options = { requested: undefined, home: await temporaryFolder(), builds: [], report() {} };
    const { name, warnings } = await withRuntime(options, async (choice) => choice);
    expect(name).toBe('process');
    expect(String(warnings)).toContain(`${source} says ${Host}, which is another machine`);
    expect(String(warnings)).toContain('--runtime docker');
    expect(dns.lookup).not.toHaveBeenCalled();
  },
);

test('with --runtime docker, nodes run there at its IP address, and later commands find and stop them', async () => {
  const engine = await MadeUpEngine.start();
  moveToAnotherMachine();
  const { stack } = await startInDocker();
  expect(new URL(stack.url('node1')).hostname).toBe(ADDRESS);
  expect((await openStack(stack.home))?.runtimeName).toBe('docker');
  await removeRemains(stack.home);
  expect(engine.containers.size).toBe(0);
});

test("nodes that were started on this machine don't follow DOCKER_HOST to another one", async () => {
  await MadeUpEngine.start();
  const { stack, target } = await startInDocker();
  moveToAnotherMachine();
  await expect(openStack(stack.home)).rejects.toMatchObject({ code: 'docker-other-machine' });
  expect(await findDockerProject(target)).toBeUndefined();
});

test('neither grading nor dsc doctor runs anything there', async () => {
  const engine = await MadeUpEngine.start();
  moveToAnotherMachine();
  const { signal } = new AbortController();
  const grading = containers('', { compilers: [], additions: '', report() {}, warn() {}, signal });
  await expect(grading).rejects.toMatchObject({ why: expect.stringContaining('another machine') });
  const { stdout } = await dsc(['doctor'], await temporaryFolder(), {
    DOCKER_HOST: process.env.DOCKER_HOST!,
  });
  expect(stdout).toMatch(/Docker +not used without --runtime docker/);
  expect([...engine.builds, ...engine.created]).toEqual([]);
});

test.for([
  ['an engine before version 28', { Version: '27.5.1' }, [], 'process'],
  ['version 28', { Version: '28.0.0' }, [], 'docker'],
  [
    'an old Docker Desktop',
    { Version: '27.5.1', Platform: { Name: 'Docker Desktop 4.38.0 (181591)' } },
    [],
    'docker',
  ],
  ['an old engine without root', { Version: '27.5.1' }, ['name=rootless'], 'docker'],
  ['Podman', { Version: '4.3.1', Components: [{ Name: 'Podman Engine' }] }, [], 'docker'],
] as const)(
  'with %s, the local network never reaches nodes by default',
  async ([, version, SecurityOptions, runtime]) => {
    Object.assign(await MadeUpEngine.start(), { version, info: { SecurityOptions } });
    const options = { home: await temporaryFolder(), builds: [], report() {} };
    const choose = (requested?: 'docker') => withRuntime({ ...options, requested }, async (choice) => choice);
    const { name, note } = await choose();
    expect(name).toBe(runtime);
    expect(note.includes('--runtime docker')).toBe(runtime === 'process');
    expect((await choose('docker')).name).toBe('docker');
  },
);
