import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

/** Time limits are only there to end what hangs, so they leave room for a very busy machine. Speed belongs in bench/. */
const TEST_WITHIN_MS = 300_000;
const POLL_WITHIN_MS = 60_000;

/**
 * The tests in some folders below `test/`.
 * @param groupOrder projects with a higher number wait until those with a lower one are done
 */
function project(name: string, folders: string, groupOrder: number) {
  return {
    test: {
      name,
      include: [`test/${folders}/**/*.test.ts`],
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
      project('local', '*/!(docker|platforms)', 0),
      // Docker creates networks, and Chromium breaks off its requests each time that happens.
      project('docker', '*/docker', 1),
      // Some of these pack the checkout, which builds the bundle again.
      project('platforms', '*/platforms', 2),
    ],
  },
});
