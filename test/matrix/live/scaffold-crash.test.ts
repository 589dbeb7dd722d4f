import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { readTree, SOURCE, writeTree } from '../../support/course-fixture.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Sets up session 1 in a process that kills itself right before or after its nth rename. */
function crashAt(rename: number, when: 'before' | 'after', workspace: string, source: string) {
  const program = `
    import fs from 'node:fs/promises';
    import { syncBuiltinESMExports } from 'node:module';
    const rename = fs.rename;
    let count = 0;
    fs.rename = async (from, to) => {
      const last = ++count === ${rename};
      if (last && ${when === 'before'}) process.kill(process.pid, 'SIGKILL');
      await rename(from, to);
      if (last) process.kill(process.pid, 'SIGKILL');
    };
    syncBuiltinESMExports();
    const { createWorkspace } = await import(${JSON.stringify(packagePath('src/course/workspace/workspace.ts'))});
    const { scaffold } = await import(${JSON.stringify(packagePath('src/course/workspace/scaffold.ts'))});
    const { lesson } = await import(${JSON.stringify(packagePath('lessons/session-01/lesson.ts'))});
    const workspace = await createWorkspace(${JSON.stringify(workspace)}, ['typescript']);
    await scaffold(workspace, lesson, ['typescript'], { source: ${JSON.stringify(source)} });`;
  return execa(process.execPath, ['--input-type=module', '--eval', program], { reject: false });
}

/** Reads all files that must be the same after a crash, and leaves out times and paths. */
async function laidFiles(workspace: string): Promise<Record<string, string>> {
  const { 'dsc-progress.jsonl': _log, 'compose/00-messages/.env': _, ...files } = await readTree(workspace);
  return { ...files, shipped: JSON.stringify((await readProgress(workspace)).shipped) };
}

test('a start that was killed at any step is completed by the next one', async () => {
  const source = await temporaryFolder();
  await writeTree(source, SOURCE);
  const lesson = await loadLesson(1);
  const whole = await createWorkspace(join(await temporaryFolder(), 'whole'), ['typescript']);
  await scaffold(whole, lesson, ['typescript'], { source });
  const expected = await laidFiles(whole);
  const folder = await temporaryFolder();
  let renames = 0;
  for (let killed = true; killed; renames++) {
    for (const when of ['before', 'after'] as const) {
      const workspace = join(folder, `${renames + 1}-${when}`);
      const crashed = await crashAt(renames + 1, when, workspace, source);
      killed = crashed.signal === 'SIGKILL';
      expect(killed || crashed.exitCode === 0, crashed.stderr).toBe(true);
      await createWorkspace(workspace, ['typescript']);
      const written = await scaffold(workspace, lesson, ['typescript'], { source });
      expect(written.backup, workspace).toBeUndefined();
      expect(await laidFiles(workspace), workspace).toEqual(expected);
    }
  }
  expect(renames).toBeGreaterThan(15);
});
