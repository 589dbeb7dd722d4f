import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { availableSessions, loadLesson } from '../../../src/course/lessons/sessions.ts';
import { until } from '../../../src/machine/wait.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { PredictOutput, StatusOutput } from '../../support/outputs.ts';
import { repeats } from '../../support/repeats.ts';

/** For each session, faults, and what dsc has to measure while they last. The first is the lesson's own. */
const FAULTS: Readonly<Record<number, { fault: string; right: RegExp[] }[]>> = {
  1: [
    { fault: 'pause node2', right: [/^none/, /^more/, /^all/] },
    { fault: 'isolate node2', right: [/^none/, /^more/, /^none/] },
  ],
  2: [
    { fault: 'kill worker1 --for 7s', right: [/^yes/, /^one/, /^no time/] },
    { fault: 'kill broker', right: [/^no$/, /./, /^until/] },
  ],
  3: [{ fault: 'partition node1 node2,node3', right: [/^2/, /^1/, /^1/] }],
  4: [{ fault: 'kill-leader', right: [/others/, /^a while/, /^2/] }],
  5: [{ fault: 'delay 1500ms', right: [/nobody/, /^until/, /^none/] }],
  6: [{ fault: 'pause chat1', right: [/^until/, /^yes/, /^all/] }],
  7: [{ fault: 'isolate chat1 --for 15s', right: [/^until/, /^no/, /^all/] }],
  8: [{ fault: 'kill-leader', right: [/others/, /^a while/, /higher/] }],
  9: [{ fault: 'kill-leader', right: [/others/, /^a while/, /^2/] }],
  10: [{ fault: 'partition node1 node2 node3', right: [/nobody/, /^until/, /^none/] }],
};

/** For each session, what its `useIt` has to show for its text to be true. */
const USED: Readonly<Record<number, RegExp>> = {
  1: /"reply": "hello".*"counter": 1 .*"counter": 1 /s,
  2: /"id": "greeting".*"status": "(pending|processing|completed)".*"failed": 0/s,
  3: /"value": "red".*"value": "red".*"owners"/s,
  4: /"first".*"servedBy": "(\w+)".*"second".*"servedBy": "\1".*"key": "song"/s,
  5: /"value": 7.*"value": 7.*"servedBy": "node2".*"value": 7/s,
  6: /you are in "garden"/,
  7: /you are in "garden"/,
  8: /"state": "leader"/,
  9: /(?=(.*"leader": "node){2}).*"index": (\d+)(.*"lastLogIndex": \2\b){3}/s,
  10: /PUT \S+ -> 200.*"mismatch", "value": "ann".*"value": "ann"/s,
};

/** Starts our solution. @returns the course folder */
async function start(session: number): Promise<string> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-predictions-')));
  const workspace = join(folder, 'course');
  onTestFinished(async () => {
    await dsc(['stop'], workspace);
    await rm(folder, { recursive: true, force: true });
  });
  const lang = session % 2 === 0 ? 'ts' : 'py';
  const command = `start ${session} --solution --runtime process --yes --lang ${lang} --dir ${workspace}`;
  expect(await dsc(command.split(' '), folder)).toMatchObject({ exitCode: 0 });
  return workspace;
}

/** What a read from a follower's own copy shows once the follower has caught up. Undefined for other commands. */
function caughtUpText(command: string, shownSoFar: string): string | undefined {
  if (command.endsWith('consistency=eventual')) return '"value"';
  if (command.endsWith('lastLogIndex')) return /"index"(: \d+)/.exec(shownSoFar)?.[1];
  return undefined;
}

test('a prediction names the settings and faults that the nodes have now, and leaves them that way', async () => {
  const workspace = await start(3);
  const run = (command: string) => dsc(command.split(' '), workspace);
  await run('chaos restart node2 --set MODE=ap');
  await run('chaos kill node1');
  await run('chaos slow node3 90%');
  const { stdout } = await run('chaos kill node3 --for 100ms --predict');
  expect(stdout.replace(/\s+/g, ' ')).toMatch(
    /Still in force: node1 killed; node3 slowed.* The mode is ap on node2 and cp on node3\..* Measured: 1: node2 /,
  );
  const { notes, did } = json<PredictOutput>(await run('chaos delay 1ms --for 100ms --predict --json'));
  expect(notes).toContain('Still in force: node1 killed; node3 slowed to 90% of a processor.');
  expect(did).toMatch(/^This is what happened with .* has been undone\.$/);
  expect(await run('chaos kill node1 --predict')).toMatchObject({ exitCode: 2 });
});

test.each(repeats(await availableSessions()))(
  'session %d can be used as its lesson says, before and after it measures what a fault does',
  async (session) => {
    const workspace = await start(session);
    const { useIt, breakIt, withoutLeader } = await loadLesson(session);
    const hasLeader = async () =>
      json<StatusOutput>(await dsc(['status', '--json'], workspace)).nodes.every(
        ({ health }) => health?.leader,
      );
    if (!withoutLeader) await until(hasLeader, { withinMs: 60_000, what: 'a leader' });
    const useAsTheLessonSays = async () => {
      let shown = '';
      for (const command of useIt.commands) {
        const run = () => dsc(command.split(' ').slice(1), workspace);
        const caughtUp = caughtUpText(command, shown);
        if (caughtUp) await expect.poll(async () => (await run()).stdout).toContain(caughtUp);
        const { exitCode, stdout, stderr } = await run();
        expect(exitCode, command).toBe(0);
        shown += stdout + stderr;
      }
      expect(shown).toMatch(USED[session]!);
    };
    await useAsTheLessonSays();
    expect(breakIt.commands).toEqual([`dsc chaos ${FAULTS[session]![0]!.fault} --predict`]);
    for (const { fault, right } of FAULTS[session]!) {
      const measured = json<PredictOutput>(
        await dsc(['chaos', ...fault.split(' '), '--predict', '--json'], workspace),
      );
      expect(measured.questions.map((question) => question.right)).toEqual(
        right.map((pattern) => expect.stringMatching(pattern)),
      );
      for (const { why } of measured.questions) expect(why).toMatch(/^[^.]+\. [^.]+\.$/);
      const { nodes, faults } = json<StatusOutput>(await dsc(['status', '--json'], workspace));
      expect(faults).toEqual([]);
      expect(nodes.map(({ state }) => state.status)).not.toContain('exited');
    }
    await useAsTheLessonSays();
  },
);
