import { join } from 'node:path';
import { replaceIn } from './checkout.ts';
import { courseIn } from './course-folder.ts';
import { dsc, json } from './dsc.ts';
import type { ListOutput, VerifyOutput } from './outputs.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const RETRY = 'typescript/messaging/retry.ts';
export const STUB = "throw new Error('not implemented: backoff');";

export const verify = async (course: string, ...words: string[]) =>
  json<VerifyOutput>(await dsc(['verify', ...words, '--json'], course));

export const firstSession = async (course: string) =>
  json<ListOutput>(await dsc(['list', '--json'], course)).sessions[0]!;

/** A course folder in session 1, whose `backoffMs` is wrong. */
export async function courseWithBug(): Promise<string> {
  const course = await courseIn(await temporaryFolder(), '1');
  await replaceIn(join(course, RETRY), STUB, 'return -1;');
  return course;
}
