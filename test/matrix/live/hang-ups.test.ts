import { readdirSync, readlinkSync } from 'node:fs';
import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { execa } from 'execa';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { until } from '../../../src/machine/wait.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';

const WITHIN = 30_000;
const DSC = `${process.execPath} ${packagePath('bin', 'dsc.js')}`;

/** Makes dsc throw an uncaught error when it gets SIGUSR2. */
const BUG = `--import 'data:text/javascript,process.on("SIGUSR2",()=>{throw new TypeError("a bug")})'`;

const withOption = (option: string) => DSC.replace(' ', ` ${option} `);

let workspace: string;

beforeAll(async () => {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-hang-ups-')));
  workspace = join(folder, 'course');
  const start = ['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace];
  expect((await dsc(start, folder)).exitCode).toBe(0);
  return async () => {
    await dsc(['stop'], workspace);
    await rm(folder, { recursive: true, force: true });
  };
});

/** Runs a shell command in the course folder until the test ends. */
function shell(command: string) {
  const child = execa('bash', ['-c', command], {
    cwd: workspace,
    env: { ...TEST_ENVIRONMENT, TERM: 'xterm' },
    reject: false,
    stdin: 'ignore',
    all: true,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  child.all.on('data', (text) => {
    output += text;
  });
  const printed = (text: string) =>
    until(() => output.includes(text), { withinMs: WITHIN, what: `"${text}" in: ${output}` });
  return { child, printed };
}

/** All processes in the course folder: nodes, the proxy, and dsc itself. */
function processes(): string[] {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.filter((pid) => {
    try {
      return readlinkSync(`/proc/${pid}/cwd`).startsWith(workspace);
    } catch {
      return false;
    }
  });
}

const states = async () => {
  const { nodes } = json<StatusOutput>(await dsc(['status', '--json'], workspace));
  return nodes.map((node) => node.state.status);
};

test('a fault with --for leaves other faults in force when it ends', async () => {
  await dsc(['chaos', 'pause', 'node3'], workspace);
  await dsc(['chaos', 'kill', 'node2', '--for', '100ms'], workspace);
  expect(await states()).toEqual(['running', 'running', 'paused']);
});

test.each([
  [
    'a terminal that closes',
    `script -qec "${DSC} chaos pause node1 --for 10m" /dev/null`,
    'SIGKILL',
    undefined,
  ],
  ['kill', `${DSC} chaos pause node1 --for 10m`, 'SIGINT', 0],
  ['a bug', `${withOption(BUG)} chaos pause node1 --for 10m`, 'SIGUSR2', 4],
] as const)('%s also ends the fault of its command, and no other', async (_, command, signal, code) => {
  const { child, printed } = shell(`exec ${command}`);
  await printed('node1 is paused');
  child.kill(signal);
  expect((await child).exitCode).toBe(code);
  await until(async () => (await states())[0] === 'running', { withinMs: WITHIN, what: 'node1 to resume' });
  expect(await states()).toEqual(['running', 'running', 'paused']);
});

test("if its reader closes the pipe, dsc verify isn't a success, and removes its nodes", async () => {
  await dsc(['stop'], workspace);
  const seen = await shell(`set -o pipefail; ${DSC} verify --live --all | head -6`).child;
  // Uses the runtime that `dsc start` was told to use.
  expect(seen.stdout).toMatch(/^Session 1.*\n.*\n\n.*runtime process.*\n.*✔/);
  expect(seen.exitCode).toBe(130);
  expect(processes()).toEqual([]);
});

test('dsc verify removes its nodes even after several signals at once, as from a closed terminal', async () => {
  const { child, printed } = shell(`exec ${DSC} verify --live --all`);
  await printed('✔');
  child.kill('SIGHUP');
  await pause(30);
  child.kill('SIGHUP');
  expect((await child).exitCode).toBe(130);
  expect(processes()).toEqual([]);
});
