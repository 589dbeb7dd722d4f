import { onTestFinished, vi } from 'vitest';
import { Engine } from '../../src/verify/engine.ts';
import { madeUpResult } from './outcomes.ts';

/** Until the test ends, any code passes its session at once, for commands that `atKeyboard` runs. */
export function letChecksPass() {
  const verify = vi.spyOn(Engine.prototype, 'verify').mockImplementation(async ({ target, checks }) => ({
    result: madeUpResult(checks, {}, { session: target.lesson.number, passed: true }),
    failed: undefined,
  }));
  onTestFinished(() => verify.mockRestore());
  return verify;
}
