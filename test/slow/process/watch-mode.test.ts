import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const WAITS = 'q quit';

/** Saves a file the way some editors do: writes a new one and renames it. */
async function save(file: string, change: (text: string) => string): Promise<void> {
  await writeFile(`${file}.new`, change(await readFile(file, 'utf8')));
  await rename(`${file}.new`, file);
}

test('verify --watch checks after every save; in between, keys work, nodes run, and other commands can stop them', async () => {
  const workspace = join(await temporaryFolder(), 'course');
  await dsc(['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace], '/tmp');
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const file = join(workspace, 'typescript', 'messaging', 'retry.ts');
  const { type, shown, ended } = dscInTerminal(['verify', '--watch'], workspace);
  await shown(WAITS);

  await save(file, (text) => text.replace('not implemented: send', 'first mistake'));
  await shown('retry.ts changed');
  await shown('Session 1');
  // Saving a file during the checks stops them, and the next run starts immediately.
  await save(file, (text) => text.replace('first mistake', 'second mistake'));
  await shown('retry.ts changed');
  expect(await shown(WAITS)).toMatch(/Error:\s+second/);

  type('h');
  await shown('Where to look');
  await shown(WAITS);
  const { nodes } = json(await dsc(['status', '--json'], workspace));
  expect(nodes.map((node: any) => node.state.status)).toEqual(['running', 'running', 'running']);
  expect((await dsc(['stop'], workspace)).stdout).toContain('Stopped');
  type('q');
  expect((await ended).exitCode).toBe(1);
});
