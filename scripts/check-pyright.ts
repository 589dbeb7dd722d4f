/**
 * Runs Pyright on every session's starter and solution, in its default mode, as an editor would. It uses
 * the packages that a course folder's `.venv` has.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { deriveTree } from '../src/course/derive/derive-tree.ts';
import { availableSessions } from '../src/course/lessons/sessions.ts';
import { createTemporaryFolder, removeFolder, writeTree } from '../src/machine/files/files.ts';
import { pythonEnvironment } from '../src/machine/python.ts';

const folder = createTemporaryFolder('pyright');
const executionEnvironments: { root: string }[] = [];
/** The first place of each version of a file. Checking all copies would take much longer. */
const versions = new Map<string, string>();
for (const session of await availableSessions()) {
  for (const kind of ['starter', 'snapshot'] as const) {
    const root = `session-${session}-${kind}`;
    executionEnvironments.push({ root });
    const tree = await deriveTree('python', { session, kind });
    await writeTree(join(folder, root), tree);
    for (const [path, text] of tree) {
      if (path.endsWith('.py') && !versions.has(path + text)) versions.set(path + text, `${root}/${path}`);
    }
  }
}
const settings = { include: [...versions.values()], executionEnvironments };
await writeFile(join(folder, 'pyrightconfig.json'), JSON.stringify(settings));
const python = await pythonEnvironment(console.log);
const { failed } = await execa('pyright', ['--warnings', '--project', folder, '--pythonpath', python], {
  stdio: 'inherit',
  reject: false,
});
await removeFolder(folder);
process.exitCode = failed ? 1 : 0;
