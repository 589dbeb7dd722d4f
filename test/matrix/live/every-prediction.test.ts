import { mkdtemp, readFile, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { loadChapters } from '../../../src/course/lessons/read-chapters.ts';
import { availableSessions, loadLesson } from '../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { FAULTS } from '../../../src/stack/faults/fault.ts';
import { json, spawnDsc } from '../../support/dsc.ts';
import type { PredictOutput, StatusOutput } from '../../support/outputs.ts';

/** For each fault, how the three right answers begin. `*` stands for one that depends on chance, or on the machine. */
type Answers = Record<string, string>;

const WITH_LOG: Answers = {
  'kill-leader': 'one of, a while, 2',
  'kill follower': 'still, no time, 2',
  'pause leader': 'one of, a while, 2',
  'slow follower 50%': 'still, no time, 3',
  'isolate follower': 'still, no time, 2',
  'partition node1 node2 node3': 'nobody, until, none',
  'cut follower leader': 'still, no time, 2',
  'loss 100% leader': 'one of, a while, 2',
  'delay 1500ms': 'nobody, until, none',
};

const ANSWERS: Record<number, Answers> = {
  1: {
    'kill node2': 'none, more, none',
    'pause node2': 'none, more, all',
    'slow node2 50%': 'all, *, all',
    'isolate node2': 'none, more, none',
    'partition node1 node2,node3': 'none, more, none',
    'cut node1 node2': 'none, more, none',
    'loss 100%': 'none, more, none',
    'delay 500ms': 'none, more, all',
  },
  2: {
    'kill worker1 --for 7s': 'yes, one, no time',
    'kill-leader': 'no, *, until',
    'pause worker1 --for 7s': 'yes, one, no time',
    'slow worker1 50%': 'yes, none, no time',
    'isolate broker --for 7s': 'no, more, no time',
    'partition worker1,worker2 broker --for 7s': 'yes, more, no time',
    'cut worker1 broker --for 7s': 'yes, one, no time',
    'loss 100% producer': 'yes, none, no time',
    'delay 100ms': 'yes, none, no time',
  },
  3: {
    'kill node1': '2, 1, 1',
    'pause node2': '2, 1, 1',
    'slow node2 50%': '3, 1, 1',
    'isolate node3': '2, 1, 1',
    'partition node1 node2,node3': '2, 1, 1',
    'cut node1 node2': '3, 1, 1',
    'loss 100%': 'none, none, 1',
    'delay 50ms': '3, 1, 1',
  },
  4: WITH_LOG,
  5: WITH_LOG,
  6: {
    'kill chat1': 'until, yes, *',
    'pause chat1': 'until, yes, all',
    'slow chat1 50%': '*, yes, all',
    'isolate chat1': 'no time, yes, all',
    'partition chat1 chat2': 'no time, yes, all',
    'cut chat1 chat2': 'no time, yes, all',
    'loss 100%': 'no time, yes, all',
    'delay 500ms': 'no time, yes, all',
  },
  7: {
    'kill chat2': 'until, yes, all',
    'kill chat1': 'until, yes, all',
    'pause chat2': 'until, yes, all',
    'slow chat2 50%': '*, yes, all',
    'isolate chat1 --for 15s': 'until, no, all',
    'partition chat1 chat2': 'until, yes, all',
    'cut chat1 chat2': 'until, yes, all',
    'loss 100%': 'until, yes, all',
    'delay 20ms': 'no time, yes, all',
  },
  8: {
    'kill-leader': "one of, a while, it's higher",
    'kill follower': 'still, no time, *',
    'pause follower': 'still, no time, *',
    'slow follower 50%': "still, no time, it's the same",
    'isolate follower': "still, no time, it's higher",
    'partition node1 node2 node3': "nobody, until, it's higher",
    'cut follower leader': "still, no time, it's the same",
    'loss 100% leader': "one of, *, it's higher",
    'delay 1500ms': "nobody, until, it's higher",
  },
  9: {
    'kill-leader': 'one of, a while, 2',
    'kill follower': 'still, no time, 2',
    'pause leader': 'one of, a while, 2',
    'slow follower 50%': 'still, no time, 3',
    'isolate leader': 'one of, a while, 3',
    'partition node1 node2 node3': 'nobody, until, 3',
    'cut follower leader': 'still, no time, 3',
    'loss 100% follower': 'still, no time, 3',
    'delay 1500ms': 'nobody, until, 3',
  },
  10: WITH_LOG,
};

/** Commands that fill the nodes. Session 2 gets more tasks than its broker lists at once. */
const DATA: Record<number, string[]> = {
  1: ['call node1 POST /send to=node2 type=add data.n:=1 --repeat 100'],
  2: ['call broker POST /task data={n} --repeat 1010'],
  3: ['call node1 PUT /key{n} value={n} --repeat 100'],
  4: ['call node1 PUT /key{n} value={n} --repeat 300'],
  5: ['call node1 PUT /key{n} value={n} --repeat 300'],
  9: [1, 2, 3].map((node) => `call node${node} POST /command key=key{n} value={n} --repeat 100`),
  10: ['call node1 PUT /kv/key{n} value={n} --repeat 100'],
};

// The sessions spend most of their time waiting.
vi.setConfig({ maxConcurrency: 4, testTimeout: 600_000 });

/** The faults that the session's lesson and chapters ask about. */
async function taughtFaults(session: number): Promise<string[]> {
  const chapters = (await loadChapters()).filter((chapter) => chapter.session === session);
  const pages = await Promise.all(
    chapters.map(({ page }) => readFile(packagePath('book/src', page), 'utf8')),
  );
  const text = [...pages, ...(await loadLesson(session)).breakIt.commands].join('\n');
  return Array.from(text.matchAll(/dsc chaos (.+) --predict/g), ([, fault]) => fault!.replaceAll('"', ''));
}

test.concurrent.for(await availableSessions())(
  'session %d measures the right answers for each kind of fault, on nodes that hold data',
  async (session, { expect, onTestFinished }) => {
    const faults = Object.keys(ANSWERS[session]!);
    expect(faults).toEqual(expect.arrayContaining(await taughtFaults(session)));
    expect(faults.map((fault) => fault.split(' ')[0])).toEqual(expect.arrayContaining(Object.keys(FAULTS)));

    const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-every-prediction-')));
    const workspace = join(folder, 'course');
    const run = async (command: string, cwd = workspace) => {
      const result = await spawnDsc(command.split(' '), cwd);
      expect(result.exitCode, `${command}: ${result.stderr}`).toBe(0);
      return result;
    };
    onTestFinished(async () => {
      await spawnDsc(['stop'], workspace);
      await rm(folder, { recursive: true, force: true });
    });
    const lang = session % 2 === 0 ? 'ts' : 'py';
    await run(`start ${session} --solution --runtime process --yes --lang ${lang} --dir course`, folder);
    // This waits for a leader, and leaves messages in the chat's room.
    await run('chaos delay 1ms --for 1s --predict');
    for (const command of DATA[session] ?? []) await run(command);

    for (const [fault, answers] of Object.entries(ANSWERS[session]!)) {
      const { notes, questions } = json<PredictOutput>(await run(`chaos ${fault} --predict --json`));
      const expected = answers
        .split(', ')
        .map((start) => expect.stringMatching(start === '*' ? '' : `^${start}`));
      const measured = questions.map((question) => question.measured).join('; ');
      expect
        .soft(
          questions.map(({ right }) => right),
          `${fault}: ${measured}`,
        )
        .toEqual(expected);
      expect(notes, fault).toEqual([expect.stringContaining('our solution')]);
    }
    expect(json<StatusOutput>(await run('status --json')).faults).toEqual([]);
  },
);
