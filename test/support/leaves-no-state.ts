/** Fails a test file that leaves something behind for the next one in its process, whether or not that one would notice. */
import { afterAll, expect, vi } from 'vitest';

const ADVICE = 'This file shares its process. Undo its changes, or list it in test/support/sharing.ts';

/** Node's names for a server, a child process, and a watcher. */
const LASTING = ['TCPServerWrap', 'ProcessWrap', 'FSEventWrap'];

/** How long those can take to end, after a test has told them to, ms. */
const ENDED_WITHIN_MS = 60_000;

const running = () => process.getActiveResourcesInfo().filter((kind) => LASTING.includes(kind));

const stateOfProcess = () => ({
  variables: { ...process.env },
  folder: process.cwd(),
  // Vitest adds some of its own.
  globals: Object.getOwnPropertyNames(globalThis).filter((name) => !name.startsWith('__vitest')),
  replaceable: { setTimeout, setInterval, Date, fetch, random: Math.random },
});

const before = { state: stateOfProcess(), running: running() };

afterAll(async () => {
  expect(stateOfProcess(), ADVICE).toEqual(before.state);
  await vi.waitFor(() => expect(running(), ADVICE).toEqual(before.running), ENDED_WITHIN_MS);
});
