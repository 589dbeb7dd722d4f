import { expect, onTestFinished, test } from 'vitest';
import { stateFolder } from '../../src/course/workspace/workspace.ts';
import { observe } from '../../src/observe/live/observe.ts';
import { WorkspaceModel } from '../../src/observe/model/workspace-model.ts';
import { findObserved } from '../../src/session/session-target.ts';
import { listContainers } from '../../src/stack/docker/listing.ts';
import { ProcessRuntime } from '../../src/stack/process/runtime.ts';
import { requireEngine } from '../support/docker-stack.ts';
import { dsc, json } from '../support/dsc.ts';
import type { StatusOutput } from '../support/outputs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** Tests what a learner finds once the nodes and their proxy are gone. */
export function reboot(runtime: 'process' | 'docker'): void {
  test(`with runtime ${runtime}, dsc chaos restart brings back the code, data, and settings after a reboot`, async () => {
    const course = await temporaryFolder();
    const run = (command: string) => dsc(command.split(' '), course);
    const status = async () => json<StatusOutput>(await run('status --json'));
    const watching = new AbortController();
    onTestFinished(async () => {
      watching.abort();
      await run('stop');
    });
    await run(`start 3 --solution --runtime ${runtime} --set VNODES=32 --yes`);
    await expect.poll(async () => (await run('call node1 PUT /a value=mine')).stderr).toContain('-> 200');
    await run('chaos isolate node2');
    const screen = new WorkspaceModel();
    const find = () => findObserved(course);
    void observe({ workspace: course, find }, (event) => screen.handle(event), watching.signal);
    await expect.poll(() => screen.nodes).toHaveLength(3);

    await (runtime === 'docker' ? killContainers((await status()).project) : killProcesses(course));
    for (const command of ['status', 'chaos heal', 'call node1 GET /a', 'logs'])
      expect((await run(command)).stderr, command).toMatch(/have stopped.*dsc chaos restart/s);
    await expect.poll(() => screen.stopped).toContain('dsc chaos restart');
    expect(screen.nodes).toEqual([]);

    expect(await run('chaos restart')).toMatchObject({ exitCode: 0 });
    expect(await status()).toMatchObject({
      code: 'solution',
      proxied: true,
      faults: [],
      settings: { node3: { VNODES: '32' } },
    });
    await expect.poll(async () => (await run('call node2 GET /a')).stdout).toContain('mine');
    await expect.poll(() => screen.nodes.filter(({ responds }) => responds)).toHaveLength(3);
  });
}

async function killProcesses(course: string): Promise<void> {
  for (const name of ['dsc-proxy', 'node1', 'node2', 'node3'])
    await new ProcessRuntime(stateFolder(course)).kill(name);
}

async function killContainers(project: string): Promise<void> {
  const engine = await requireEngine();
  for (const { Id } of await listContainers(engine, [`dsc.project=${project}`]))
    await engine.docker.getContainer(Id).stop({ t: 0 });
}
