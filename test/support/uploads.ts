import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../src/course/workspace/track.ts';
import { loadAssignment } from '../../src/grade/assignment.ts';
import { listOnDisk } from '../../src/grade/uploads/entries.ts';
import { readSubmission } from '../../src/grade/uploads/submission.ts';
import { writeTree } from '../../src/machine/files/files.ts';
import { temporaryFolder } from './temporary-folder.ts';

export type Tree = Record<string, Buffer | string>;

export async function folderWith(tree: Tree): Promise<string> {
  const folder = await temporaryFolder();
  await writeTree(folder, new Map(Object.entries(tree)));
  return folder;
}

export async function read(folder: string, session = 1) {
  return readSubmission(
    { list: () => listOnDisk(folder) },
    await loadAssignment(await loadLesson(session), GUIDED),
  );
}
