/** Whatever the registry and the package index do, a learner gets running nodes, or a true message. */
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Finding } from '../../../src/cli/output/finding.ts';
import { ACCOUNT, GATEWAY, type Internet, PROXY_PORT } from '../../rig/internet.ts';
import { Rig } from '../../rig/rig.ts';
import { json } from '../../support/dsc.ts';
import type { DoctorOutput } from '../../support/outputs.ts';

let rig: Rig;
let course: string;

beforeAll(async () => {
  rig = await Rig.start('containerd store');
  course = join(rig.home, 'course');
});
afterAll(() => rig?.stop());

beforeEach(async () => {
  setNetwork('healthy', 'healthy');
  await shell(`dsc stop --all --wipe; docker system prune --all --force
    rm -rf course .docker/config.json .cache/dsc/failed-pulls; mkdir course`);
});

function setNetwork(registry: Internet['registry'], packages: Internet['packages'] = 'healthy'): void {
  Object.assign(rig.internet, { registry, packages });
  rig.internet.requests.length = 0;
}

async function shell(script: string): Promise<string> {
  const { exitCode, stdout, stderr } = await rig.run(['bash', '-ec', script]);
  expect(exitCode, stderr).toBe(0);
  return stdout;
}

const dsc = (command: string, env = {}) =>
  rig.run(['dsc', ...command.trim().split(' ')], { cwd: course, env });
const start = (more = '', env = {}) => dsc(`start --yes --no-book ${more}`, env);

/** Starts the nodes, and makes sure that they run there. @returns what dsc printed on stderr */
async function expectNodes(runtime: 'docker' | 'process', more = '', env = {}): Promise<string> {
  const { exitCode, stdout, stderr } = await start(more, env);
  expect(exitCode, stderr).toBe(0);
  expect(stdout, stderr).toContain(runtime === 'docker' ? 'in containers' : 'as local processes');
  expect(stderr).not.toContain('Dockerfile');
  return stderr;
}

async function doctorOnDocker(): Promise<Finding | undefined> {
  const findings: Finding[] = json<DoctorOutput>(await dsc('doctor --json')).findings;
  return findings.find(({ subject }) => subject === 'Docker');
}

async function addPackages(): Promise<void> {
  const file = join(course, 'typescript/package.json');
  await writeFile(file, (await readFile(file, 'utf8')).replace('"ws"', '"ms": "2.1.3", "ws"'));
  await appendFile(join(course, 'typescript/main.ts'), "import 'ms';\n");
  await appendFile(join(course, 'python/requirements.txt'), 'tenacity\n');
  await appendFile(join(course, 'python/messaging/retry.py'), 'import tenacity\n');
}

