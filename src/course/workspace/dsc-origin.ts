import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, relative, resolve, sep } from 'node:path';
import * as v from 'valibot';
import { readCache } from '../../machine/files/json-file.ts';
import { git } from '../../machine/git.ts';
import { isClone } from '../../machine/installation.ts';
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
  const origin = isClone(root)
    ? cloneOrigin(root, workspace)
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

function cloneOrigin(root: string, workspace: string): Origin {
  const origin = { from: 'clone', folder: relative(workspace, root).replaceAll(sep, '/') } as const;
  // Sources from a ZIP file can be inside some other repository.
  if (!existsSync(join(root, '.git'))) return origin;
  // Git can be missing, and a clone needn't have a remote.
  const remote = git(root, 'remote', 'get-url', 'origin');
  const hash = git(root, 'rev-parse', 'HEAD');
  return hash ? { ...origin, source: withoutLogin(remote ?? root), hash } : origin;
}

/** npm keeps a list of what it put into a node_modules folder, except for the global one. */
async function packageOrigin(root: string, nameAndVersion: string): Promise<Origin> {
  const project = root.slice(0, root.lastIndexOf(`${sep}node_modules${sep}`) + 1);
  const list = await readCache(join(project, 'node_modules', '.package-lock.json'), InstalledSchema);
  const { resolved, integrity: hash } = list?.packages[root.slice(project.length).replaceAll(sep, '/')] ?? {};
  if (resolved?.startsWith('git')) return gitOrigin(resolved);
  if (!hash) return { from: 'unknown' };
  if (resolved?.startsWith('file:')) {
    return { from: 'tarball', source: resolve(project, resolved.slice('file:'.length)), hash };
  }
  const isRegistry = !resolved || /\/-\/[^/]+\.tgz$/.test(resolved);
  if (isRegistry) return { from: 'registry', source: nameAndVersion, hash };
  return { from: 'tarball', source: withoutLogin(resolved), hash };
}

/**
 * Another machine clones the repository, which works whatever its npm allows.
 * @param resolved as npm writes it: `git+ssh://git@host/path.git#<commit>`
 */
function gitOrigin(resolved: string): Origin {
  const [, url, hash] = /^(?:git\+)?([^?#]+).*#([\da-f]{40,})/.exec(resolved) ?? [];
  if (!url || !hash) return { from: 'unknown' };
  const source = withoutLogin(url)
    // For these forges, npm names SSH even if it used HTTPS, and a learner needn't have a key.
    .replace(/^ssh:\/\/git@(github\.com|gitlab\.com|bitbucket\.org)[:/]/, 'https://$1/')
    // Git reads `host:path` only without a scheme.
    .replace(/^ssh:\/\/(?=[^/[]+:(?!\d+\/))/, '');
  return { from: 'clone', source, hash };
}

/**
 * Learners publish `dsc.json` with their code. SSH needs the user's name, but elsewhere, even that can be a token, and
 * so can a query.
 */
function withoutLogin(address: string): string {
  return address
    .replace(/^(ssh:\/\/[^/:@]*):[^/]*@/, '$1@')
    .replace(/^(?!ssh:)(\w+:\/\/)[^/]*@/, '$1')
    .replace(/^(https?:[^?]*)\?.*/, '$1');
}
