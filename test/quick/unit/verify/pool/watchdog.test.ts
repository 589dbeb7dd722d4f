import { expect, onTestFinished, test } from 'vitest';
import type { Thread } from '../../../../../src/verify/pool/thread.ts';
import { Watchdog } from '../../../../../src/verify/pool/watchdog.ts';

const place = { file: 'main.ts', line: 7 };

test.each([
  ['objects, over many events', { event: 1, mb: 200, heapMb: 200 }, { kind: 'leak', place }],
  ['objects, in one event', { event: 0, mb: 200, heapMb: 200 }, { kind: 'memory' }],
  ['buffers, in one event', { event: 0, mb: 200, heapMb: 0 }, { kind: 'memory' }],
  // Those can be the simulated disks of correct code, so no line is blamed.
  ['buffers, over many events', { event: 1, mb: 200, heapMb: 0 }, { kind: 'leak', place: undefined }],
])('a thread that keeps more and more %s', async (_, growth, alarm) => {
  let looks = 0;
  const thread = {
    postMessage() {},
    findLeak: async () => place,
    async usage() {
      looks++;
      return { cpuMs: 0, event: looks * growth.event, mb: looks * growth.mb, heapMb: looks * growth.heapMb };
    },
  };
  const watchdog = new Watchdog(thread as unknown as Thread, undefined, 60_000);
  onTestFinished(() => watchdog.stop());
  expect(await watchdog.alarm).toEqual(alarm);
});
