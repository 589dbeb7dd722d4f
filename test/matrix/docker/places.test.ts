import { cp, open, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { DockerRuntime } from '../../../src/stack/docker/runtime.ts';
import { removeData, requireEngine } from '../../support/docker-stack.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StartOutput, StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("containers stay with a renamed course folder, and are found after it's deleted", async () => {
  const folder = await temporaryFolder();
  const env = { XDG_CACHE_HOME: join(folder, 'cache') };
  const run = (words: readonly string[], cwd: string) => dsc(words, cwd, env);
  const [course, moved, copy] = ['course', 'moved', 'copy'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
  ];
  const start = ['start', 'session-1', '--runtime', 'docker', '--yes', '--json', '--dir', course];
  const { project } = json<StartOutput>(await run(start, folder));
  // dsc knows a folder by its inode number. If a new folder got the number of a deleted one, it would take over
  // these containers and remove them. The number of an open folder is never reused.
  for (const path of [course, join(course, '.dsc')]) {
    const held = await open(path);
    onTestFinished(() => held.close());
  }
  const engine = await requireEngine();
  onTestFinished(async () => {
    await new DockerRuntime(engine, project, folder).remove();
    await removeData(engine, project);
  });
  const states = async () => {
    const { nodes } = json<StatusOutput>(await run(['status', '--json'], moved));
    return nodes.map((node) => node.state.status);
  };

  await rename(course, moved);
  expect((await run(['chaos', 'kill', 'node1'], moved)).exitCode).toBe(0);
  expect(await states()).toEqual(['exited', 'running', 'running']);
  expect((await run(['chaos', 'restart', 'node1'], moved)).exitCode).toBe(0);

  await cp(moved, copy, { recursive: true });
  expect((await run(['stop'], copy)).stdout).toBe('Nothing was running here.');
  expect(await states()).toEqual(['running', 'running', 'running']);

  await rm(moved, { recursive: true });
  expect((await run(['doctor'], folder)).stdout).toMatch(new RegExp(`deleted or moved: .*${project}`));
});
