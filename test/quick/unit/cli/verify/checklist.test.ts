import { Chalk } from 'chalk';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Context } from '../../../../../src/cli/context.ts';
import type { ProgressLine } from '../../../../../src/cli/output/progress.ts';
import { Checklist } from '../../../../../src/cli/verify/checklist.ts';
import { loadLesson } from '../../../../../src/course/lessons/sessions.ts';
import { trackOf } from '../../../../../src/course/workspace/track.ts';
import type { Plan } from '../../../../../src/verify/engine.ts';
import type { VerifyEvent } from '../../../../../src/verify/run.ts';

test('checks that ran in parallel took as long as the learner waited for them', async () => {
  const target = { lesson: await loadLesson(1), track: trackOf({}), languages: ['typescript'] };
  const plan = { target, whole: true, functions: [], checks: [] } as unknown as Plan;
  const print = vi.fn();
  const context = { print, isTTY: true, paint: new Chalk({ level: 0 }) } as unknown as Context;
  const checklist = new Checklist(plan, { stop() {} } as ProgressLine, context);
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  checklist.show({ type: 'started', runtime: 'simulated', checks: [] } as unknown as VerifyEvent);
  vi.advanceTimersByTime(3_000);
  const passed = {
    type: 'check-finished',
    result: { outcome: { kind: 'passed' }, ms: 3_000 },
  } as VerifyEvent;
  checklist.show(passed);
  checklist.show(passed);
  checklist.flush();
  expect(print).toHaveBeenLastCalledWith(expect.stringContaining('2 checks passed 3.0 s'));
});
