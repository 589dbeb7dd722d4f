import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, relative, resolve, sep } from 'node:path';
import { promisify } from 'node:util';
import * as v from 'valibot';
import { readCache } from '../../machine/files/json-file.ts';
import { packagePath } from '../../machine/package-root.ts';
import { compareWithOurs } from '../../machine/version.ts';
import { type DscOrigin, MANIFEST_FILE, ManifestSchema, updateProgress } from './progress.ts';

/** @returns the version of dsc that set up the workspace, if that's an earlier release than this one */
export async function olderVersion(workspace: string): Promise<string | undefined> {
  // Unlike readProgress, this doesn't fail on a damaged file.
  const manifest = await readCache(join(workspace, MANIFEST_FILE), v.pick(ManifestSchema, ['dsc']));
  const version = manifest?.dsc?.version;
  return version !== undefined && compareWithOurs(version) < 0 ? version : undefined;
}

/**
 * Writes into `dsc.json` which dsc this is, and how to get it again. Another copy of the same version changes
 * nothing, or two machines would keep overwriting each other's entry.
 * @param root dsc's root folder
 */
export async function recordOrigin(workspace: string, root = packagePath()): Promise<void> {
  const { name, version } = await manifestOf(root);
  const isClone = existsSync(join(root, 'src', 'cli'));
  const origin = isClone
    ? await cloneOrigin(root, workspace)
    : await packageOrigin(root, `${name}@${version}`);
  await updateProgress(workspace, (progress) => {
    const { dsc } = progress;
    const canBeFetched = dsc?.hash !== undefined;
    if (dsc?.version !== version || (origin.hash && !canBeFetched)) progress.dsc = { version, ...origin };
  });
}

type Origin = Omit<DscOrigin, 'version'>;

const InstalledSchema = v.object({
  packages: v.record(v.string(), v.partial(v.object({ resolved: v.string(), integrity: v.string() }))),
});

async function manifestOf(root: string): Promise<{ name: string; version: string }> {
  return JSON.parse(await readFile(join(root, 'package.json'), 'utf8'));
}

async function cloneOrigin(root: string, workspace: string): Promise<Origin> {
  const origin = { from: 'clone', folder: relative(workspace, root).replaceAll(sep, '/') } as const;
  // Sources from a ZIP file can be inside some other repository.
  if (!existsSync(join(root, '.git'))) return origin;
  // Git can be missing, and a clone needn't have a remote.
  const git = (...words: string[]) =>
    promisify(execFile)('git', words, { cwd: root }).then(
      ({ stdout }) => stdout.trim(),
      () => undefined,
    );
  const [remote, hash] = await Promise.all([git('remote', 'get-url', 'origin'), git('rev-parse', 'HEAD')]);
  return hash ? { ...origin, source: withoutLogin(remote ?? root), hash } : origin;
}

/** npm keeps a list of what it put into a node_modules folder, except for the global one. */
async function packageOrigin(root: string, nameAndVersion: string): Promise<Origin> {
  const project = root.slice(0, root.lastIndexOf(`${sep}node_modules${sep}`) + 1);
  const list = await readCache(join(project, 'node_modules', '.package-lock.json'), InstalledSchema);
  const { resolved, integrity: hash } = list?.packages[root.slice(project.length).replaceAll(sep, '/')] ?? {};
  if (!hash || resolved?.startsWith('git')) return { from: 'unknown' };
  if (resolved?.startsWith('file:')) {
    return { from: 'tarball', source: resolve(project, resolved.slice('file:'.length)), hash };
  }
  const isRegistry = !resolved || /\/-\/[^/]+\.tgz$/.test(resolved);
  if (isRegistry) return { from: 'registry', source: nameAndVersion, hash };
  return { from: 'tarball', source: withoutLogin(resolved), hash };
}

/** Learners publish `dsc.json` with their code. */
function withoutLogin(address: string): string {
  return address.replace(/^(https?:\/\/)[^/]*@/, '$1');
}
