/** Finds out in a few ms whether an installation is still as it was installed. */
import { readdirSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { atomicWrite } from './atomic-write.ts';
import { readJson } from './files.ts';

const INVENTORY = 'inventory.json';

/** Each file's path in the folder, and its size in bytes. */
type Inventory = [path: string, size: number][];

/** Lists a folder's files in a file of its own. Python's bytecode is left out, because it comes and goes. */
export async function writeInventory(folder: string): Promise<void> {
  const files = filesIn(folder).filter((file) => !file.endsWith('.pyc'));
  const inventory: Inventory = files.map((file) => [relative(folder, file), statSync(file).size]);
  await atomicWrite(join(folder, INVENTORY), JSON.stringify(inventory));
}

/** Node's own `recursive` would follow links, and list everything in `lib` again under `lib64`. */
function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return filesIn(path);
    return entry.isFile() ? [path] : [];
  });
}

/** Whether the folder has an inventory, and each file in it still has its size. New files don't matter. */
export async function matchesInventory(folder: string): Promise<boolean> {
  const matches = (inventory: Inventory) =>
    inventory.every(([path, size]) => statSync(join(folder, path), { throwIfNoEntry: false })?.size === size);
  return (await readJson(join(folder, INVENTORY), matches)) !== undefined;
}
