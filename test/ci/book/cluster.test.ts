import { readdir } from 'node:fs/promises';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import type { ClusterRun } from '../../../src/observe/playback/cluster-run.ts';
import { EPOCH } from '../../../src/simulator/world/clock.ts';
import type { RaftView } from '../../../src/systems/consensus/status.ts';
import type { RingView } from '../../../src/systems/store/ring.ts';
import { nodeWords } from '../../../src/web/drawing/ring.ts';
import { sceneSvg } from '../../../src/web/drawing/scene.ts';
import { parseAction } from '../../../src/web/player/action-words.ts';
import { readSetup, runTo } from '../../support/page-cluster.ts';

/** Each figure shows what its question, its caption, and the text around it say. */

/** `node1 leader 1`: every node with its role and term. */
const roles = ({ model }: ClusterRun) =>
  model.nodes.map(({ name, status, role = 'follower', term }) =>
    status === 'running' ? `${name} ${role} ${term}` : `${name} dead`,
  );

/** What the clients heard, in the order of their requests. */
const heard = ({ model }: ClusterRun) =>
  model.messages.flatMap(({ from, to, summary }) =>
    from === 'client' ? `${to}: ${summary?.request}: ${summary?.response}` : [],
  );

/** Each node's log, as the terms and commands of its entries. */
const logs = ({ model }: ClusterRun) =>
  (model.view as RaftView).nodes.map(({ entries = [] }) =>
    entries.map(({ term, command }) => `${term} ${command ?? '-'}`).join(', '),
  );

const told = ({ model }: ClusterRun) => model.marks.map(({ text }) => text);

test('kill-the-leader: when the reader strikes decides which node takes over, and the last one never does', async () => {
  const setup = await readSetup('kill-the-leader');
  expect(roles(await runTo(setup, setup.begin)).join()).not.toContain('leader');
  const successors = new Set<string>();
  for (const at of [1_700, 2_300]) {
    const run = await runTo(setup, at);
    expect(roles(run)[0]).toBe('node1 leader 1');
    await run.act({ do: 'kill', args: ['node1'] });
    await run.goTo(at + 1_000);
    const leader = run.model.nodes.find(({ role, status }) => role === 'leader' && status === 'running')!;
    successors.add(leader.name);
    await run.act({ do: 'kill', args: [leader.name] });
    await run.goTo(at + 5_000);
    expect(told(run).filter((text) => / leads /.test(text))).toHaveLength(2);
  }
  expect(successors).toEqual(new Set(['node2', 'node3']));
});

