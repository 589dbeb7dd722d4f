import { once } from 'node:events';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { createServer, type RequestListener, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findEngine } from '../../../src/stack/docker/engine.ts';
import { dsc, json, spawnDsc } from '../../support/dsc.ts';
import { foreignProgram } from '../../support/foreign-program.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** @returns the server's URL */
async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function startSession1() {
  const folder = await temporaryFolder();
  const workspace = join(folder, 'course');
  const run = (command: string) => spawnDsc(command.split(' '), workspace);
  await dsc(['start', '1', '--runtime', 'process', '--yes', '--dir', workspace], folder);
  onTestFinished(async () => void (await run('stop')));
  return { run, workspace };
}

test("a slow proxy is still there, and a silent one doesn't cost the learner their nodes", async () => {
  const { run, workspace } = await startSession1();
  const file = join(workspace, '.dsc', 'stack.json');
  const record = JSON.parse(await readFile(file, 'utf8'));
  const { url } = record.placement.control;
  let isSilent = false;
  record.placement.control.url = await serve((incoming, outgoing) => {
    const { url: path, method, headers } = incoming;
    const forward = () =>
      incoming.pipe(request(url + path, { method, headers }, (response) => response.pipe(outgoing)));
    if (!isSilent) setTimeout(forward, 1_500);
  });
  await writeFile(file, JSON.stringify(record));
  expect.soft(json<StatusOutput>(await run('status --json')).proxied).toBe(true);

  isSilent = true;
  const [status, verify] = await Promise.all([run('status'), run('verify --live --json')]);
  expect.soft(status.stdout).toContain("the proxy isn't responding");
  expect.soft(verify.stderr).toContain('proxy-silent');
  expect((await run('call node1 GET /health')).exitCode).toBe(0);
});

test('an engine that takes long to tell its version is found', async () => {
  const engine = await serve(({ url }, response) => {
    const respond = () => response.end(JSON.stringify({ Version: '1.2.3', Arch: 'amd64' }));
    setTimeout(respond, url!.includes('/version') ? 5_500 : 0);
  });
  expect(await findEngine({ DOCKER_HOST: engine.replace('http', 'tcp') })).toMatchObject({ found: true });
});

test("dsc stop --all doesn't say that nothing was running if the engine is silent", async () => {
  const folder = await temporaryFolder();
  const stacks = join(folder, 'dsc', 'stacks');
  await mkdir(stacks, { recursive: true });
  const stack = { project: 'dsc-1-store', home: folder, folder: 'gone', runtime: 'docker' };
  await writeFile(join(stacks, 'dsc-1-store.json'), JSON.stringify(stack));
  const env = { DOCKER_HOST: (await serve(() => {})).replace('http', 'tcp'), XDG_CACHE_HOME: folder };
  expect(await dsc(['stop', '--all'], folder, env)).toMatchObject({
    exitCode: 3,
    stderr: expect.stringContaining('dsc-1-store'),
  });
});

test("dsc call doesn't talk to a program that has taken a dead node's port", async () => {
  const { run } = await startSession1();
  await run('chaos kill node1');
  await foreignProgram(Number(new URL(json<StatusOutput>(await run('status --json')).nodes[0]!.url).port));
  expect(await run('call node1 GET /health')).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('dsc chaos restart node1'),
  });
});
