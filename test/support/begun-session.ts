/** A course folder with unfinished work in session 8. */
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { courseIn } from './course-folder.ts';
import { dsc } from './dsc.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const ELECTION = 'typescript/consensus/election.ts';
export const MINE = 'export const mine = 1;\n';

export async function begunSession8() {
  const course = await courseIn(await temporaryFolder(), '8');
  onTestFinished(async () => void (await dsc(['stop'], course)));
  await appendFile(join(course, ELECTION), MINE);
  const usesMine = async () => (await readFile(join(course, ELECTION), 'utf8')).endsWith(MINE);
  return { course, usesMine };
}
