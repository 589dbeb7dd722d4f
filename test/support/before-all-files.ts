import { buildBundleIfOutdated } from '../../scripts/bundle/build.ts';
import { sharedFolder } from './made-once.ts';

/** Vitest calls this once, before it starts its workers. */
export async function setup(): Promise<void> {
  sharedFolder();
  await buildBundleIfOutdated();
}
