/**
 * A course folder's `.venv`, where editors and debuggers find the course's packages. It's a virtual environment of its
 * own that only reads from the one in dsc's cache, so pip and uv can do what they like with it. Nodes never use it.
 */

import { existsSync } from 'node:fs';
import { lstat, mkdir, readdir, unlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import { ifMissing } from './files/if-missing.ts';
import { readCache } from './files/json-file.ts';
import { interpreter, runPython } from './python.ts';
import { isWindows } from './system.ts';

/** Only a `.venv` that dsc has created has this file. */
const RECEIPT = 'dsc-receipt.json';

type Receipt = v.InferOutput<typeof ReceiptSchema>;

const ReceiptSchema = v.object({
  /** Where the `.venv` was created. Its `activate` scripts contain that path. */
  folder: v.string(),
  /** The interpreter whose packages it reads. */
  python: v.string(),
  /** The `.pth` file that leads to those packages. */
  pathFile: v.string(),
});

/** Creates an environment that sees this Python's packages, and prints its `.pth` file. Installed packages stay. */
const CREATE = `
import os, sys, sysconfig, venv
folder = sys.argv[1]
venv.create(folder, symlinks=os.name != "nt")
path = os.path.join(sysconfig.get_path("purelib", "venv", {"base": folder}), "dsc.pth")
with open(path, "w", encoding="locale") as file:
    print(sysconfig.get_path("purelib"), file=file)
print(path)`;

/**
 * Creates or repairs the workspace's `.venv`, unless the learner or uv has put another one there. If Python can't
 * create it, as on a disk without links, dsc works without it.
 * @param python the interpreter of an environment in dsc's cache
 */
export async function provideEditorVenv(workspace: string, python: string): Promise<void> {
  const folder = join(workspace, '.venv');
  const receipt = join(folder, RECEIPT);
  const present = await lstat(folder).catch(ifMissing(undefined));
  if (present && !existsSync(receipt)) return;
  const found = await readCache(receipt, ReceiptSchema);
  const isCurrent =
    found?.folder === folder &&
    found.python === python &&
    [found.pathFile, interpreter(folder), join(folder, 'pyvenv.cfg')].every(existsSync);
  if (isCurrent) return;

  const programs = dirname(interpreter(folder));
  await mkdir(programs, { recursive: true });
  await writeFile(receipt, '');
  await removeInterpreterLinks(programs);
  const { failed, stdout: pathFile } = await runPython(python, ['-c', CREATE, folder]);
  if (failed) return;
  await writePipCommands(programs);
  await writeFile(receipt, JSON.stringify({ folder, python, pathFile } satisfies Receipt));
}

/** Python's `venv` would keep them, even if they lead to another Python. */
async function removeInterpreterLinks(programs: string): Promise<void> {
  for (const entry of await readdir(programs, { withFileTypes: true })) {
    if (entry.isSymbolicLink() && entry.name.startsWith('python')) await unlink(join(programs, entry.name));
  }
}

/** Without these, `pip` would be the machine's, even after `activate`. Installing a copy of pip would take seconds. */
async function writePipCommands(programs: string): Promise<void> {
  for (const name of ['pip', 'pip3']) {
    if (isWindows) {
      await writeFile(join(programs, `${name}.cmd`), '@"%~dp0python.exe" -m pip %*\r\n');
    } else {
      const script = '#!/bin/sh\nexec "$(dirname "$0")/python3" -m pip "$@"\n';
      await writeFile(join(programs, name), script, { mode: 0o755 });
    }
  }
}
