import type { Check, Trial } from '../../../src/verify/check.ts';
import { parseJson } from '../../shared/parse-json.ts';
import { startLoad } from '../load.ts';
import { Queue } from '../queue.ts';
import { calm } from '../settings.ts';

const CLIENTS = 8;
const ENOUGH = 12;
const NEWLINE = 10;
/** For files without lines: roughly how many bytes of a record come before its id. */
const SOME_BYTES = 64;

export const check: Check = {
  id: 'torn-record',
  promise: 'If the power fails in the middle of writing a record, only that record is lost',
  hints: [
    'What does the last line of the log look like if the machine stopped in the middle of writing it?',
    'Storage.open cuts off a torn record at the end. Everything before it stays, and whatever is written later has to be readable, too.',
  ],
  chapter: 'fundamentals/03-queue-system.md#after-a-crash',
  services: ['broker'],
  settings: calm,
  // Starts without the large tasks of the previous check.
  fresh: true,
  async run(trial: Trial) {
    const queue = new Queue(trial, calm);
    // One at a time, so that the last complete record is for a task that got its 201.
    const before: string[] = [];
    for (let n = 0; n < 3; n++) {
      const id = trial.unique('whole');
      before.push((await queue.add({ id }, id)).id);
    }
    await trial.faults.kill('broker');
    const files = await trial.readData('broker');
    const torn = await tearTail(trial, files, before.at(-1)!);
    await trial.faults.restart('broker');
    await allThere(trial, queue, before, 'after the restart with a torn record');
    if (files.size === 0) {
      trial.inconclusive(
        "The broker kept its tasks, but DATA_DIR is empty, so there's no record to tear.",
        'Keep all of its files in DATA_DIR.',
      );
    }
    // The next start has to find what was written after the torn record.
    const after = await postAndKill(trial, queue);
    await trial.faults.restart('broker');
    await allThere(trial, queue, [...before, ...after], 'after the next restart');
    trial.fact(
      torn.length > 0
        ? `half a record at the end of ${torn.join(', ')} did no harm`
        : "there's no log to tear",
    );
  },
};

/** @returns the ids of the tasks that were accepted, oldest first */
async function postAndKill(trial: Trial, queue: Queue): Promise<string[]> {
  const load = startLoad(trial, queue.broker, CLIENTS, (id) => ({ id }));
  await load.more(ENOUGH);
  await trial.faults.kill('broker');
  await load.stop();
  return [...load.accepted.keys()];
}

async function allThere(trial: Trial, queue: Queue, ids: string[], when: string): Promise<void> {
  const tasks = await queue.expectKept(ids, when);
  for (const id of ids) trial.expectEqual(tasks.get(id)?.payload, { id }, `the payload of ${id} ${when}`);
}

/** Appends the first half of the newest record to each log, whatever its format. */
async function tearTail(trial: Trial, files: Map<string, Buffer>, id: string): Promise<string[]> {
  const torn: string[] = [];
  for (const [path, content] of files) {
    const at = content.lastIndexOf(id);
    // A file that's replaced as a whole is never half written.
    if (at < 0 || parseJson(content.toString('utf8')) !== undefined) continue;
    const line = content.lastIndexOf(NEWLINE, at);
    const start = line >= 0 ? line + 1 : Math.max(0, at - SOME_BYTES);
    const half = content.subarray(start, at + Math.floor(id.length / 2));
    await trial.writeData('broker', path, Buffer.concat([content, half]));
    torn.push(path);
  }
  return torn;
}
