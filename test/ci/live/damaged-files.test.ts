import { readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dsc } from '../../support/dsc.ts';
import { filesBelow } from '../../support/files-below.ts';
import { processesBelow } from '../../support/processes-below.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** What files can contain after a crash, a full disk, or a merge. */
const DAMAGES: Record<string, (text: string) => string> = {
  empty: () => '',
  truncated: (text) => text.slice(0, text.length / 2),
  foreign: () => '[{"format":2,"url":7}]',
};

test.each(Object.entries(DAMAGES))(
  "commands work if any of dsc's files is %s, and dsc stop stops everything",
  async (_, damage) => {
    const folder = await temporaryFolder();
    const workspace = join(folder, 'course');
    const env = { XDG_CACHE_HOME: join(folder, 'cache'), DOCKER_HOST: 'unix:///nonexistent' };
    const run = (...words: string[]) => dsc(words, workspace, env);
    const prepare = async () => {
      const start = ['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace];
      expect((await dsc(start, folder, env)).exitCode).toBe(0);
      await run('chaos', 'pause', 'node2');
    };
    onTestFinished(async () => void (await run('stop')));
    await prepare();
    await run('verify', '--only', 'says-it-is-there');
    await run('chaos', 'pause', 'node2');
    const state = await filesBelow(join(workspace, '.dsc'));
    const registry = await filesBelow(join(env.XDG_CACHE_HOME, 'dsc', 'stacks'));
    const names = [...state, ...registry].filter((file) => !file.includes('/compiled/'));
    expect(names.length).toBeGreaterThan(10);
    for (const [index, file] of names.entries()) {
      // The names of process records change with each start.
      const recorded = /\/run\/.*\/([^/@]+@)/.exec(file)?.[1];
      const present = recorded
        ? (await filesBelow(join(workspace, '.dsc', 'run'))).find((each) => each.includes(`/${recorded}`))!
        : file;
      await writeFile(present, damage(await readFile(present, 'utf8')));
      const codes: Record<string, unknown> = {};
      for (const command of ['status', index % 2 === 0 ? 'replay' : 'doctor', 'stop']) {
        codes[command] = (await run(command)).exitCode;
      }
      const about = relative(folder, file);
      expect(Object.values(codes), `${about}: ${JSON.stringify(codes)}`).not.toContain(4);
      expect(codes.stop, about).toBe(0);
      expect(processesBelow(workspace), about).toEqual([]);
      await prepare();
    }
  },
  600_000,
);
