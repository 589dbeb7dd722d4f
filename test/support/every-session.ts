import { expect, test } from 'vitest';
import { loadLessons } from '../../src/course/lessons/sessions.ts';
import type { VerifyResult } from '../../src/verify/result.ts';
import { json, type Run } from './dsc.ts';

export const SESSIONS = (await loadLessons()).map(({ number }) => number);

/**
 * Tests that our solution of each session passes every function and check in virtual time.
 * @param runDsc runs dsc with these arguments, on the platform that the test is about
 */
export function everySessionIsSimulated(
  lang: 'ts' | 'py',
  runDsc: (words: string[]) => Promise<Run>,
  sessions = SESSIONS,
): void {
  test.for(sessions)(
    'session %d passes in virtual time, and leaves nothing to live nodes',
    async (session) => {
      const options = ['--solution', '--lang', lang, '--simulated', '--seed', '1', '--json'];
      const run = await runDsc(['verify', String(session), ...options]);
      const { verdict, results } = json<VerifyResult>(run);
      expect(results.filter(({ outcome }) => outcome.kind !== 'passed')).toEqual([]);
      expect([verdict, run.exitCode]).toEqual(['pass', 0]);
      expect(run.stderr).not.toMatch(/warning/i);
    },
  );
}
