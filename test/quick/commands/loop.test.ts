/** `dsc` without a command, up to a pass. after-pass.test.ts has the steps that follow. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { runDsc } from '../../../src/cli/loop/foreground.ts';
import { main } from '../../../src/cli/main.ts';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { replaceIn } from '../../support/checkout.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

// The real one starts a process in the test runner's own terminal.
vi.mock('../../../src/cli/loop/foreground.ts', async (original) => ({
  ...(await original()),
  runDsc: vi.fn(),
}));

beforeEach(() => {
  vi.mocked(runDsc).mockReset().mockImplementation(main);
});

describe('before there is a course folder', () => {
  test('without a terminal, dsc lists the sessions, and creates nothing', async () => {
    const cwd = await temporaryFolder();
    expect((await dsc([], cwd)).stdout).toContain('dsc start session-1');
    expect(await readdir(cwd)).toEqual([]);
  });
});

test('without a terminal, dsc checks the code once', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  expect(await dsc([], course)).toMatchObject({ exitCode: 1, stdout: expect.stringContaining('To write') });
});

test("verify --watch keeps its options, and d debugs the failing call with the run's seed", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await replaceIn(
    join(course, 'typescript/messaging/inbox.ts'),
    /throw new Error\('not implemented.*/,
    'return 1;',
  );
  vi.mocked(runDsc).mockResolvedValue(1);
  const { shows, press, interrupt, ended } = atKeyboard(
    ['verify', 'receive', '--watch', '--seed', '77'],
    course,
  );
  await shows(/function 3 of 3.*d debug/s);
  press('d');
  await shows('Press Enter to continue.');
  expect(vi.mocked(runDsc).mock.lastCall![0].join(' ')).toBe('verify 1 --only receive --seed 77 --debug');
  interrupt();
  expect(await ended).toBe(130);
});
