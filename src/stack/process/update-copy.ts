import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, extname, join } from 'node:path';
import { readJson, removeFolder } from '../../machine/files/files.ts';
import { readSourceFiles } from '../code-version.ts';

/** What a copy was last made from. */
interface Receipt {
  recipe: string;
  paths: string[];
}

const RECEIPT = '.dsc-sources.json';

/** Cargo, Maven, and npm know when these are stale. With other output, such as a Makefile's, old code might be judged. */
const KEPT = ['target', 'Cargo.lock', 'node_modules'];

/** How a compiled program begins on Linux (ELF) and macOS (Mach-O). Its name doesn't show what it is. */
const PROGRAM_HEADERS = ['\x7fELF', '\xcf\xfa\xed\xfe'];

/**
 * Brings a copy of the code up to date for the next build. Only changed files are written, so their times tell a
 * compiler what to do, even after an undo. Of earlier builds' output, only `KEPT` stays.
 * @param recipe describes the build. If it has changed, or a file is gone, nothing stays, because it could be stale.
 */
export async function updateCopy(source: string, copy: string, recipe: string): Promise<void> {
  const files = new Map(
    (await readSourceFiles(source, 'latin1')).filter((file) => !isCompiledByHand(...file)),
  );
  const before = await readJson<Receipt>(join(copy, RECEIPT), ({ paths }) => Array.isArray(paths));
  const isReusable = before?.recipe === recipe && before.paths.every((path) => files.has(path));
  if (!isReusable) await removeFolder(copy);
  await mkdir(copy, { recursive: true });
  await removeOutput(copy, [...files.keys()]);
  for (const [path, content] of files) {
    const target = join(copy, path);
    const { mode } = await stat(join(source, path));
    const isSame =
      existsSync(target) &&
      (await readFile(target, 'latin1')) === content &&
      (await stat(target)).mode === mode;
    if (isSame) continue;
    await mkdir(dirname(target), { recursive: true });
    await rm(target, { force: true });
    await writeFile(target, content, { encoding: 'latin1', mode });
  }
  await writeFile(
    join(copy, RECEIPT),
    JSON.stringify({ recipe, paths: [...files.keys()] } satisfies Receipt),
  );
}

/** @param below a folder in the copy, with a slash at its end */
async function removeOutput(copy: string, sources: readonly string[], below = ''): Promise<void> {
  for (const name of await readdir(join(copy, below))) {
    const path = below + name;
    if (KEPT.includes(path) || sources.includes(path)) continue;
    if (sources.some((source) => source.startsWith(`${path}/`)))
      await removeOutput(copy, sources, `${path}/`);
    else await rm(join(copy, path), { recursive: true, force: true });
  }
}

function isCompiledByHand(path: string, content: string): boolean {
  return extname(path) === '' && PROGRAM_HEADERS.some((header) => content.startsWith(header));
}
