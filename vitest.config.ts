import { availableParallelism } from 'node:os';
import { basename } from 'node:path';
import { defineConfig } from 'vitest/config';

/** Time limits are only there to end what hangs, so they leave room for a very busy machine. Speed belongs in bench/. */
const TEST_WITHIN_MS = 300_000;
const POLL_WITHIN_MS = 60_000;

/**
 * The tests in one folder, named after it.
 * @param groupOrder projects with a higher number wait until those with a lower one are done
 */
function project(folder: string, groupOrder = 0) {
  return {
    test: {
      name: basename(folder),
      include: [`${folder}/**/*.test.ts`],
      setupFiles: ['test/support/own-ports.ts'],
      // Node loads the bundle itself.
      server: { deps: { external: [/\/dist\/bundle\//] } },
      testTimeout: TEST_WITHIN_MS,
      hookTimeout: TEST_WITHIN_MS,
      expect: { poll: { timeout: POLL_WITHIN_MS } },
      // By default, Vitest leaves one processor to itself.
      maxWorkers: availableParallelism(),
      sequence: { groupOrder },
    },
  };
}

export default defineConfig({
  test: {
    globalSetup: ['test/support/before-all-files.ts'],
    projects: [
      project('test/unit'),
      project('test/smoke'),
      project('test/slow/process'),
      project('test/slow/browser'),
      // Docker creates networks, and Chromium breaks off its requests each time that happens.
      project('test/slow/docker', 1),
      project('test/slow/e2e', 2),
      project('test/slow/platforms', 3),
    ],
  },
});
