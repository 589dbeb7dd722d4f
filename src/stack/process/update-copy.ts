import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { dirname, extname, join } from 'node:path';
import * as v from 'valibot';
import { removeFolder } from '../../machine/files/files.ts';
import { readCache } from '../../machine/files/json-file.ts';
import { withSlashes } from '../../machine/system.ts';
import { listSourceFiles } from '../code-version.ts';

/** What a copy was last made from. */
const ReceiptSchema = v.object({ command: v.string(), paths: v.array(v.string()) });

const RECEIPT = '.dsc-sources.json';

/** Cargo and Maven know when these are stale. With other output, such as a Makefile's, old code might be judged. */
const KEPT = ['target', 'Cargo.lock'];

/** How a compiled program begins on Linux (ELF) and macOS (Mach-O). Its name doesn't show what it is. */
const PROGRAM_HEADERS = ['\x7fELF', '\xcf\xfa\xed\xfe'];

/**
 * Brings a copy of the code up to date for the next build. Only changed files are written, so their times tell a
 * compiler what to do, even after an undo.
 * @param command the build's. If it has changed, or a file is gone, no earlier output stays, because it could be stale.
 */
export async function updateCopy(source: string, copy: string, command: string): Promise<void> {
  const files = new Map<string, { content: string; mode: number; mtime: Date }>();
  for (const path of await listSourceFiles(source)) {
    const content = await readFile(join(source, path), 'latin1');
    const { mode, mtime } = await stat(join(source, path));
    if (!isCompiledByHand(path, content)) files.set(withSlashes(path), { content, mode, mtime });
  }
  const before = await readCache(join(copy, RECEIPT), ReceiptSchema);
  const isReusable = before?.command === command && before.paths.every((path) => files.has(path));
  if (!isReusable) await removeFolder(copy);
  await mkdir(copy, { recursive: true });
  await removeOutput(copy, [...files.keys(), ...KEPT]);
  const hasKeptOutput = existsSync(join(copy, 'target'));
  for (const [path, { content, mode, mtime }] of files) {
    const target = join(copy, path);
    const isSame =
      existsSync(target) &&
      (await readFile(target, 'latin1')) === content &&
      (await stat(target)).mode === mode;
    if (isSame) continue;
    await mkdir(dirname(target), { recursive: true });
    await rm(target, { force: true });
    await writeFile(target, content, { encoding: 'latin1', mode });
    // To make, a new copy of what the learner has built by hand would look up to date.
    if (!hasKeptOutput) await utimes(target, mtime, mtime);
  }
  await writeFile(join(copy, RECEIPT), JSON.stringify({ command, paths: [...files.keys()] }));
}

/** @param below a folder in the copy, with a slash at its end */
async function removeOutput(copy: string, staying: readonly string[], below = ''): Promise<void> {
  for (const name of await readdir(join(copy, below))) {
    const path = below + name;
    if (staying.includes(path)) continue;
    if (staying.some((each) => each.startsWith(`${path}/`))) await removeOutput(copy, staying, `${path}/`);
    else await rm(join(copy, path), { recursive: true, force: true });
  }
}

function isCompiledByHand(path: string, content: string): boolean {
  return extname(path) === '' && PROGRAM_HEADERS.some((header) => content.startsWith(header));
}
