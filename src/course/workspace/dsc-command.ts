import { existsSync } from 'node:fs';
import { mkdir, readFile, stat } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { atomicWrite, removeLeftovers } from '../../machine/files/atomic-write.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { packagePath } from '../../machine/package-root.ts';
import { stateFolder } from './workspace.ts';
import type { GivenFile } from './write-files.ts';

/** Not `dsc.js`: in its folder, cmd would take that file for the command, and open it with Windows Script Host. */
export const LAUNCHER = 'run-dsc.js';

const NPMRC = '# Otherwise, npm prints its own notices before every `npx dsc`.\nloglevel=error\n';

/** Scripts rather than links, which Windows and some file systems don't allow. */
const SHIMS = [
  { name: 'dsc.cmd', text: `@node "%~dp0..\\..\\${LAUNCHER}" %*\r\n` },
  { name: 'dsc', text: `#!/bin/sh\nexec node "\${0%/*}/../../${LAUNCHER}" "$@"\n` },
];

/**
 * Makes `npx dsc` work in a workspace. npx looks at the commands in the nearest package.json before anything
 * else, so it never asks a registry for "dsc", even if node_modules is missing.
 * @param files what dsc is about to write into the workspace
 * @returns those files with a `dsc` command in each package.json, and the files that these commands run
 */
export async function withDscCommand(files: readonly GivenFile[]): Promise<GivenFile[]> {
  const launcher = await readFile(packagePath('bin', LAUNCHER), 'utf8');
  return files.flatMap((file): GivenFile | GivenFile[] => {
    const folder = /^(.*\/|)package\.json$/.exec(file.path)?.[1];
    if (folder === undefined) return file;
    // npx fails on a package without a name.
    const manifest = { name: 'my-nodes', ...JSON.parse(file.content), bin: { dsc: LAUNCHER } };
    const up = folder.replace(/[^/]+/g, '..');
    const script = up
      ? `#!/usr/bin/env node\n// Makes \`npx dsc\` work in this folder, too. Your nodes don't use it.\nimport '${up}${LAUNCHER}';\n`
      : launcher;
    return [
      { path: file.path, role: file.role, content: `${JSON.stringify(manifest, null, 2)}\n` },
      { path: folder + LAUNCHER, content: script, role: file.role, mode: 0o755 },
      { path: `${folder}.npmrc`, content: NPMRC, role: { kind: 'optional' } },
    ];
  });
}

/** Puts `dsc` in node_modules/.bin, where pnpm, Yarn, and bunx look. Otherwise, bunx would ask a registry for it. */
export async function writeShims(workspace: string): Promise<void> {
  const folder = join(workspace, 'node_modules', '.bin');
  await mkdir(folder, { recursive: true });
  for (const { name, text } of SHIMS) {
    const file = join(folder, name);
    if (existsSync(file)) continue;
    await removeLeftovers(file);
    await atomicWrite(file, text, 0o755);
  }
}

/**
 * Notes where dsc is on this machine, for `bin/run-dsc.js`. The state folder must exist, and the caller holds
 * the workspace's lock.
 * @param folder dsc's root folder
 */
export async function rememberInstallation(workspace: string, folder = packagePath()): Promise<void> {
  const file = stateFolder(workspace, 'installation.json');
  const { uid: owner, ino: inode } = await stat(folder);
  const text = JSON.stringify({ folder, fromCourse: relative(workspace, folder), owner, inode });
  await removeLeftovers(file);
  if (text !== (await readFile(file, 'utf8').catch(ifMissing(undefined)))) await atomicWrite(file, text);
}
