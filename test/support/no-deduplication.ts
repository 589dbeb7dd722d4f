import { join } from 'node:path';
import { writeSolution } from '../../src/course/derive/write-solution.ts';
import { replaceIn } from './checkout.ts';
import { courseIn } from './course-folder.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** A course folder where session 1 is solved, except that in TypeScript, `receive` handles every copy of a message. */
export async function courseWithoutDeduplication(): Promise<string> {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeSolution(course, 1);
  await replaceIn(
    join(course, 'typescript/messaging/inbox.ts'),
    'if (known !== undefined) return known;',
    '',
  );
  return course;
}
