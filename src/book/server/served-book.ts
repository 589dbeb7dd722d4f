import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { stateFolder } from '../../course/workspace/workspace.ts';
import { atomicWrite, PRIVATE } from '../../machine/files/atomic-write.ts';
import { folderIdentity } from '../../machine/files/files.ts';
import { readCache } from '../../machine/files/json-file.ts';
import { forwardedUrl } from './forwarding.ts';
import { isServed } from './secret.ts';

/**
 * The book server of a workspace, recorded in `.dsc/book.json` so that other commands can link to its pages.
 */
export type ServedBook = Omit<v.InferOutput<typeof ServedBookSchema>, 'folder'>;

const ServedBookSchema = v.object({
  /** With the secret, and without a trailing slash. */
  url: v.pipe(v.string(), v.url()),
  pid: v.number(),
  /** The identity of the workspace. */
  folder: v.string(),
});

/** Records the server that's running for this workspace. */
export async function recordServer(workspace: string, served: ServedBook): Promise<void> {
  const record = { ...served, folder: folderIdentity(workspace) };
  await atomicWrite(recordOf(workspace), `${JSON.stringify(record)}\n`, PRIVATE);
}

/** Deletes the record. A server that `dsc start` started exits when it notices that its record is gone. */
export async function forgetServer(workspace: string): Promise<void> {
  await rm(recordOf(workspace), { force: true });
}

/**
 * The recorded server, running or not. A copied folder has none, because the record is only valid in the
 * original folder.
 */
export async function recordedServer(workspace: string): Promise<ServedBook | undefined> {
  const served = await readCache(recordOf(workspace), ServedBookSchema);
  return served?.folder === folderIdentity(workspace) ? served : undefined;
}

/** The recorded server, if it's still running. */
export async function findServer(workspace: string): Promise<ServedBook | undefined> {
  const served = await recordedServer(workspace);
  return served && (await isServed(served.url)) ? served : undefined;
}

/** The URL of a page for the reader's browser, from its path in `book/src`. */
export function pageAddress(server: string, path: string, anchor?: string): string {
  const { origin, port } = new URL(server);
  const root = server.replace(origin, forwardedUrl(Number(port))?.origin ?? origin);
  return `${root}/${path.replace(/\.md$/, '.html')}${anchor ? `#${anchor}` : ''}`;
}

/** The URL that replays a check from a recorded run. Leaving the replay leads to the check's chapter. */
export function replayAddress(server: string, run: string, check: { id: string; chapter: string }): string {
  const [path = '', anchor] = check.chapter.split('#');
  const query = new URLSearchParams({ run, check: check.id });
  return `${pageAddress(server, path)}?${query}${anchor ? `#${anchor}` : ''}`;
}

function recordOf(workspace: string): string {
  return join(stateFolder(workspace), 'book.json');
}
