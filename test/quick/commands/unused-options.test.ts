import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { main } from '../../../src/cli/main.ts';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { readResults } from '../../../src/session/saved-results.ts';
import { Engine } from '../../../src/verify/engine.ts';
import type { Outcome } from '../../../src/verify/outcome.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { madeUpTerminal } from '../../support/made-up-terminal.ts';
import { BROKEN, madeUpResult, PASSED, TOO_BUSY } from '../../support/outcomes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock('ora', () => ({ default: () => ({ start() {}, stop() {} }) }));

test('an option that would have no effect is refused, before any file is touched', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeFile(join(course, 'result.json'), 'mine');
  for (const [command, named] of [
    ['verify backoffMs --json --output result.json', '--reporter'],
    ['verify --json --reporter junit', '--json'],
    ['verify --simulated --runtime docker --reporter junit --output result.json', '--runtime'],
    ['verify --debug --runtime docker', '--runtime'],
    ['verify --repeat 0', 'at least 1'],
    ['simulate --seeds 0', 'at least 1'],
    ['call node1 GET /health --repeat 0', 'at least 1'],
    ['call node1 GET /health --every 1s', '--repeat'],
    ['book --with-solution', '--terminal'],
    ['book --lang py', '--terminal'],
    ['book --terminal --lang mixed', 'one language'],
    ['book --terminal --port 4000', '--port'],
    ['book --terminal --no-open', '--no-open'],
    ['book --build --port 4000', '--port'],
    ['book chapter-2 --build', 'chapter-2'],
    ['oncall --lang ts,py', 'one language'],
    ['chaos kill node2 --seed 5', '--seed'],
    ['chaos random node2', 'node2'],
    ['replay --list --check retries', '--check'],
    ['replay some-run --list', 'some-run'],
    ['grade finale . --from-scratch', '--from-scratch'],
  ] as const) {
    const { exitCode, stdout, stderr } = await dsc(command.split(' '), course);
    expect({ command, exitCode, said: stdout + stderr }).toEqual({
      command,
      exitCode: 2,
      said: expect.stringContaining(named),
    });
  }
  expect(await readFile(join(course, 'result.json'), 'utf8')).toBe('mine');
});

/** Verifies session 1 once for each outcome, which is then that of its first check. */
async function repeat(outcomes: Outcome[], ...options: string[]) {
  const course = await courseIn(await temporaryFolder(), '1');
  const verify = vi.spyOn(Engine.prototype, 'verify').mockImplementation(async ({ checks, seed }) => {
    const outcome = outcomes[seed - 1]!;
    const result = madeUpResult(checks, { [checks[0]!.id]: outcome }, { seed, passed: outcome === PASSED });
    return { result, failed: undefined };
  });
  onTestFinished(() => verify.mockRestore());
  const { context, written } = madeUpTerminal(course);
  await main(['verify', '--seed', '1', '--repeat', String(outcomes.length), ...options], context);
  const [saved] = Object.values((await readResults(course))!.sessions[1]!);
  const hasPassed = (await readProgress(course)).sessions[1]?.passedAt !== undefined;
  return { course, output: written(), kept: { saved, hasPassed } };
}

test('with --repeat, the report and the saved results are those of the worst run', async () => {
  const outcomes = [PASSED, TOO_BUSY, BROKEN, TOO_BUSY, PASSED];
  const { course, kept } = await repeat(outcomes, '--reporter', 'junit', '--output', 'report.xml');
  expect(await readFile(join(course, 'report.xml'), 'utf8')).toContain('failures="1"');
  expect(kept).toEqual({ saved: 'fail', hasPassed: false });
});

test('with --repeat, stdout gets one report, and the session has passed if all runs have', async () => {
  const { output, kept } = await repeat([PASSED, PASSED], '--reporter', 'junit');
  expect(output.match(/<\?xml/g)).toHaveLength(1);
  expect(kept).toEqual({ saved: 'pass', hasPassed: true });
});
