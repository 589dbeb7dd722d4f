import { mkdtemp, readFile, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { until } from '../../../src/machine/wait.ts';
import { modelAt } from '../../../src/observe/model/cluster-model.ts';
import type { ClusterEvent } from '../../../src/observe/model/events.ts';
import type { NodeView } from '../../../src/observe/model/node-view.ts';
import type { BrokenProperty } from '../../../src/verify/outcome.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import { sendWithNewIds } from '../../support/new-ids.ts';
import type { ReplayOutput, RunsOutput, StatusOutput } from '../../support/outputs.ts';

const WITHIN = 20_000;
const DSC = [process.execPath, packagePath('bin', 'dsc.js')];

let workspace: string;

/** Creates a course folder with code that gives a new id to each later attempt. */
beforeAll(async () => {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-top-')));
  workspace = join(folder, 'course');
  const start = ['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace];
  expect((await dsc(start, folder)).exitCode).toBe(0);
  await writeSolution(workspace, 1);
  await sendWithNewIds(workspace);
  expect((await dsc(start, folder)).exitCode).toBe(0);
  return async () => {
    await dsc(['stop'], workspace);
    await rm(folder, { recursive: true, force: true });
  };
});

/** Runs `dsc top` until the end of the test. */
function top(...words: string[]) {
  const child = execa(DSC[0]!, [DSC[1]!, 'top', ...words], {
    cwd: workspace,
    env: TEST_ENVIRONMENT,
    reject: false,
    stdin: 'ignore',
    buffer: false,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let text = '';
  child.stdout.setEncoding('utf8').on('data', (more: string) => {
    text += more;
  });
  const lines = () => text.split('\n').slice(0, -1);
  return { child, lines, events: () => lines().map((line) => JSON.parse(line) as ClusterEvent) };
}

function nodeIn(events: readonly ClusterEvent[], name: string): NodeView | undefined {
  const last = events.findLast((event) => event.type === 'nodes');
  return last?.nodes.find((node) => node.name === name);
}

test('dsc top --json reports killed and restarted nodes, and their messages', async () => {
  const { child, events } = top('--json');
  const status = (wanted: NodeView['status']) =>
    until(() => nodeIn(events(), 'node2')?.status === wanted, { withinMs: WITHIN, what: `node2 ${wanted}` });
  await status('running');
  expect(events()[0]).toMatchObject({
    type: 'cluster',
    cluster: { session: 1, system: 'messaging', proxied: true },
  });
  await dsc(['chaos', 'kill', 'node2'], workspace);
  await status('exited');
  const toldFault = (count: number) => () =>
    events().findLast((event) => event.type === 'faults')?.faults.length === count;
  await until(toldFault(1), { withinMs: WITHIN, what: 'the fault' });
  await dsc(['chaos', 'restart', 'node2'], workspace);
  await status('running');
  await until(toldFault(0), { withinMs: WITHIN, what: 'no fault' });
  const body = '{"to":"node3","type":"echo","data":"hello"}';
  await dsc(['call', 'node1', 'POST', '/send', '-d', body], workspace);
  const arrived = () => events().some((event) => event.type === 'message' && event.to === 'node3');
  await until(arrived, { withinMs: WITHIN, what: 'the message' });
  const handled = () => {
    const view = events().findLast((event) => event.type === 'system')?.view;
    return view?.kind === 'messages' && view.nodes.find(({ name }) => name === 'node3')?.handled === 1;
  };
  await until(handled, { withinMs: WITHIN, what: 'the view of the system' });
  child.kill('SIGINT');
  expect((await child).exitCode).toBe(0);
});

test('dsc top shows the progress of dsc verify, and the replay shows the same timeline', async () => {
  const { child, lines } = top();
  await until(() => lines().some((line) => line.endsWith('node1: running')), {
    withinMs: WITHIN,
    what: 'the nodes',
  });
  const verified = await dsc(['verify', '--seed', '5'], workspace);
  expect(verified.exitCode).toBe(1);
  expect(verified.stdout).toContain('Replay    dsc replay');
  await until(() => lines().some((line) => line.includes('verify: fail')), {
    withinMs: WITHIN,
    what: 'the verdict',
  });
  expect(lines().join('\n')).toMatch(
    /verify: \d+ checks, seed 5[\s\S]*✔ A message reaches its peer[\s\S]*✖ A lost request/,
  );
  child.kill('SIGTERM');
  expect((await child).exitCode).toBe(0);

  const replayed = await dsc(['replay'], workspace);
  expect(replayed.exitCode).toBe(0);
  const timeline = (text: string) => /\n {2}Timeline\n[\s\S]*?\n(?=\n|$)/.exec(`${text}\n`)?.[0];
  expect(timeline(verified.stdout)).toContain('✗');
  expect(timeline(replayed.stdout)).toBe(timeline(verified.stdout));

  const { runs } = json<RunsOutput>(await dsc(['replay', '--list', '--json'], workspace));
  expect(runs).toMatchObject([{ session: 1, verdict: 'fail', failed: ['one-id'] }]);
  const { run, check } = json<ReplayOutput>(await dsc(['replay', runs[0]!.id, '--json'], workspace));
  expect({ run, id: check.id }).toEqual({ run: runs[0]!.id, id: 'one-id' });
  const steps = (check.outcome as BrokenProperty).timeline.rows;
  const recorded = (await readFile(join(workspace, '.dsc', 'runs', `${run}.jsonl`), 'utf8'))
    .trim()
    .split('\n');
  const events = recorded.map((line) => JSON.parse(line) as ClusterEvent);
  // The recording includes the state of the cluster at the last step.
  const lost = events.filter((event) => event.type === 'message' && event.outcome === 'request-lost');
  expect(lost.some(({ at }) => at <= steps.at(-1)!.at && at >= steps[0]!.at)).toBe(true);
  expect(modelAt(events, steps.at(-1)!.at).nodes[0]?.status).toBe('running');
});

/** Runs a command in a real terminal with 80 columns until the end of the test. */
async function terminal(...words: string[]) {
  const socket = `dsc-test-${process.pid}-${words[0]}`;
  const tmux = (...args: string[]) =>
    execa('tmux', ['-L', socket, ...args], { env: { DSC_PORTS: process.env.DSC_PORTS } });
  const command = `echo before; ${[...DSC, ...words].join(' ')}; echo "ended with $?"; cat`;
  await tmux('-f', '/dev/null', 'new-session', '-d', '-x', '80', '-y', '24', '-c', workspace, command);
  onTestFinished(async () => void (await tmux('kill-server').catch(() => {})));
  const screen = async () => (await tmux('capture-pane', '-p')).stdout;
  const shows = (what: string | RegExp) =>
    until(
      async () => {
        const text = await screen();
        return typeof what === 'string' ? text.includes(what) : what.test(text);
      },
      { withinMs: WITHIN, what: `${what}` },
    ).catch(async (error) => {
      throw new Error(`${error.message}\n${await screen()}`);
    });
  return { screen, shows, press: (key: string) => tmux('send-keys', key), tmux };
}

test('in a terminal, keys break and heal nodes, the screen adapts to its size, and is restored at the end', async () => {
  const { screen, shows, press, tmux } = await terminal('top');
  await shows(/▸1 ○ node1 {2}running/);
  await press('Down');
  await shows(/k kill node2/);
  await press('k');
  await shows(/▸2 ✕ node2 {2}dead[\s\S]*r restart node2/);
  await press('r');
  await shows(/▸2 ○ node2 {2}running[\s\S]*node2 was restarted/);
  await press('i');
  await shows(/⚡ node2 isolated[\s\S]*h heal/);
  await press('h');
  await shows('Undone: node2 isolated');
  await tmux('resize-window', '-x', '40', '-y', '12');
  await shows(/^Session 1: Timeouts, retries, and idempotency · process\n[\s\S]*q quit|▸2/);
  expect((await screen()).split('\n').every((line) => line.length <= 40)).toBe(true);
  await press('q');
  await shows(/before\nended with 0/);
  expect(json<StatusOutput>(await dsc(['status', '--json'], workspace)).faults).toEqual([]);
});

test('in a terminal, a failed check is replayed step by step until Ctrl-C', async () => {
  const { shows, press } = await terminal('replay');
  await shows(/session 1, virtual time, seed \d+ · step \d+ of \d+[\s\S]*Seen: /);
  await press('Home');
  await shows(/step 1 of \d+/);
  await press('Right');
  await shows(/step 2 of \d+[\s\S]*▸ +\d+/);
  await press('Enter');
  await shows(/POST \/send\n\{\n {2}"to": "node2"/);
  await press('Enter');
  await press('x');
  await shows(/▸ +\d+[\s\S]*Seen: /);
  await press('C-c');
  await shows(/before\nended with 0/);
});