test('majority: three of five elect a leader, and two never do', async () => {
  const setup = await readSetup('majority');
  expect(roles(await runTo(setup, setup.begin))[0]).toBe('node1 leader 1');
  const run = await runTo(setup, 4_000);
  expect(roles(run).slice(2)).toEqual(['node3 follower 2', 'node4 leader 2', 'node5 follower 2']);
  await run.goTo(setup.end!);
  const asked = told(run).filter((text) => /^node[12]'s timer has run out/.test(text));
  expect(asked.length, 'they ask in one term after another').toBeGreaterThan(3);
  await run.goTo(8_000);
  expect(told(run)).toContain("node1 hasn't heard from a majority, so it steps down");
  expect(told(run).filter((text) => / leads /.test(text))).toEqual([
    'node1 leads in term 1',
    'node4 leads in term 2',
  ]);
});

test('each step back changes the clock, which shows whole ms', async () => {
  const setup = await readSetup('old-leader');
  const run = await runTo(setup, setup.begin);
  const clock = () => (run.now / 1_000).toFixed(3);
  for (let step = 0; step < 12; step++) {
    // That's what Step does.
    await run.advance(run.now + 2_000, { stopAfter: run.now });
    await run.advance(run.lastStop);
    const { now } = run;
    const shown = clock();
    await run.stepBack();
    expect(clock()).not.toBe(shown);
    await run.goTo(now);
  }
});

test('raft-election: the node whose timer fires first leads, and after its death another one', async () => {
  const setup = await readSetup('raft-election');
  const run = await runTo(setup, setup.begin);
  expect(roles(run).join()).not.toContain('leader');
  const [first] = run.model.timers.toSorted((one, other) => one.at - other.at);
  expect(first!.node).toBe('node1');
  await run.goTo(1_000);
  expect(roles(run)).toEqual(['node1 leader 1', 'node2 follower 1', 'node3 follower 1']);
  await run.goTo(3_000);
  expect(roles(run)).toEqual(['node1 dead', 'node2 leader 2', 'node3 follower 2']);
});

test('first-election: each event has a sentence, and a read waits for the next leader', async () => {
  const run = await runTo(await readSetup('first-election'), 3_500);
  expect(told(run).slice(-5)).toEqual([
    'node1 is dead',
    "node2's timer has run out, so it starts term 2 and needs 2 votes",
    'node3 gives its one vote in term 2 to node2',
    'node2 leads in term 2',
    "node2 has a majority of the 3 votes, so it's the leader of term 2",
  ]);
  expect(heard(run).slice(1)).toEqual(['node3: PUT roof=straw: 504 timeout', 'node3: GET roof: 200 · tiles']);
});

test('split-vote: two candidates refuse each other, and the next term has a leader', async () => {
  const setup = await readSetup('split-vote');
  const run = await runTo(setup, setup.picture);
  expect(roles(run)).toEqual(['node1 dead', 'node2 candidate 2', 'node3 candidate 2']);
  const asked = run.model.marks.filter(({ text }) => text.endsWith('starts term 2 and needs 2 votes'));
  expect(asked.map(({ node }) => node)).toEqual(['node3', 'node2']);
  expect(Math.round(asked[1]!.at - asked[0]!.at)).toBe(3);
  await run.goTo(3_400);
  expect(told(run)).toContain('node2 refuses node3: it has already voted in term 2');
  expect(told(run).filter((text) => / leads /.test(text))).toEqual([
    'node1 leads in term 1',
    'node2 leads in term 3',
  ]);
});

test("old-leader: two nodes say that they lead, and the old one's entries don't survive", async () => {
  const setup = await readSetup('old-leader');
  const run = await runTo(setup, setup.picture);
  expect(roles(run).slice(0, 2)).toEqual(['node1 leader 1', 'node2 leader 2']);
  expect(logs(run)[0]).toBe('1 -, 1 n=1, 1 n=2, 1 n=3');
  await run.goTo(4_500);
  expect(heard(run)).toEqual([
    'node1: POST n=1: 200',
    'node1: POST n=2: 504 timeout',
    'node1: POST n=3: 504 timeout',
    'node2: POST n=9: 200',
  ]);
  expect(new Set(logs(run))).toEqual(new Set(['1 -, 1 n=1, 2 -, 2 n=9']));
});

test("stale-read: the old leader's own copy is out of date, and it admits that it can't know", async () => {
  const setup = await readSetup('stale-read');
  const run = await runTo(setup, setup.picture);
  expect(roles(run).slice(0, 2)).toEqual(['node1 leader 1', 'node2 leader 2']);
  await run.goTo(4_000);
  expect(heard(run)).toEqual([
    'node1: PUT roof=tiles: 200 · tiles',
    'node2: PUT roof=slate: 200 · slate',
    'node1: GET roof, local: 200 · tiles',
    'node1: GET roof: 503 no_quorum',
    'node2: GET roof: 200 · slate',
  ]);
});

test('straw-or-slate: what got a 504 is gone, and what got a 200 is there', async () => {
  const setup = await readSetup('straw-or-slate');
  const run = await runTo(setup, setup.picture);
  expect(roles(run).slice(0, 2)).toEqual(['node1 leader 1', 'node2 leader 2']);
  await run.goTo(4_500);
  expect(heard(run)).toEqual([
    'node1: PUT roof=tiles: 200 · tiles',
    'node1: PUT roof=straw: 504 timeout',
    'node2: PUT roof=slate: 200 · slate',
    'node1: PUT roof=reed: 503 no_leader',
    'node1: GET roof: 200 · slate',
  ]);
});

/** What's in the circles, besides the names of the nodes. */
const words = ({ model }: ClusterRun) =>
  Object.fromEntries(model.nodes.map((node) => [node.name, nodeWords(model, node).join(', ')]));

test('silence: the client hears the same thing twice, but only the paused node adds 1', async () => {
  const setup = await readSetup('silence');
  const run = await runTo(setup, 2_400);
  expect(words(run).node2).toBe('counter 0');
  await run.goTo(3_700);
  expect(words(run).node2).toBe('paused, counter 0');
  await run.goTo(setup.picture);
  expect(words(run).node2).toBe('counter 1');
  expect(heard(run)).toEqual(Array(2).fill('node1: add 1 to node2: 504 timeout'));
  const attempts = run.model.messages.filter(({ to }) => to === 'node2');
  expect(attempts.map(({ deliveredAt }) => deliveredAt !== null)).toEqual([0, 0, 0, 1, 1, 1].map(Boolean));
});

test('lost-reply: the second copy of a message has the same id, and changes nothing', async () => {
  const setup = await readSetup('lost-reply');
  const run = await runTo(setup, setup.picture);
  expect(words(run).node2).toBe('counter 1');
  await run.goTo(2_500);
  const attempts = run.model.messages.filter(({ to }) => to === 'node2');
  expect(attempts.map(({ outcome }) => outcome)).toEqual(['response-lost', 'responded']);
  expect(new Set(attempts.map(({ summary }) => summary?.request)).size).toBe(1);
  expect(heard(run)).toEqual(['node1: add 1 to node2: 200 · counter 1']);
});

test('paused-worker: two workers have the same task, and the late one is refused', async () => {
  const setup = await readSetup('paused-worker');
  const run = await runTo(setup, 1_900);
  expect(words(run)).toEqual({ broker: '', worker1: 'dish:1', worker2: 'idle' });
  await run.goTo(3_000);
  expect(run.model.timers.map(({ node }) => node)).toEqual(['worker1']);
  await run.goTo(setup.picture);
  expect(words(run)).toEqual({ broker: '', worker1: 'paused, dish:1', worker2: 'dish:2' });
  expect(run.model.timers.map(({ node }) => node)).toEqual(['worker2']);
  await run.goTo(7_000);
  const reports = run.model.messages.filter(({ path }) => path === '/task/dish/complete');
  expect(reports.map(({ from, summary }) => `${from}: ${summary?.response}`)).toEqual([
    'worker1: 409 lease_lost',
    'worker2: 200',
  ]);
  // The table below the figure counts in half seconds, from the moment when the task is sent.
  const { sentAt: sent } = run.model.messages.find(({ from }) => from === 'client')!;
  expect(reports.map(({ sentAt }) => Math.floor((sentAt - sent) / 500) / 2)).toEqual([4.5, 5]);
  expect(run.model.view).toMatchObject({
    stats: { completed: 1 },
    tasks: [{ id: 'dish', worker: 'worker2' }],
  });
});

test('a task is pending again when its lease has run out, even if no worker is left', async () => {
  const setup = await readSetup('paused-worker');
  const run = await runTo(setup, 2_000);
  await run.act({ do: 'kill', args: ['worker2'] });
  await run.act({ do: 'kill', args: ['worker1'] });
  await run.goTo(3_000);
  expect(run.model.view).toMatchObject({ tasks: [{ status: 'processing', retries: 0 }] });
  await run.goTo(4_500);
  expect(run.model.view).toMatchObject({ tasks: [{ status: 'pending', retries: 1 }] });
  expect(run.model.timers).toEqual([]);
});

test('ring-change: only the keys between two points move', async () => {
  const setup = await readSetup('ring-change');
  const run = await runTo(setup, setup.begin);
  expect(words(run)).toEqual({ node1: 'price, banana', node2: 'apple, lemon', node3: '0 keys' });
  await run.goTo(setup.picture);
  expect(words(run)).toEqual({
    node1: 'banana=ripe, version 1',
    node2: 'apple, lemon',
    node3: 'price=2, version 1',
  });
  await run.goTo(3_500);
  expect(words(run)).toEqual({ node1: 'banana=ripe, version 1', node2: '0 keys', node3: '3 keys' });
  // A dead node still has its keys and its place on the ring.
  await run.act({ do: 'kill', args: ['node1'] });
  expect(words(run).node1).toBe('dead, banana=ripe, version 1');
  expect((run.model.view as RingView).points.map(({ node }) => node)).toEqual(['node3', 'node1']);
});

test('cut-cp: the minority refuses, and after the heal, it returns a value that it does not have', async () => {
  const setup = await readSetup('cut-cp');
  const run = await runTo(setup, 3_370);
  expect(words(run)).toMatchObject({ node1: 'balance=100, version 1', node2: 'balance=70, version 2' });
  await run.goTo(3_600);
  expect(words(run).node1).toBe('balance=100, version 1');
  expect(heard(run).slice(1)).toEqual([
    'node1: PUT balance=80: 503 no_quorum',
    'node3: PUT balance=70: 200 · 70',
    'node1: GET balance: 200 · 70',
  ]);
  await run.goTo(5_000);
  expect(new Set(Object.values(words(run)))).toEqual(new Set(['balance=70, version 2']));
});

test('cut-ap: both sides accept a write, and one of the two is gone after the heal', async () => {
  const setup = await readSetup('cut-ap');
  const run = await runTo(setup, setup.picture);
  expect(heard(run).slice(1)).toEqual([
    'node1: PUT balance=80: 200 · 80',
    'node3: GET balance: 200 · 100',
    'node3: PUT balance=70: 200 · 70',
  ]);
  const [, mara, read, jon] = run.model.messages.filter(({ from }) => from === 'client');
  expect(mara!.returnedAt).toBeLessThan(read!.sentAt);
  expect(read!.returnedAt).toBeLessThan(jon!.sentAt);
  expect(words(run)).toEqual({
    node1: 'balance=80, version 2',
    node2: 'balance=70, version 2',
    node3: 'balance=70, version 2',
  });
  await run.goTo(setup.end!);
  expect(new Set(Object.values(words(run)))).toEqual(new Set(['balance=70, version 2']));
});

test('quorum-read: a follower that is behind returns an old value, unless it asks a majority', async () => {
  const setup = await readSetup('quorum-read');
  const run = await runTo(setup, setup.picture);
  expect(words(run)).toEqual({
    node1: 'track=7, leader, term 1',
    node2: 'track=7, follower, term 1',
    node3: 'track=4, follower, term 1',
  });
  await run.goTo(3_000);
  expect(heard(run).slice(1)).toEqual([
    'node1: PUT track=7: 200 · 7',
    'node3: GET track, eventual: 200 · 4',
    'node3: GET track, quorum: 200 · 7',
  ]);
  const [, write, eventual, quorum] = run.model.messages.filter(({ from }) => from === 'client');
  expect(write!.returnedAt).toBeLessThan(eventual!.sentAt);
  // The news that the write is committed takes the slow link.
  expect(quorum!.returnedAt).toBeGreaterThan(write!.returnedAt! + 200);
});

test('a caption opens only when the script has ended, and its client has every response', async () => {
  for (const file of await readdir(packagePath('book/clusters'))) {
    const name = basename(file, '.yaml');
    const setup = await readSetup(name);
    if (setup.autoplay) continue;
    const end = setup.end ?? 0;
    const { model } = await runTo(setup, end);
    const toCome = setup.actions.filter(({ at }) => at >= end);
    const waiting = model.messages.filter(({ from, returnedAt }) => from === 'client' && !returnedAt);
    expect({ name, toCome, waiting }).toEqual({ name, toCome: [], waiting: [] });
  }
});

test('no two messages of a still picture overlap', async () => {
  for (const file of await readdir(packagePath('book/clusters'))) {
    const name = basename(file, '.yaml');
    const setup = await readSetup(name);
    const { model, now } = await runTo(setup, setup.picture);
    const picture = sceneSvg(model, { now: EPOCH + now, client: 'client', people: setup.people });
    const shapes = picture.matchAll(
      /translate\(([\d.]+) ([\d.]+)\)"><rect x="[-\d.]+" y="-10" width="([\d.]+)"/g,
    );
    const places = [...shapes].map(([, ...numbers]) => numbers.map(Number) as [number, number, number]);
    const overlaps = places.flatMap(([x, y, width], at) =>
      places
        .slice(at + 1)
        .filter(([x2, y2, width2]) => Math.abs(x - x2) < (width + width2) / 2 && Math.abs(y - y2) < 20),
    );
    expect({ name, overlaps }).toEqual({ name, overlaps: [] });
  }
});

test.each(['raft-election', 'straw-or-slate'])(
  '%s: an election timer is told from other timers of the same length',
  async (name) => {
    const { plan } = await readSetup(name);
    const same = { ELECTION_MIN_MS: '700', ELECTION_MAX_MS: '700', RPC_TIMEOUT_MS: '700' };
    const services = plan.services.map((service) => ({
      ...service,
      environment: { ...service.environment, ...same },
    }));
    const { model } = await runTo({ plan: { ...plan, services }, actions: [] }, 600);
    expect(model.timers.map(({ node, maxMs }) => `${node} ${maxMs}`)).toEqual([
      'node1 700',
      'node2 700',
      'node3 700',
    ]);
  },
);

test('a figure marks a commit that was lost while the reader jumped ahead', async () => {
  const steps = [
    '1500 kill node3',
    '1550 call node1 POST /command key=roof value=slate',
    '1800 kill node1',
    '1810 restart node2 --wipe',
    '1820 restart node3',
  ];
  const { model } = await runTo(
    { ...(await readSetup('old-leader')), actions: steps.map(parseAction) },
    5_000,
  );
  expect(model.safetyViolations.map(({ text }) => text).join()).toMatch(
    /roof=slate .* "no-op" .* node2 had been wiped/,
  );
});
