import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';
import { type Files, tornWrites } from '../torn-write.ts';

export const check: Check = {
  id: 'torn-record',
  property: 'If the power fails in the middle of writing a record, only that record is lost',
  hints: [
    'What does the end of the log look like if the machine stopped in the middle of writing to it?',
    'Storage.open cuts off a torn record at the end. Everything before it stays, and whatever is written later has to be readable, too.',
    'The plumbing cuts off a torn record, so the last change is missing from `records`. The others have to make sense without it.',
  ],
  chapter: 'fundamentals/03-queue-system.md#after-a-crash',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const ids: string[] = [];
    const torn = new Set<string>();
    for (const cut of ['middle', 'end'] as const) {
      await addAndRestart(context, queue, ids);
      const before = await killAndRead(context);
      await context.faults.restart('broker');
      // A lease changes an old task. With a new one, a snapshot of all tasks could look like a log that grows.
      // A new Queue, because the lease of the last round may never have happened.
      const { task } = await new Queue(context, longTimeouts).expectLease('w1', 'several are waiting');
      const writes = tornWrites(before, await killAndRead(context), task.id, cut);
      if (writes.length === 0) await context.faults.restart('broker');
      // Only one of these files was really written first, so a broker that survives any of them is right.
      for (const write of writes) {
        for (const [path, content] of before)
          await context.writeData('broker', path, path === write.path ? write.content : content);
        try {
          await restart(context, queue, ids, 'after the restart with a torn record');
          torn.add(write.path);
          break;
        } catch (error) {
          if (write === writes.at(-1)) throw error;
          await context.faults.kill('broker');
        }
      }
    }
    await addAndRestart(context, queue, ids);
    context.fact(
      torn.size > 0
        ? `half a record at the end of ${[...torn].join(', ')} did no harm`
        : "no record was torn, because the broker doesn't simply append to a file that it already has",
    );
  },
};

/** The next start has to find what's written after a torn record. It also gets any tidying up out of the way. */
async function addAndRestart(context: CheckContext, queue: Queue, ids: string[]): Promise<void> {
  for (const id of [context.unique('whole'), context.unique('whole')])
    ids.push((await queue.add({ id }, id)).id);
  await restart(context, queue, ids, 'after a restart');
}

async function restart(context: CheckContext, queue: Queue, ids: string[], when: string): Promise<void> {
  await context.faults.restart('broker');
  const tasks = await queue.expectKept(ids, when);
  for (const id of ids) context.expectEqual(tasks.get(id)?.payload, { id }, `the payload of ${id} ${when}`);
}

async function killAndRead(context: CheckContext): Promise<Files> {
  await context.faults.kill('broker');
  const files = await context.readData('broker');
  if (files.size > 0) return files;
  return context.inconclusive(
    "The broker kept its tasks, but DATA_DIR is empty, so there's no record to tear.",
    'Keep all of its files in DATA_DIR.',
  );
}
