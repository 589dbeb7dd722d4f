import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { nameFile } from './atomic-write.ts';

/** Writes files into a folder that nothing else uses. @param tree content by path */
export async function writeTree(folder: string, tree: ReadonlyMap<string, string | Buffer>): Promise<void> {
  for (const [path, content] of tree) {
    const file = join(folder, path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, content).catch((error: unknown) => {
      throw nameFile(error, file);
    });
  }
}
