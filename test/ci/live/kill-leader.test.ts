import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { WorkspaceBackend } from '../../../src/book/server/panel-backend.ts';
import { availableSessions, loadLesson } from '../../../src/course/lessons/sessions.ts';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { systemNamed } from '../../../src/systems/systems.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { ChaosOutput, StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Starts a session in a new course folder. @returns a way to run commands there, and the folder */
async function start(session: number, ...options: string[]) {
  const folder = await temporaryFolder();
  const workspace = join(folder, 'course');
  const run = (command: string) => dsc(command.split(' '), workspace);
  onTestFinished(async () => void (await run('stop')));
  const words = ['start', `session-${session}`, '--runtime', 'process', '--yes', '--dir', workspace];
  expect(await dsc([...words, ...options], folder)).toMatchObject({ exitCode: 0 });
  const killLeader = async () => {
    const killed = await run('chaos kill-leader --json');
    expect(killed).toMatchObject({ exitCode: 0 });
    return json<ChaosOutput>(killed).did;
  };
  const dead = async () =>
    json<StatusOutput>(await run('status --json')).faults.map((fault) => (fault as { node?: string }).node);
  return { run, killLeader, dead, workspace };
}

test('every session either elects a leader, or says which node matters most', async () => {
  for (const session of await availableSessions()) {
    const lesson = await loadLesson(session);
    const elects = ['RaftProbe', 'ReplicasProbe'].includes(
      systemNamed(lesson.system).probe(session).constructor.name,
    );
    expect([session, lesson.withoutLeader === undefined]).toEqual([session, elects]);
  }
});

test('in session 3, it kills one node after another', async () => {
  const { run, killLeader, dead } = await start(3);
  expect(await killLeader()).toMatch(
    /^node1 was killed\. This session has no leader, .*first.* Now run .*dsc status.* stored on three nodes.* restart node1$/,
  );
  expect(await killLeader()).toMatch(/^node2 was killed/);
  expect(await killLeader()).toMatch(/^node3 was killed/);
  expect((await run('chaos pause node1')).stderr).toContain("node1 isn't running");
  expect(await dead()).toEqual(['node1', 'node2', 'node3']);
  expect(await run('chaos kill-leader')).toMatchObject({
    exitCode: ExitCode.inconclusive,
    stderr: expect.stringContaining('dsc chaos restart node1'),
  });
});

test('what chaos says comes from the state afterward', async () => {
  const { run } = await start(1, '--solution');
  const steps = [
    ['chaos restart', 'No node is dead'],
    ['chaos resume node2', "wasn't paused"],
    ['chaos pause leader', 'This session has no leader'],
    ['chaos lose-reply node2 node1', 'will get lost'],
    ['chaos heal', 'Undone: the next reply from node2 to node1'],
    ['chaos lose-reply node2 node1', 'will get lost'],
    ['call node1 POST /send to=node2 type=echo data=hello', '/send'],
    ['chaos heal', 'nothing to undo'],
    ['chaos pause node2', 'is paused'],
    ['chaos pause node2', 'already in force'],
    ['chaos kill node2', 'was killed'],
    ['chaos kill node2 --for 1ms', 'already dead'],
    ['chaos resume node2', "isn't running"],
    ['chaos heal', 'nothing to undo. Still dead: node2.'],
    ['chaos restart --wipe', 'name the nodes'],
    ['chaos restart', 'node2 was restarted'],
  ] as const;
  for (const [command, expected] of steps) {
    const { stdout, stderr } = await run(command);
    expect(stdout + stderr, command).toContain(expected);
  }
});

test('in session 2, it kills the broker, from the panel, too', async () => {
  const { killLeader, dead, workspace } = await start(2);
  const said = await new WorkspaceBackend(workspace).act({ do: 'kill-leader', args: [] });
  expect(said).toMatch(/^broker was killed\. .*every task/);
  expect(await dead()).toEqual(['broker']);
  expect(await killLeader()).toMatch(/^worker1 was killed\. .*broker is already down/);
});

test('in session 7, it kills the server that numbers the messages of a room', async () => {
  const { run, killLeader, dead } = await start(7, '--solution');
  // This leaves messages in a room whose sequencer is chat2.
  const predicted = await run('chaos kill-leader --predict --for 100ms --json');
  expect(json<ChaosOutput>(predicted).did).toMatch(/^chat1 was killed\. .*no running server numbers/);
  expect(await killLeader()).toMatch(/^chat2 was killed\. .*numbers the messages.*"dsc-attic"/);
  expect(await dead()).toEqual(['chat2']);
});

test("if nobody is elected, it kills nobody, and doesn't blame the machine", async () => {
  const { run, dead } = await start(8);
  for (const command of ['chaos kill-leader --json', 'chaos kill-leader --predict --json']) {
    const { exitCode, stderr } = await run(command);
    expect(exitCode).toBe(ExitCode.inconclusive);
    expect(JSON.parse(stderr).error).toMatchObject({ fix: expect.stringContaining('session-8 --solution') });
  }
  expect(await dead()).toEqual([]);
});

test('it tells who took over, or that too few nodes are left', async () => {
  const { run } = await start(8, '--solution');
  expect((await run('chaos kill-leader')).stdout).toMatch(
    /^node\d, the leader of term \d+, was killed.* (node\d) is the leader in .* follows \1\n.*restart node/s,
  );
  const { election } = json<ChaosOutput>(await run('chaos pause leader --json'));
  expect(election!.result).toEqual({ kind: 'no-majority', majority: 2, running: 1 });
  const { exitCode, stderr } = await run('chaos kill-leader --json');
  expect(exitCode).toBe(ExitCode.inconclusive);
  expect(JSON.parse(stderr).error.why).toContain('1 of 3');
});

test('dsc chaos runs a step of a scenario, with its roles', async () => {
  // On a busy machine, the usual timeouts could replace the leader in the meantime.
  const timeouts = ['--set', 'ELECTION_MIN_MS=3000', '--set', 'ELECTION_MAX_MS=4000'];
  const { run, dead } = await start(4, '--solution', ...timeouts);
  const writeAt = async (node: string) => (await run(`call ${node} PUT /roof value=tiles`)).stderr;
  for (const node of ['node1', 'node2', 'node3']) await expect.poll(() => writeAt(node)).toContain('-> 200');
  const said = async (step: string) => json<ChaosOutput>(await run(`chaos ${step} --json`)).did;
  const [, leader, follower = ''] = /^The next reply from (\w+) to (\w+) for \/roof will/.exec(
    await said('lose-reply leader follower /roof'),
  )!;
  expect(await writeAt(follower)).toContain('-> 504');
  expect(await writeAt(follower)).toContain('-> 200');
  expect(await said('kill leader')).toMatch(`${leader}, the leader of term`);
  expect(await dead()).toEqual([leader]);
  await said('restart all');
  expect(await dead()).toEqual([]);
  for (const step of ['power-cut', 'lose-reply node1 client'])
    expect((await run(`chaos ${step}`)).stderr).toContain('only in a scenario');
});
