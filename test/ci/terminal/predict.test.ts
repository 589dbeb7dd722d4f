import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { until } from '../../../src/machine/wait.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { dscInTerminal } from '../../support/terminal.ts';

let workspace: string;

/** Session 4, with our solution. */
beforeAll(async () => {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-predict-')));
  workspace = join(folder, 'course');
  const start = ['start', '4', '--solution', '--runtime', 'process', '--yes', '--dir', workspace];
  expect(await dsc(start, folder)).toMatchObject({ exitCode: 0 });
  return async () => {
    await dsc(['stop'], workspace);
    await rm(folder, { recursive: true, force: true });
  };
});

async function status() {
  const { nodes, faults } = json<StatusOutput>(await dsc(['status', '--json'], workspace));
  const leader = nodes.find(({ health }) => health?.role === 'leader')?.name;
  return { nodes, faults, leader };
}

const leads = async () => (await status()).leader;

test('without a terminal, dsc chaos --predict prints the questions with what it measured', async () => {
  const before = await until(leads, { withinMs: 20_000, what: 'a leader' });
  const run = await dsc(['chaos', 'kill-leader', '--predict'], workspace);
  expect(run).toMatchObject({ exitCode: 0 });
  const [, leader] = /leads now\. Who leads after 5 seconds\?\n {4}Measured: (node\d), in term \d+\n/.exec(
    run.stdout,
  )!;
  expect(leader).not.toBe(before);
  const others = ['node1', 'node2', 'node3'].filter((name) => name !== before);
  expect(run.stdout).toContain(`Measured: 2: ${others.join(', ')}`);
  // The dead node is back.
  expect(await status()).toMatchObject({ faults: [], leader });
});

test('in a terminal, it compares what you said with what it measured', async () => {
  const before = await until(leads, { withinMs: 20_000, what: 'a leader' });
  const terminal = dscInTerminal(['chaos', 'kill-leader', '--predict', '--for', '3s'], workspace);
  await terminal.shown('Who leads after 3 seconds?');
  await terminal.shown('nobody');
  terminal.type('\r');
  await terminal.shown('How long does the cluster go without a successful write?');
  await terminal.shown('until the fault is undone');
  terminal.type('\r');
  await terminal.shown('a value from before the fault?');
  await terminal.shown('3');
  terminal.type('\x1b[B\x1b[B\r');
  await terminal.shown(`✖ ${before} leads now.`);
  await terminal.shown(`You said: still ${before}`);
  await terminal.shown('A follower stopped hearing');
  await terminal.shown('✔ From how many nodes');
  expect((await terminal.ended).exitCode).toBe(0);
});

test('Ctrl-C undoes the fault', async () => {
  await until(leads, { withinMs: 20_000, what: 'a leader' });
  const terminal = dscInTerminal(['chaos', 'pause', 'node1', '--predict', '--for', '60s'], workspace);
  for (const last of ['nobody', 'until the fault is undone', '  3']) {
    await terminal.shown(last);
    terminal.type('\r');
  }
  await terminal.shown('node1 paused, for 60 s');
  terminal.type('\x03');
  await terminal.shown('Interrupted.');
  expect((await terminal.ended).exitCode).toBe(130);
  expect((await status()).faults).toEqual([]);
});

test.each([
  ['heal', 'nothing-to-predict'],
  ['flood', 'unknown-fault'],
])('it refuses to predict %s', async (fault, code) => {
  const refused = await dsc(['chaos', fault, '--predict', '--json'], workspace);
  expect(refused.exitCode).toBe(2);
  expect(JSON.parse(refused.stderr || refused.stdout)).toMatchObject({ error: { code } });
});

test('it asks nothing if the nodes have nothing to show yet', async () => {
  expect(await dsc(['start', '4', '--yes'], workspace)).toMatchObject({ exitCode: 0 });
  const refused = await dsc(['chaos', 'pause', 'node1', '--predict', '--json'], workspace);
  expect(JSON.parse(refused.stderr || refused.stdout)).toMatchObject({ error: { code: 'not-ready' } });
  expect(refused.exitCode).toBe(5);
  expect((await status()).faults).toEqual([]);
});
