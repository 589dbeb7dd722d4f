/** The loop's steps after a pass, and what Enter does to the nodes' data. */
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { runDsc } from '../../../src/cli/loop/foreground.ts';
import { afterPass } from '../../support/after-pass.ts';
import { courseWithData } from '../../support/course-with-data.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';

// The real one starts a process in the test runner's own terminal.
vi.mock('../../../src/cli/loop/foreground.ts', async (original) => ({
  ...(await original()),
  runDsc: vi.fn(),
}));

// No check runs here, so nothing needs threads.
vi.mock('../../../src/verify/pool/workers.ts');

const RING = 'typescript/store/partitioned/ring.ts';

const status = async (course: string) => json<StatusOutput>(await dsc(['status', '--json'], course));

beforeEach(() => {
  vi.mocked(runDsc).mockReset().mockResolvedValue(0);
});

test('Enter restarts nodes that run earlier code, and keeps their data, as it says', async () => {
  const { course, hasData } = await courseWithData();
  await appendFile(join(course, RING), '// edited\n');
  const { shows, enter } = await afterPass(course);
  await shows('Enter first restarts your nodes with your latest code. They keep their data.');
  await enter();
  expect(hasData()).toBe(true);
  expect((await status(course)).oldCode).toEqual([]);
});
