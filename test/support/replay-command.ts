import { writeSolution } from '../../src/course/derive/write-solution.ts';
import { courseIn } from './course-folder.ts';
import { dsc, json } from './dsc.ts';
import { madeOnce } from './made-once.ts';
import { sendWithNewIds } from './new-ids.ts';
import type { RunsOutput } from './outputs.ts';

/** Has two runs. In the first, two checks failed, and the second passed. */
export const course = await madeOnce('runs to replay', async (folder) => {
  await courseIn(folder, '1');
  await writeSolution(folder, 1);
  await sendWithNewIds(folder);
  await dsc(['verify', '--simulated', '--all', '--only', 'one-id,lost-response'], folder);
  await dsc(['verify', '--simulated', '--only', 'says-it-is-there'], folder);
});

export const replay = (...words: string[]) => dsc(['replay', ...words], course);

export async function runIds() {
  const [passed, failed] = json<RunsOutput>(await replay('--list', '--json')).runs;
  return { passed: passed!.id, failed: failed!.id };
}
