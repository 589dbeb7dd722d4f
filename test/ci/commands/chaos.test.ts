import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import type { ChaosOutput } from '../../support/outputs.ts';
import { startCommand } from '../../support/running-command.ts';
import { madeUpNodes, startNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** With timeouts this long, dsc doesn't wait for an election. */
const SLOW_ELECTIONS = '8 --set ELECTION_MIN_MS=5000 --set ELECTION_MAX_MS=6000';

test('--set changes only the named node, and lasts through its next restart', async () => {
  const { run, containerOf } = await madeUpNodes('3');
  await run('chaos restart node2 --set MODE=ap --set REPLICAS=1');
  await run('chaos restart all');
  expect(containerOf('node2').definition.Env).toEqual(expect.arrayContaining(['MODE=ap', 'REPLICAS=1']));
  expect(containerOf('node1').definition.Env).not.toContain('MODE=ap');
  expect((await run('chaos restart node2 --set MODEE=ap')).stderr).toContain('no setting called MODEE');
});

test('heal undoes everything except kills, and restart brings back only the dead', async () => {
  const { run, faults } = await madeUpNodes('3');
  expect((await run('chaos restart')).stdout).toContain('No node is dead');
  await run('chaos kill node2');
  await run('chaos cut node3 node1');
  expect((await run('chaos kill node2')).stdout).toContain('node2 is already dead');
  expect((await run('chaos cut node3 node1')).stdout).toContain('already in force');
  for (const fault of ['pause', 'resume'])
    expect((await run(`chaos ${fault} node2`)).stderr).toContain("node2 isn't running");

  expect((await run('chaos heal')).stdout).toMatch(/^Undone: .*node3.*node1.*Still dead: node2\./);
  expect(await faults()).toEqual(['node2 killed']);
  expect((await run('chaos restart')).stdout).toBe('node2 was restarted and is responding.');
  expect(await faults()).toEqual([]);
});

test('slow gives only the named node that share of a processor, until heal', async () => {
  const { run, faults, containerOf } = await madeUpNodes('3');
  const limitsOf = (node: string) => containerOf(node).definition.HostConfig!;
  await run('chaos slow node2 20%');
  expect(await faults()).toEqual(['node2 slowed to 20% of a processor']);
  expect(limitsOf('node2').CpuQuota! / limitsOf('node2').CpuPeriod!).toBe(0.2);
  expect(limitsOf('node1').CpuQuota).toBeUndefined();

  await run('chaos heal');
  expect(limitsOf('node2').CpuQuota, 'no limit').toBe(-1);
});

test('--for undoes its own fault, and no other, when the time is up or at Ctrl-C', async () => {
  const { course, run, faults } = await madeUpNodes('3');
  await run('chaos isolate node1');
  expect((await run('chaos kill node2 --for 1ms')).stdout).toContain('Undone: node2 killed');
  expect(await faults()).toEqual(['node1 isolated']);

  const chaos = startCommand('chaos isolate node3 --for 3600s', course);
  await expect.poll(chaos.output).toContain('node3');
  expect(await faults()).toEqual(['node1 isolated', 'node3 isolated']);
  chaos.interrupt();
  await chaos.ended;
  expect(await faults()).toEqual(['node1 isolated']);
});

test('random repeats its faults for the same seed, and undoes them at Ctrl-C', async () => {
  const { course, faults } = await madeUpNodes('3');
  const firstFault = async (seed: number) => {
    const chaos = startCommand(`chaos random --seed ${seed} --for 3600s`, course);
    await expect.poll(chaos.output).toMatch(/ for [\d.]+ s\n/);
    chaos.interrupt();
    await chaos.ended;
    const [title, fault] = chaos.output().split('\n');
    expect(title).toContain(`Random faults for 3600s, seed ${seed}.`);
    return fault;
  };
  const first = await firstFault(7);
  expect(await firstFault(7)).toBe(first);
  expect(await firstFault(8)).not.toBe(first);
  expect(await faults()).toEqual([]);
});

test('"leader" and "follower" stand for the nodes that have those roles in the latest term', async () => {
  const { run, report } = await madeUpNodes(SLOW_ELECTIONS);
  report('node1', () => ({ role: 'follower', term: 1 }));
  report('node2', () => ({ role: 'follower', term: 2 }));
  report('node3', () => ({ role: 'leader', term: 2 }));
  expect((await run('chaos lose-reply leader follower')).stdout).toContain('from node3 to node2');
  // The leader still has a majority.
  expect(json<ChaosOutput>(await run('chaos partition node1 node2,node3 --json')).election).toBeUndefined();
  expect(json<ChaosOutput>(await run('chaos isolate follower --json')).election).toBeUndefined();
  expect(json<ChaosOutput>(await run('chaos isolate leader --json')).election).toMatchObject({
    oldLeader: { node: 'node3', term: 2 },
    result: { kind: 'no-majority' },
  });
});

test('after the leader is killed, chaos tells who took over', async () => {
  // dsc waits for up to three seconds more than the shortest timeout.
  const { run, report, containerOf } = await madeUpNodes('8 --set ELECTION_MIN_MS=4999');
  const view = () =>
    containerOf('node2').isRunning ? { leader: 'node2', term: 1 } : { leader: 'node3', term: 2 };
  for (const node of ['node1', 'node2', 'node3'])
    report(node, () => ({ ...view(), role: view().leader === node ? 'leader' : 'follower' }));
  expect((await run('chaos kill leader')).stdout).toMatch(
    /node3 is the leader in term 2\n.*node1 follows node3\nThe cluster had no working leader for/,
  );
});

test('without a majority, kill-leader kills no one, and says which node to bring back', async () => {
  const { run, faults } = await madeUpNodes('8');
  await run('chaos kill node2');
  await run('chaos kill node3');
  expect(await run('chaos kill-leader')).toMatchObject({
    exitCode: 5,
    stderr: expect.stringMatching(/1 of 3 nodes is running.*dsc chaos restart node2/s),
  });
  expect(await faults()).toHaveLength(2);
});

test('if no one is elected, kill-leader names the fault that might be in the way, or else --wipe', async () => {
  const { run } = await madeUpNodes('8');
  await run('chaos isolate node2');
  expect(await run('chaos kill-leader')).toMatchObject({
    exitCode: 5,
    stderr: expect.stringMatching(/No node was elected.*node2 isolated.*dsc chaos heal/s),
  });
  await run('chaos heal');
  expect((await run('chaos kill-leader')).stderr).toContain('dsc start --wipe');
  await run('start --solution');
  expect((await run('chaos kill-leader')).stderr, "ours don't use that data").not.toContain('--wipe');
});

test("in the queue, kill-leader kills the broker, and then a node that's still running", async () => {
  const { run } = await madeUpNodes('2');
  expect((await run('chaos kill-leader')).stdout).toMatch(
    /^broker was killed.*every task.*session-2 --solution/s,
  );
  expect((await run('chaos kill-leader')).stdout).toMatch(/^worker1 was killed.*broker is already down/s);
});

test('in the chat, kill-leader kills the sequencer of the busiest room', async () => {
  const { run, respond } = await madeUpNodes('7');
  const rooms = [
    { roomId: 'attic', sequenceNumber: 1, sequencer: 'chat1' },
    { roomId: 'garden', sequenceNumber: 9, sequencer: 'chat2' },
  ];
  respond('chat1', (_, response) => response.end(JSON.stringify(rooms)));
  expect((await run('chaos kill-leader')).stdout).toMatch(/^chat2 was killed.*"garden"/s);
});

/** Answers every question with this number, the way someone with a screen reader would. */
function alwaysAnswer(number: number): void {
  vi.stubEnv('TERM', 'dumb');
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  vi.spyOn(process, 'stdin', 'get').mockImplementation(() => new PassThrough().end(`${number}\n`) as never);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    vi.restoreAllMocks();
  });
}

test("--predict compares the learner's answers with what it measured, and undoes only its own fault", async () => {
  const folder = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], folder)));
  const { run, faults } = await startNodes(folder, '1 --solution --runtime process');
  await run('chaos isolate node3');
  alwaysAnswer(2);

  const chaos = startCommand('chaos pause node2 --predict --for 100ms', folder, { isTTY: false });
  expect(await chaos.ended).toBe(0);
  expect(chaos.output()).toMatch(/Still in force: node3 isolated.*node2 paused, for 0\.1 s/s);
  expect(chaos.output()).toMatch(/✖ .*How many replies does it get\?\n +Measured: 0 of 5\n +You said: some/);
  expect(await faults()).toEqual(['node3 isolated']);
  expect((await run('chaos heal --predict')).stderr).toContain('nothing to predict about heal');
});
