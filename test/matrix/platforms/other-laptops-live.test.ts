/** Our solutions pass their live checks with the clocks and the ports of a Mac and of WSL, imitated on this machine. */
import { glob, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { loadLessons } from '../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { canBeLive } from '../../../src/verify/decide.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { json, spawnDsc, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { clockAhead } from '../../support/moved-clock.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const HOUR_MS = 3_600_000;
const RUN_WITHIN_MS = 15 * 60_000;

/** In mirrored mode, nothing refuses a connection. Only the resets that do have the sequence number 0. */
const DROP_REFUSALS = "iptables -A INPUT -p tcp --tcp-flags RST RST -m u32 --u32 '0>>22&0x3C@4=0' -j DROP";

/** Lets a program bind 127.0.0.1 while another one listens on every interface. */
const SHARE_PORTS = `
  #define _GNU_SOURCE
  #include <dlfcn.h>
  #include <netinet/in.h>
  int bind(int fd, const struct sockaddr *to, socklen_t size) {
    int on = 1;
    if (to->sa_family == AF_INET || to->sa_family == AF_INET6) setsockopt(fd, SOL_SOCKET, SO_REUSEPORT, &on, sizeof on);
    return ((int (*)(int, const struct sockaddr *, socklen_t))dlsym(RTLD_NEXT, "bind"))(fd, to, size);
  }`;

/** A program that has every other one of dsc's ports, on every interface, for as long as its command runs. */
const DSC_PORTS = '20000-20399';
const OTHER_PROGRAM = `
  for (let port = 20000; port < 20400; port += 2)
    require('http').createServer((_, response) => response.end('another program')).listen(port, '0.0.0.0');
  const [command, ...words] = process.argv.slice(1);
  setImmediate(() => require('child_process').spawn(command, words, { stdio: 'inherit' }).on('exit', process.exit));`;

interface Ports {
  /** Runs first, in the laptop's own network. */
  setUp: string;
  /** What comes before dsc's command. */
  wrapper: string[];
  env: Record<string, string>;
}

const PORTS = {
  Linux: async () => ({ setUp: 'true', wrapper: [], env: {} }),
  WSL: async () => ({ setUp: DROP_REFUSALS, wrapper: [], env: {} }),
  async Mac(course) {
    const library = join(await temporaryFolder(), 'share-ports.so');
    await execa({ input: SHARE_PORTS })`gcc -shared -fPIC -o ${library} -x c - -ldl`;
    for await (const file of glob(join(course, 'compose/*/docker-compose.yml'))) {
      const text = await readFile(file, 'utf8');
      const changed = text.replace(/^( +)HOST: .*$/m, `$&\n$1LD_PRELOAD: ${library}`);
      expect(changed).not.toBe(text);
      await writeFile(file, changed);
    }
    return { setUp: 'true', wrapper: [process.execPath, '-e', OTHER_PROGRAM], env: { LD_PRELOAD: library } };
  },
} satisfies Record<string, (course: string) => Promise<Ports>>;

interface Laptop {
  /** How far the clock of its nodes is ahead of dsc's. */
  aheadMs: number;
  ports: keyof typeof PORTS;
}

/** Checks mostly wait, so three laptops run at once. Clocks and ports are independent, so two laptops imitate both. */
const LAPTOPS: Record<string, Laptop[]> = {
  ahead: [20, 3_000, HOUR_MS].map((aheadMs) => ({ aheadMs, ports: 'Linux' })),
  behind: [
    { aheadMs: -20, ports: 'Linux' },
    { aheadMs: -3_000, ports: 'WSL' },
    { aheadMs: -HOUR_MS, ports: 'Mac' },
  ],
};

async function expectPass(session: number, { aheadMs, ports }: Laptop): Promise<void> {
  const course = await temporaryFolder();
  await spawnDsc(['start', String(session), '--runtime', 'process', '--yes'], course);
  await spawnDsc(['stop'], course);
  // With --solution, dsc wouldn't read this folder's Compose file.
  await writeSolution(course, session);
  onTestFinished(async () => void (await spawnDsc(['stop'], course)));
  const { setUp, wrapper, env } = await PORTS[ports](course);
  const dsc = [process.execPath, packagePath('bin', 'dsc.js')];
  const live = (await loadChecks(session)).filter(canBeLive).map(({ id }) => id);
  const verify = `verify --live --all --runtime process --seed 1 --json --only ${live}`.split(' ');
  const script = `ip link set lo up && ${setUp} && exec "$@"`;
  const run = await execa('unshare', ['--net', 'sh', '-c', script, 'sh', ...wrapper, ...dsc, ...verify], {
    cwd: course,
    env: { ...TEST_ENVIRONMENT, ...clockAhead(-aheadMs), ...env, DSC_PORTS },
    reject: false,
  });
  const laptop = `${aheadMs} ms ahead, with the ports of ${ports}`;
  expect(run.stdout, `${laptop}: ${run.stderr}`).toContain('"results"');
  const { results } = json<VerifyOutput>(run);
  const others = results.filter(({ outcome }) => outcome.kind !== 'passed');
  expect.soft(others, laptop).toEqual([]);
  expect(results).toHaveLength(live.length);
}

for (const { number } of await loadLessons()) {
  for (const [clocks, laptops] of Object.entries(LAPTOPS)) {
    test(`session ${number} passes with clocks that are ${clocks}`, { timeout: RUN_WITHIN_MS }, async () => {
      await Promise.all(laptops.map((laptop) => expectPass(number, laptop)));
    });
  }
}
