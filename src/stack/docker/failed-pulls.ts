/** Remembers pulls that failed, so that a bad network doesn't make every start wait for the same timeout. */
import { mkdir } from 'node:fs/promises';
import * as v from 'valibot';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { cacheFolder } from '../../machine/files/cache-folder.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { readCache } from '../../machine/files/json-file.ts';
import { PullFailed } from './pull.ts';

const RETRY_AFTER_MS = 3_600_000;

const FOLDER = 'failed-pulls';

/** `at` is in epoch ms. */
const FailureSchema = v.object({ at: v.number(), why: v.string(), fix: v.string() });

export async function rememberFailure(image: string, { why, fix }: PullFailed): Promise<void> {
  await mkdir(cacheFolder(FOLDER), { recursive: true });
  await atomicWrite(fileOf(image), JSON.stringify({ at: Date.now(), why, fix }));
}

/** Undefined unless a failure was remembered within the last hour. */
export async function recentFailure(image: string): Promise<PullFailed | undefined> {
  const failure = await readCache(fileOf(image), FailureSchema);
  if (!failure || Math.abs(Date.now() - failure.at) >= RETRY_AFTER_MS) return undefined;
  return new PullFailed(image, {
    why: `That was within the last hour. ${failure.why}`,
    fix: `${failure.fix} dsc doctor tries again right away.`,
  });
}

export function forgetFailures(): Promise<void> {
  return removeFolder(cacheFolder(FOLDER));
}

function fileOf(image: string): string {
  return cacheFolder(FOLDER, `${encodeURIComponent(image)}.json`);
}
