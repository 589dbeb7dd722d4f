import { mkdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { atomicWrite, removeLeftovers } from '../../machine/atomic-write.ts';
import { packagePath } from '../../machine/package-root.ts';
import { shellWord } from '../../machine/shell-word.ts';

/**
 * Puts a `dsc` command into the workspace's node_modules, so that `npx dsc` runs this installation of dsc,
 * even offline. The command still finds dsc after the workspace or dsc itself has been moved or renamed.
 * @param dsc dsc's root folder
 * @param node the path of the Node executable that runs it
 */
export async function writeDscCommand(
  workspace: string,
  dsc = packagePath(),
  node = process.execPath,
): Promise<void> {
  const folder = join(workspace, 'node_modules', '.bin');
  await mkdir(folder, { recursive: true });
  await removeLeftovers(join(folder, 'dsc'));
  await writeIfChanged(join(folder, 'dsc'), shellScript(folder, dsc, node));
  await writeIfChanged(join(folder, 'dsc.cmd'), batchFile(folder, dsc, node));
}

/**
 * The workspace is often inside dsc's clone, so this looks for dsc relative to the workspace first. Then it
 * tries dsc's old path and the folders next to it, in case the clone was renamed.
 */
function shellScript(folder: string, dsc: string, node: string): string {
  return `#!/bin/sh
# Runs the dsc that made this course folder, even if either one has been moved since.
unset CDPATH
here=$(cd -- "$(dirname -- "$0")" && pwd)
was=${shellWord(dsc)}
for place in "$here"/${shellWord(relative(folder, dsc))} "$was" "$(dirname -- "$was")"/*; do
  [ -f "$place/bin/dsc.js" ] && grep -q '"name": "dsc"' "$place/package.json" || continue
  root=$(cd -- "$place" && pwd)
  for node in ${shellWord(node)} "$root/node_modules/.bin/node"; do
    [ -x "$node" ] && exec "$node" "$root/bin/dsc.js" "$@"
  done
  exec node "$root/bin/dsc.js" "$@"
done
echo "✖ dsc isn't in $was anymore.
  Why: It has been moved or deleted since it made this course folder.
  Fix: node <where dsc is now>/bin/dsc.js verify   (After that, npx dsc works here again.)" >&2
exit 3
`;
}

function batchFile(folder: string, dsc: string, node: string): string {
  const script = join(dsc, 'bin', 'dsc.js');
  return [
    '@echo off',
    'setlocal',
    `set "dsc=%~dp0${relative(folder, script)}"`,
    `if not exist "%dsc%" set "dsc=${script}"`,
    `set "node=${node}"`,
    'if not exist "%node%" set "node=node"',
    '"%node%" "%dsc%" %*',
    '',
  ].join('\r\n');
}

async function writeIfChanged(file: string, text: string): Promise<void> {
  const present = await readFile(file, 'utf8').catch(() => undefined);
  if (present !== text) await atomicWrite(file, text, 0o755);
}
