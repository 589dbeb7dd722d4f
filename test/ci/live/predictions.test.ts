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
  2: /"id": "hello".*"status": "(pending|processing|completed)".*"failed": 0/s,
  3: /"value": "red".*"value": "red".*"owners"/s,
  4: /"first".*"servedBy": "(\w+)".*"second".*"servedBy": "\1".*"key": "song"/s,
  5: /"value": 7.*"value": 7.*"servedBy": "node2".*"value": 7/s,
  6: /you are in "garden"/,
  7: /you are in "garden"/,
  8: /"state": "leader"/,
  9: /(?=(.*"leader": "node){2}).*"movie"/s,
  10: /"value": "ann".*"mismatch", "value": "ann".*"value": "ann"/s,
};

/** These read a follower's own copy, which can be a moment behind. Each has a text that shows that it has caught up. */
const CAUGHT_UP: Readonly<Record<string, string>> = {
  'dsc call node2 GET /track?consistency=eventual': '"value"',
  'dsc call node1 GET /log': '"movie"',
};

test.each(repeats(await availableSessions()))(
  'session %d can be used as its lesson says, measures what a fault does, and undoes it',
  async (session) => {
    const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-predictions-')));
    const workspace = join(folder, 'course');
    onTestFinished(async () => {
      await dsc(['stop'], workspace);
      await rm(folder, { recursive: true, force: true });
    });
    const lang = session % 2 === 0 ? 'ts' : 'py';
    const start = `start ${session} --solution --runtime process --yes --lang ${lang} --dir ${workspace}`;
    expect(await dsc(start.split(' '), folder)).toMatchObject({ exitCode: 0 });
    const { useIt, breakIt, withoutLeader } = await loadLesson(session);
    const hasLeader = async () =>
      json<StatusOutput>(await dsc(['status', '--json'], workspace)).nodes.every(
        ({ health }) => health?.leader,
      );
    if (!withoutLeader) await until(hasLeader, { withinMs: 60_000, what: 'a leader' });
    let shown = '';
    for (const command of useIt.commands) {
      const run = () => dsc(command.split(' ').slice(1), workspace);
      const caughtUp = CAUGHT_UP[command];
      if (caughtUp) await expect.poll(async () => (await run()).stdout).toContain(caughtUp);
      const { exitCode, stdout, stderr } = await run();
      expect(exitCode, command).toBe(0);
      shown += stdout + stderr;
    }
    expect(shown).toMatch(USED[session]!);
    expect(breakIt.commands).toEqual([`dsc chaos ${FAULTS[session]![0]!.fault} --predict`]);
    for (const { fault, right } of FAULTS[session]!) {
      const predict = () => dsc(['chaos', ...fault.split(' '), '--predict', '--json'], workspace);
      // Before the first election, there's nothing to measure.
      const measured = await until(
        async () => {
          const run = await predict();
          return run.exitCode === 0 && json<PredictOutput>(run);
        },
        { withinMs: 60_000, what: fault },
      );
      expect(measured.questions.map((question) => question.right)).toEqual(
        right.map((pattern) => expect.stringMatching(pattern)),
      );
      for (const { why } of measured.questions) expect(why).toMatch(/^[^.]+\. [^.]+\.$/);
      const { nodes, faults } = json<StatusOutput>(await dsc(['status', '--json'], workspace));
      expect(faults).toEqual([]);
      expect(nodes.map(({ state }) => state.status)).not.toContain('exited');
    }
  },
);
