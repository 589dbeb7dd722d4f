import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../../src/machine/wait.ts';
import { observe } from '../../../src/observe/live/observe.ts';
import { WorkspaceModel } from '../../../src/observe/model/workspace-model.ts';
import { findObserved } from '../../../src/session/session-target.ts';
import { requireEngine } from '../../support/docker-stack.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { foreignProgram } from '../../support/foreign-program.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('after docker compose up has replaced a container, dsc tells the truth about its nodes', async () => {
  const folder = await temporaryFolder();
  const workspace = join(folder, 'course');
  const run = (command: string) => dsc([...command.split(' '), '--json'], workspace);
  const compose = (command: string) =>
    execa('docker', ['compose', ...command.split(' ')], {
      cwd: join(workspace, 'compose', '00-messages'),
      env: TEST_ENVIRONMENT,
    });
  const start = ['start', '1', '--runtime', 'docker', '--yes', '--dir', workspace];
  expect(await dsc(start, folder)).toMatchObject({ exitCode: 0 });
  const watching = new AbortController();
  onTestFinished(async () => {
    watching.abort();
    await compose('down --rmi local --timeout 0');
    await run('stop --wipe');
  });
  await run('chaos isolate node3');
  await run('chaos kill node1');
  await run('chaos kill node2');
  const before = json<StatusOutput>(await run('status'));
  const model = new WorkspaceModel();
  void observe(
    { workspace, find: () => findObserved(workspace) },
    (event) => model.handle(event),
    watching.signal,
  );

  await compose('up --detach --timeout 0 node1');
  const url = `http://${(await compose('port node1 8080')).stdout.trim()}`;
  const status = json<StatusOutput>(await run('status'));
  expect
    .soft(status)
    .toMatchObject({ proxied: false, faults: [{ node: 'node2' }], nodes: [{ url }, {}, {}] });
  expect.soft((await run('chaos partition node1|node2,node3')).stderr).toContain('proxy-missing');
  await foreignProgram(Number(new URL(before.nodes[0]!.url).port));
  const responds = async () => (await run('call node1 GET /health')).stdout.includes('"id":"node1"');
  await until(responds, { withinMs: 20_000, what: 'node1 on its new port' });
  await until(() => model.nodes.some((node) => node.url === url), {
    withinMs: 20_000,
    what: 'the live view',
  });

  // Faults on nodes still work, and stay in the ledger.
  await run('chaos pause node1');
  expect(json<StatusOutput>(await run('status')).faults).toMatchObject([
    { node: 'node2' },
    { kind: 'pause', node: 'node1' },
  ]);

  // Without dsc's record, the ports come from the containers, too.
  await rm(join(workspace, '.dsc', 'stack.json'));
  expect(json<StatusOutput>(await run('status')).nodes[0]!.url).toBe(url);
  watching.abort();

  expect(await dsc(start, folder)).toMatchObject({ exitCode: 0 });
  expect(json(await run('status'))).toMatchObject({ proxied: true, faults: [] });
  await run('stop');
  const filters = { label: [`com.docker.compose.project=${before.project}`] };
  expect(await (await requireEngine()).docker.listContainers({ all: true, filters })).toEqual([]);
});

/** Adds a port, two replicas without any, and a service that isn't a node. */
const OVERRIDE = `services:
  node1:
    container_name: \${COMPOSE_PROJECT_NAME}-first
    ports: [{ target: 1234, host_ip: 127.0.0.1 }]
  extra:
    extends: { file: docker-compose.yml, service: node3 }
    ports: !reset []
    volumes: !override [/data]
    deploy: { replicas: 2 }
  cache:
    extends: extra
    entrypoint: [node, --version]
    environment: !override {}
`;

test('a stack that only Compose can start is described by its containers', async () => {
  const workspace = await temporaryFolder();
  const run = (command: string) => dsc([...command.split(' '), '--json'], workspace);
  const start = 'start 1 --runtime docker --yes';
  onTestFinished(async () => void (await run('stop --wipe')));
  expect(await run(start)).toMatchObject({ exitCode: 0 });
  await run('stop');
  const cwd = join(workspace, 'compose', '00-messages');
  const override = join(cwd, 'docker-compose.override.yml');
  await writeFile(override, OVERRIDE);
  await execa({ cwd, env: TEST_ENVIRONMENT })`docker compose up --build --detach`;

  expect(await run(start)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('override.yml') });
  await run('chaos kill node1');
  await run('chaos kill extra-2');
  await run('chaos kill node2');
  await execa({ cwd, env: TEST_ENVIRONMENT })`docker compose start node2`;
  expect(await run('chaos restart node1')).toMatchObject({ exitCode: 0 });
  expect((await run('chaos restart node1 --wipe')).stderr).toContain('started-by-hand');
  expect((await run('call extra GET /health')).stderr).toContain('no-port');
  expect(json(await run('status'))).toMatchObject({
    faults: [{ node: 'extra-2' }],
    nodes: [
      { name: 'node1', state: { status: 'running' } },
      { name: 'node2' },
      { name: 'node3' },
      { name: 'extra', state: { status: 'running' } },
      { name: 'extra-2', state: { status: 'exited' } },
    ],
  });

  await rm(override);
  await run(start);
  expect(json(await run('status'))).toMatchObject({ proxied: true, nodes: [{}, {}, {}] });
});
