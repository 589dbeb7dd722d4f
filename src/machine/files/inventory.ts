/** Finds out in a few ms whether an installation is still as it was installed. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as v from 'valibot';
import { withSlashes } from '../system.ts';
import { atomicWrite } from './atomic-write.ts';

const INVENTORY = 'inventory.json';

/** Each file's path in the folder, and its size in bytes. */
const InventorySchema = v.array(v.tuple([v.string(), v.number()]));

/**
 * Lists a folder's files in a file of its own. Python's bytecode is left out, because it comes and goes.
 * @param paths relative to the folder; by default, all of its files
 */
export async function writeInventory(
  folder: string,
  paths = filesIn(folder).map((file) => relative(folder, file)),
): Promise<void> {
  const lasting = paths.filter((path) => !path.endsWith('.pyc'));
  const inventory = lasting.map((path) => [withSlashes(path), statSync(join(folder, path)).size]);
  await atomicWrite(join(folder, INVENTORY), JSON.stringify(inventory));
}

/** The absolute paths of all files below a folder. Unlike Node's own `recursive`, this follows no links. */
export function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return filesIn(path);
    return entry.isFile() ? [path] : [];
  });
}

/** Whether the folder has an inventory, and each file in it still has its size. New files don't matter. */
export function matchesInventory(folder: string): boolean {
  try {
    const inventory = v.parse(InventorySchema, JSON.parse(readFileSync(join(folder, INVENTORY), 'utf8')));
    return inventory.every(([path, size]) => statSync(join(folder, path)).size === size);
  } catch {
    // The inventory is damaged, or a file is gone, or can't be reached.
    return false;
  }
}
