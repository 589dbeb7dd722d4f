/**
 * Runs Pyright on every session's starter and solution, and on each project, in its default mode, as an editor would.
 * It uses the packages that a course folder's `.venv` has.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { deriveTree, projectTree } from '../src/course/derive/derive-tree.ts';
import { loadLessons } from '../src/course/lessons/sessions.ts';
import { createTemporaryFolder, removeFolder, writeTree } from '../src/machine/files/files.ts';
import { pythonEnvironment } from '../src/machine/python.ts';

const folder = createTemporaryFolder('pyright');
const executionEnvironments: { root: string }[] = [];
/** The first place of each version of a file. Checking all copies would take much longer. */
const versions = new Map<string, string>();
const trees = new Map<string, ReadonlyMap<string, string>>();
for (const { number: session, system, project } of await loadLessons()) {
  for (const kind of ['starter', 'snapshot'] as const) {
    trees.set(`session-${session}-${kind}`, await deriveTree('python', { session, kind }));
  }
  if (project) trees.set(`project-${system}`, await projectTree('python', project));
}
for (const [root, tree] of trees) {
  executionEnvironments.push({ root });
  await writeTree(join(folder, root), tree);
  for (const [path, text] of tree) {
    // In a project, the same plumbing calls other code.
    const version = root.startsWith('project-') ? root + path : path + text;
    if (path.endsWith('.py') && !versions.has(version)) versions.set(version, `${root}/${path}`);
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
