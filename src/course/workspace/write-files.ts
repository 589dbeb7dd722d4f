import { createHash } from 'node:crypto';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join, parse } from 'node:path';
import { atomicWrite, removeLeftovers } from '../../machine/files/atomic-write.ts';

/** A file that dsc puts into a workspace. */
export interface GivenFile {
  /** Path in the workspace, with `/`. */
  path: string;
  content: Buffer;
  /** Whether the learner writes code in it. If so, dsc never puts a newer version next to theirs. */
  exercise?: boolean;
  /** Permissions, if it's a program. */
  mode?: number;
}

/** Paths in the workspace. */
export interface WrittenFiles {
  created: string[];
  /** Replaced by a newer version, because the learner hadn't changed them. */
  updated: string[];
  /** Left as they were. */
  kept: string[];
  /** Changed by both the learner and the course. The course's version is next to it, as `newFile`. */
  beside: { file: string; newFile: string }[];
}

/**
 * Writes files without ever overwriting a learner's work. Each file is written atomically, and after a crash, a second
 * call writes the rest.
 * @param shipped SHA-256 of each file as dsc last wrote it, by path; this function updates it
 */
export async function writeFiles(
  workspace: string,
  files: readonly GivenFile[],
  shipped: Record<string, string>,
): Promise<WrittenFiles> {
  const written: WrittenFiles = { created: [], updated: [], kept: [], beside: [] };
  for (const file of files) {
    const target = join(workspace, file.path);
    await mkdir(dirname(target), { recursive: true });
    await removeLeftovers(target);
    const present = await readIfThere(target);
    const given = sha256(file.content);
    const before = shipped[file.path];
    if (present === undefined) {
      await atomicWrite(target, file.content, file.mode);
      written.created.push(file.path);
    } else if (sha256(present) === given) {
      written.kept.push(file.path);
    } else if (sha256(present) === before) {
      await atomicWrite(target, file.content, file.mode);
      written.updated.push(file.path);
    } else if (given === before || file.exercise) {
      written.kept.push(file.path);
      continue;
    } else {
      written.beside.push({ file: file.path, newFile: await writeBeside(workspace, file) });
    }
    shipped[file.path] = given;
  }
  return written;
}

export function sha256(content: Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}

/** `node.ts` -> `node.new.ts`, or `node.new-2.ts` if that exists and differs. */
async function writeBeside(workspace: string, file: GivenFile): Promise<string> {
  const { dir, name, ext } = parse(file.path);
  for (let number = 1; ; number++) {
    const suffix = number === 1 ? 'new' : `new-${number}`;
    const path = `${dir ? `${dir}/` : ''}${name}.${suffix}${ext}`;
    const present = await readIfThere(join(workspace, path));
    if (present?.equals(file.content)) return path;
    if (present) continue;
    await atomicWrite(join(workspace, path), file.content);
    return path;
  }
}

async function readIfThere(file: string): Promise<Buffer | undefined> {
  try {
    return await readFile(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
