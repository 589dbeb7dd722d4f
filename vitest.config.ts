import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

/** By default, Vitest leaves one processor to itself. */
const maxWorkers = availableParallelism();

/** Before every test file. */
const setupFiles = ['test/support/own-ports.ts'];

export default defineConfig({
  test: {
    projects: [
      {
        test: {
          name: 'unit',
          setupFiles,
          include: ['test/unit/**/*.test.ts'],
          testTimeout: 10_000,
          maxWorkers,
        },
      },
      {
        test: {
          name: 'process',
          setupFiles,
          include: ['test/process/**/*.test.ts'],
          testTimeout: 120_000,
          hookTimeout: 120_000,
          maxWorkers,
        },
      },
      {
        test: {
          name: 'browser',
          setupFiles,
          include: ['test/browser/**/*.test.ts'],
          testTimeout: 60_000,
          hookTimeout: 120_000,
          maxWorkers,
        },
      },
      {
        test: {
          name: 'docker',
          setupFiles,
          include: ['test/docker/**/*.test.ts'],
          testTimeout: 240_000,
          hookTimeout: 240_000,
          maxWorkers,
          // Docker creates networks, and Chromium breaks off its requests each time that happens.
          sequence: { groupOrder: 1 },
        },
      },
      {
        // Every session, language and runtime, and Raft on live nodes: longer than `npm test` may take.
        test: {
          name: 'e2e',
          setupFiles,
          include: ['test/e2e/**/*.test.ts'],
          testTimeout: 240_000,
          hookTimeout: 240_000,
          maxWorkers,
          sequence: { groupOrder: 2 },
        },
      },
      {
        // Other systems, shells, engines, and users. These need root, and the programs that .ci/run installs.
        test: {
          name: 'platforms',
          setupFiles,
          include: ['test/platforms/**/*.test.ts'],
          testTimeout: 300_000,
          hookTimeout: 300_000,
          maxWorkers,
          sequence: { groupOrder: 3 },
        },
      },
    ],
  },
});
