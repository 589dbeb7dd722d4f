import { once } from 'node:events';
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { until } from '../../../src/machine/wait.ts';
import { readCompose } from '../../../src/stack/compose/read-compose.ts';
import { DockerRuntime } from '../../../src/stack/docker/runtime.ts';
import { httpRequest } from '../../../src/stack/http.ts';
import { findLinks } from '../../../src/stack/links.ts';
import { COMPOSE_FILE, DockerProject, NODES, REPOSITORY } from '../../support/docker-stack.ts';
import { foreignProgram } from '../../support/foreign-program.ts';

/** Runs docker compose as a learner might. */
async function compose(project: DockerProject, ...args: string[]) {
  return execa('docker', ['compose', '-f', COMPOSE_FILE, ...args], { env: project.variables, all: true });
}

describe('a project', () => {
  let project: DockerProject;
  beforeEach(async () => {
    project = await DockerProject.make();
  });
  afterEach(() => project.remove());

  test("leaves nothing when it's removed", async () => {
    const stack = await project.stack();
    await stack.run(NODES);
    await project.runtime.pause('node1');
    await stack.remove();
    expect(await project.leftovers()).toEqual([]);
    await stack.remove();
  });

  test('can be taken down with docker compose, which leaves its disks, and then dsc removes the rest', async () => {
    const stack = await project.stack();
    await stack.run(NODES);
    const down = await compose(project, 'down', '-v', '-t', '1');
    expect(down.exitCode).toBe(0);
    expect(await project.runtime.states()).toEqual({});
    const left = (await project.leftovers()).filter((name) => !/-node\d/.test(name));
    const { project: name } = project;
    const disks = NODES.map((node) => `${name}_${node}-data-dsc-temporary`);
    expect(left).toEqual([`/${name}-proxy`, `${name}-compiled`, `${name}-proxy`, ...disks]);
    await project.runtime.remove();
    expect(await project.leftovers()).toEqual([]);
  });

  test('that docker compose started is recognized, its nodes can be killed and started, and its data stays', async () => {
    await compose(project, 'up', '-d', '--build');
    const { runtime } = project;
    const model = await readCompose(COMPOSE_FILE, { environment: { ...process.env, ...project.variables } });
    expect(await runtime.states()).toEqual(
      Object.fromEntries(NODES.map((node) => [node, { status: 'running' }])),
    );
    const url = `http://127.0.0.1:${project.ports[0]}/health`;
    const responds = async () =>
      (await httpRequest('GET', url, { timeoutMs: 1_000 }).catch(() => undefined))?.status === 200;
    await until(responds, { withinMs: 20_000, what: 'node1 to respond' });
    await runtime.kill('node1');
    expect(await runtime.state('node1')).toMatchObject({ status: 'exited' });
    await runtime.start(model, model.services[0]!, { nodes: {}, links: [], moved: [] });
    await until(responds, { withinMs: 20_000, what: 'node1 to respond again' });
    await runtime.remove();
    expect(await project.leftovers()).toEqual(NODES.map((node) => `${project.project}_${node}-data`));
  });

  test('uses another port if its own is taken, and says so', async () => {
    const [wanted = 0] = project.ports;
    const stranger = createServer().listen(wanted, '127.0.0.1');
    await once(stranger, 'listening');
    try {
      const stack = await project.stack();
      await stack.run(['node1']);
      expect(stack.placement.moved).toEqual([
        { service: 'node1', wanted, got: Number(new URL(stack.url('node1')).port) },
      ]);
      expect(await stack.health('node1')).toMatchObject({ id: 'node1' });
    } finally {
      stranger.close();
    }
  });

  test("gives a node another port if its own is taken before its start or while it's dead", async () => {
    const stack = await project.stack();
    const portOfNode2 = () => Number(new URL(stack.url('node2')).port);
    const chosen = portOfNode2();
    await foreignProgram(chosen);
    await stack.run(['node2']);
    expect(stack.placement.moved).toEqual([{ service: 'node2', wanted: chosen, got: portOfNode2() }]);
    expect(await stack.health('node2')).toMatchObject({ id: 'node2' });
    await stack.faults.inject({ kind: 'kill', node: 'node2' });
    expect(await stack.hasLostPort('node2')).toBe(false);
    await foreignProgram(portOfNode2());
    expect(await stack.hasLostPort('node2')).toBe(true);
    await stack.restart('node2');
    expect(stack.placement.moved).toHaveLength(2);
    expect(await stack.health('node2')).toMatchObject({ id: 'node2' });
  });

  test('gets a new proxy if the old one died', async () => {
    const stack = await project.stack();
    const label = [`dsc.project=${project.project}`, 'dsc.role=proxy'];
    const [proxy] = await project.engine.docker.listContainers({ filters: { label } });
    await project.engine.docker.getContainer(proxy!.Id).kill();
    expect(await stack.proxyResponds()).toBe(false);
    await project.runtime.startProxy(stack.model, stack.placement);
    expect(await stack.proxyResponds()).toBe(true);
  });

  test('shares one image between services with the same code, and rebuilds it when the code changes', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'dsc-code-'));
    try {
      await cp(join(REPOSITORY, 'solutions'), folder, { recursive: true });
      await cp(join(REPOSITORY, 'solutions', 'main.ts'), join(folder, 'node_modules', 'never', 'main.ts'));
      const code = { NODE1_CODE: folder, NODE2_CODE: folder };
      const stack = await project.stack(code);
      const image = async (service: string) =>
        (await project.engine.docker.getImage(`${project.project}-${service}`).inspect()).Id;
      expect(await image('node1')).toBe(await image('node2'));
      await stack.run(['node1']);
      const before = await image('node1');
      await writeFile(join(folder, 'extra.ts'), '// something new\n');
      await stack.prepare(() => {});
      expect(await image('node1')).not.toBe(before);
      await stack.restart('node1');
      expect(await stack.health('node1')).toMatchObject({ id: 'node1' });
      await stack.prepare(() => {});
      const filters = { dangling: ['true'], label: [`dsc.project=${project.project}`] };
      expect(await project.engine.docker.listImages({ filters })).toEqual([]);
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  test.each([
    ['a port that is no number', 'FROM scratch\nEXPOSE nowhere\nENTRYPOINT ["a"]\n', 'nowhere'],
    ['an unknown flag', 'FROM scratch\nENTRYPOINT --fetch ["a"]\n', 'fetch'],
  ])('whose Dockerfile has %s is explained', async (_, dockerfile, word) => {
    const folder = await mkdtemp(join(tmpdir(), 'dsc-code-'));
    await writeFile(join(folder, 'Dockerfile'), dockerfile);
    const variables = { NODE1_CODE: folder, NODE2_CODE: folder, NODE3_CODE: folder };
    const failure = await project.stack(variables).catch((error: unknown) => error);
    await rm(folder, { recursive: true });
    expect(failure).toMatchObject({
      name: 'UserError',
      code: 'build-failed',
      message: "The image for node1, node2, node3 couldn't be built.",
      why: expect.stringContaining(word),
    });
    expect(await project.leftovers()).toEqual([]);
  });

  test('without a Dockerfile is explained', async () => {
    const variables = { NODE1_CODE: join(project.home, 'nowhere') };
    await expect(project.stack(variables)).rejects.toMatchObject({ code: 'dockerfile-missing' });
    await project.runtime.remove();
    expect(await project.leftovers()).toEqual([]);
  });

  test('whose start was interrupted is removed by its labels', async () => {
    const stack = await project.stack();
    const model = stack.model;
    const runtime = project.runtime;
    const starting = Promise.allSettled(
      model.services.map((service) => runtime.start(model, service, stack.placement)),
    );
    await new DockerRuntime(project.engine, project.project, project.home).remove();
    await starting;
    await new DockerRuntime(project.engine, project.project, project.home).remove();
    expect(await project.leftovers()).toEqual([]);
  });

  test('reports a missing engine differently from an error in the nodes', async () => {
    const { default: Docker } = await import('dockerode');
    const docker = new Docker({ socketPath: join(project.home, 'nobody.sock') });
    const gone = new DockerRuntime({ ...project.engine, docker }, project.project, project.home);
    await expect(gone.states()).rejects.toMatchObject({ name: 'UserError', code: 'docker-gone' });
    const model = await readCompose(COMPOSE_FILE, { environment: project.variables });
    await expect(gone.place(model, findLinks(model))).rejects.toMatchObject({ code: 'docker-gone' });
  });
});
