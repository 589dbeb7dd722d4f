import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

/** Time limits are only there to end what hangs, so they leave room for a very busy machine. Speed belongs in bench/. */
const TEST_WITHIN_MS = 300_000;
const POLL_WITHIN_MS = 60_000;

/** Vitest can't measure the bundle, so for `npm run coverage`, commands run from their sources (test/support/dsc.ts). */
const env = process.argv.includes('--coverage') ? { TESTS_RUN_SOURCES: '1' } : {};

/**
 * The tests in some folders below `test/`.
 * @param groupOrder projects with a higher number wait until those with a lower one are done
 */
function project(name: string, folders: string, groupOrder: number) {
  return {
    // tsconfig.json says the same, but Vitest ignores it for src/web, which it excludes.
    oxc: { jsx: { importSource: 'preact' } },
    test: {
      name,
      env,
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
    coverage: {
      include: ['src/**/*.ts'],
      autoAttachSubprocess: true,
      reporter: ['text', 'html'],
      reportsDirectory: 'dist/coverage',
      reportOnFailure: true,
    },
    projects: [
      project('local', '*/!(docker|platforms)', 0),
      // Docker creates networks, and Chromium breaks off its requests each time that happens.
      project('docker', '*/docker', 1),
      // Some of these create networks, too, and pack the checkout, which builds the book again.
      project('platforms', '*/platforms', 2),
    ],
  },
});
