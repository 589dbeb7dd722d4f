import type { TestProject } from 'vitest/node';
import { buildBundleIfOutdated } from '../../scripts/bundle/build.ts';
import { sharedFolder } from './made-once.ts';

/** Vitest calls this once, before it starts its workers. */
export async function setup(project: TestProject): Promise<void> {
  sharedFolder();
  await buildBundleIfOutdated();
  // In watch mode, too, commands have to run the latest code.
  project.onTestsRerun(buildBundleIfOutdated);
}
