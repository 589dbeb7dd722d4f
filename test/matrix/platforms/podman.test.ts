import { once } from 'node:events';
import { appendFile, writeFile } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../../src/machine/wait.ts';
import { type DockerEngine, findEngine } from '../../../src/stack/docker/engine.ts';
import { removeOldImages } from '../../../src/stack/docker/remove.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { CallOutput, StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Requests for volumes are held until the next multiple of this, so that they race, ms. */
const TOGETHER_MS = 250;

/** Starts Podman with storage of its own, so that nothing else on this machine can be harmed. */
async function startPodman(folder: string) {
  const settings = `
    [containers]
    default_ulimits = []
    [engine]
    runtime = "runc"
    cgroup_manager = "cgroupfs"
    events_logger = "file"
    [network]
    network_backend = "netavark"
    network_config_dir = "${folder}/networks"
  `;
  await writeFile(join(folder, 'containers.conf'), settings);
  const own = ['root', 'runroot', 'tmpdir'].flatMap((name) => [`--${name}`, join(folder, name)]);
  const run = execa({ env: { CONTAINERS_CONF: join(folder, 'containers.conf') } });
  const socket = join(folder, 'podman.sock');
  const service = run('podman', [...own, 'system', 'service', '--time=0', `unix://${socket}`], {
    reject: false,
  });
  const podman = async (command: string) => (await run('podman', [...own, ...command.split(' ')])).stdout;
  onTestFinished(async () => {
    await podman('rm --all --force --time=0');
    service.kill();
    await service;
    await execa('umount', [join(folder, 'root', 'overlay')], { reject: false });
  });
  const responds = async () => (await findEngine({ DOCKER_HOST: `unix://${socket}` })).found;
  await until(responds, { withinMs: 60_000, what: 'Podman', everyMs: 200 });
  return { socket, podman };
}

/** A proxy for an engine that makes it as bad as it can be: its filters match everything. @returns its address */
async function withoutFilters(socketPath: string): Promise<string> {
  const server = createServer(async (incoming, outgoing) => {
    const { method, headers } = incoming;
    const url = new URL(incoming.url!, 'http://engine');
    url.searchParams.delete('filters');
    if (url.pathname.endsWith('/volumes/create')) await sleep(TOGETHER_MS - (Date.now() % TOGETHER_MS));
    const forwarded = request({ socketPath, method, headers, path: url.pathname + url.search }, (response) =>
      response.pipe(outgoing.writeHead(response.statusCode!, response.headers)),
    );
    incoming.pipe(forwarded.on('error', () => outgoing.destroy()));
  });
  await once(server.listen(`${socketPath}.proxy`), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  return `unix://${socketPath}.proxy`;
}

test("on Podman, dsc runs a session, and deletes nothing of anyone else's, whatever the filters match", async () => {
  const folder = await temporaryFolder();
  const { socket, podman } = await startPodman(folder);
  const env = { DOCKER_HOST: await withoutFilters(socket), XDG_CACHE_HOME: join(folder, 'cache') };
  const workspace = join(folder, 'course');
  const run = async <Output>(command: string, cwd = workspace) => {
    const ran = await dsc([...command.split(' '), '--json'], cwd, env);
    expect(ran, ran.stderr).toMatchObject({ exitCode: 0 });
    return json<Output>(ran);
  };
  const names = async () => {
    const lists = [
      'ps --all --format={{.Names}}',
      'volume ls --format={{.Name}}',
      'network ls --format={{.Name}}',
      'images --format={{.Repository}}',
    ];
    const all = (await Promise.all(lists.map(podman))).join('\n').split('\n');
    return all.map((name) => name.split('/').at(-1)!).sort();
  };

  await run(`start 2 --solution --runtime docker --yes --dir ${workspace}`, folder);
  const { project } = await run<StatusOutput>('status');
  const label = '--label=dsc.project=other --label=dsc.service=broker';
  await podman(`volume create ${label} other-volume`);
  await podman(`network create ${label} other-network`);
  // These two inherit the labels of dsc's image.
  await podman(`create --name=other-container --volume=other-volume:/other ${project}-broker`);
  await podman(`tag ${project}-broker other-image`);
  const proxy = (await podman('images --format={{.ID}} dsc-proxy')).trim();
  await podman(`tag ${proxy} other-proxy`);
  await podman('commit --change=LABEL=dsc.proxy=1 other-container dsc-proxy:newer');

  await run('call broker POST /task id=kept data=1');
  await run('chaos restart broker');
  expect((await run<CallOutput>('call broker GET /task/kept')).status).toBe(200);
  await run('chaos restart broker --wipe');
  expect((await run<CallOutput>('call broker GET /task/kept')).status).toBe(404);

  const quota = () => podman(`exec ${project}-worker1-1 node -p ${READ_QUOTA}`);
  await run('chaos slow worker1');
  expect(await quota()).toMatch(/^\d+\b/);
  await run('chaos heal');
  expect(await quota()).toMatch(/^(-1|max)/);
  expect(await run('status')).toMatchObject({ proxied: true, faults: [] });

  // A failed build is explained, and leaves no layers behind.
  const dockerfile = join(workspace, 'typescript/Dockerfile');
  await appendFile(dockerfile, 'RUN ["node", "-e", "throw 6 * 7"]\n');
  expect((await dsc(['start'], workspace, env)).stderr).toMatch(/doesn't build.*\b42\b/s);

  await run('stop --all --wipe');
  const inAMonth = Date.now() / 1000 + 30 * 24 * 3600;
  await removeOldImages((await findEngine(env)) as DockerEngine, inAMonth);
  // Which base image is there depends on whether this machine can reach a registry.
  const isBase = (name: string) => name === 'node' || name === 'dsc-base-node';
  expect((await names()).filter((name) => !isBase(name))).toEqual([
    'dsc-packages-node',
    'dsc-proxy',
    'other-container',
    'other-image',
    'other-network',
    'other-proxy',
    'other-volume',
    'podman',
  ]);
});

/** Prints a container's CPU limit, with either version of control groups. */
const READ_QUOTA =
  "fs.readFileSync(['cpu.max','cpu/cpu.cfs_quota_us'].map(f=>'/sys/fs/cgroup/'+f).find(fs.existsSync),'utf8')";
