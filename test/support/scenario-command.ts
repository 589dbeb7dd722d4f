import { writeSolution } from '../../src/course/derive/write-solution.ts';
import { writeTree } from './course-fixture.ts';
import { courseIn } from './course-folder.ts';
import { dsc } from './dsc.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const SEND = 'call node1 POST /send to=node2 type=echo data=hi';

/** @returns a function that plays these steps on a correct session 1, from the subfolder that has their file */
export async function scenarioOf(...steps: string[]) {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeSolution(course, 1);
  await writeTree(course, { 'mine/steps.txt': steps.join('\n') });
  return (...options: string[]) => dsc(['scenario', 'steps.txt', ...options], `${course}/mine`);
}