describe('the registry', () => {
  test('limits pulls: dsc says so, uses fallback images that can install packages, and pulls when it can', async () => {
    setNetwork('rate-limited');
    expect(await expectNodes('docker', '--lang mixed')).toMatch(/\(429\).*docker login.*fallback image/);
    expect(await doctorOnDocker()).toMatchObject({ state: 'note', text: expect.stringContaining('(429)') });
    const inFallbackImage = (language: string, command: string) =>
      shell(`docker run --rm $(docker images -q dsc-base-${language}) ${command} 2>&1 || true`);
    expect(await inFallbackImage('node', 'node -r ws')).toContain("Cannot find module 'ws'");
    expect(await inFallbackImage('python', 'python3 -m aiohttp')).toContain('No module named aiohttp');
    expect(
      await inFallbackImage('node', `npm install --prefix /tmp --registry http://${GATEWAY}/npm/ ms`),
    ).toContain('added 1');

    setNetwork('healthy');
    expect(await expectNodes('docker', '--lang ts')).not.toContain('fallback image');
    expect(await shell('docker images -q node')).not.toBe('');
    expect(await doctorOnDocker()).toMatchObject({ state: 'good' });
  });

  test('wants a login: dsc asks for docker login, and then uses it', async () => {
    setNetwork('needs-login');
    // There's no fallback image for an image that the learner chose, just as there's none on Windows or a Mac.
    const env = { NODE_IMAGE: 'node:24' };
    expect(await expectNodes('process', '', env)).toMatch(/wants you to log in \(401\).*docker login/s);
    await shell(`docker login --username ${ACCOUNT.username} --password ${ACCOUNT.password}`);
    // Now the image arrives, but our unchanged Dockerfile can't install its package.
    setNetwork('needs-login', 'unreachable');
    expect(await expectNodes('process', '', env)).toMatch(/couldn't be built.*403/s);
    setNetwork('needs-login');
    await expectNodes('docker', '', env);
    setNetwork('unreachable', 'unreachable');
    await expectNodes('docker', '', env);
    expect(rig.internet.requests).toEqual([]);
    expect(await readFile(join(course, 'compose/00-messages/.env'), 'utf8')).not.toContain('node:24');
  });

  test.each(['unreachable', 'cuts-off'] as const)(
    '%s: the nodes run as processes, unless Docker was asked for',
    async (fault) => {
      setNetwork(fault);
      const env = { NODE_IMAGE: 'node:24' };
      expect(await expectNodes('process', '', env)).toMatch(/couldn't be pulled.*Check your network/s);
      expect(await start('--runtime docker', env)).toMatchObject({
        exitCode: 3,
        stderr: expect.stringContaining('--runtime process'),
      });
      expect((await dsc('call node1 GET /health')).stdout).toContain('"ok"');
    },
  );

  test('stalls: dsc shows how much has arrived, stops on Ctrl-C, and otherwise waits', async () => {
    setNetwork('stalls');
    const interrupted = start();
    for await (const line of interrupted.iterable({ from: 'stderr' })) {
      if (/\(\d+ of \d+ MB\)/.test(line)) interrupted.kill('SIGINT');
    }
    expect((await interrupted).exitCode).toBe(130);
    expect(await shell('docker images -q; docker ps -aq')).toBe('');
    expect(await expectNodes('docker')).not.toContain('fallback image');
  });
});

describe('packages', () => {
  const proxy = `http://${GATEWAY}:${PROXY_PORT}`;

  test("are fetched once, through the environment's proxy, and then everything works offline", async () => {
    setNetwork('healthy', 'only-by-proxy');
    await expectNodes('docker', '--lang mixed', { HTTP_PROXY: proxy });
    await addPackages();
    await expectNodes('docker', '', { HTTP_PROXY: proxy });
    await dsc('stop');
    setNetwork('unreachable', 'unreachable');
    await expectNodes('docker');
    await expectNodes('docker', 'session-6');
    expect(rig.internet.requests).toEqual([]);
  });

  test("that can't be fetched don't end the session, and Docker's own proxy gets them", async () => {
    await expectNodes('process', '--lang mixed --runtime process');
    await expectNodes('docker', '--lang ts --runtime docker');
    setNetwork('healthy', 'only-by-proxy');
    expect(await expectNodes('process', '--lang mixed')).toMatch(/course's packages.*proxy/s);
    expect(await doctorOnDocker()).toMatchObject({
      state: 'note',
      text: expect.stringContaining('packages'),
    });

    await shell(
      `echo '${JSON.stringify({ proxies: { default: { httpProxy: proxy } } })}' >.docker/config.json`,
    );
    await expectNodes('docker');
    await shell('rm .docker/config.json');
    await addPackages();
    expect(await start()).toMatchObject({
      exitCode: 3,
      stderr: expect.stringContaining("package.json couldn't be installed"),
    });
    // This installs them on the machine, but not in the images.
    await dsc('verify --simulated', { HTTP_PROXY: proxy });
    const failed = await start();
    expect(failed).toMatchObject({
      exitCode: 3,
      stderr: expect.stringContaining('a change to package.json in'),
    });
    expect((await dsc('call node1 GET /health')).stdout).toContain('"ok"');
    await expectNodes('docker', '', { http_proxy: `http://localhost:${PROXY_PORT}` });
  });
});
