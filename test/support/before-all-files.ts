import { join } from 'node:path';
import type { TestProject } from 'vitest/node';
import { buildBundleIfOutdated } from '../../scripts/bundle/build.ts';
import { sharedFolder } from './made-once.ts';

/** Vitest calls this once, before it starts its workers. */
export async function setup(project: TestProject): Promise<void> {
  // Tests start many programs from their sources, whose types Node would otherwise strip each time.
  process.env.NODE_COMPILE_CACHE = join(sharedFolder(), 'compiled');
  await buildBundleIfOutdated();
  // In watch mode, too, commands have to run the latest code.
  project.onTestsRerun(buildBundleIfOutdated);
}
