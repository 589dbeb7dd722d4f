import { expect, test } from 'vitest';
import type { Language } from '../../src/course/lessons/languages.ts';
import { availableSessions, loadLesson } from '../../src/course/lessons/sessions.ts';
import { scaffold } from '../../src/course/workspace/scaffold.ts';
import { dsc, json } from '../support/dsc.ts';
import { solve } from '../support/learner.ts';
import type { VerifyOutput } from '../support/outputs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const WITHIN_MS = 1_200_000;

/** From the first session to the last. */
export const THERE = await availableSessions();

/**
 * Tests that one course folder passes one session after another, in virtual time.
 * @param sessions in the order in which the learner starts them. Each is solved the first time.
 */
export function passesInTurn(sessions: readonly number[], language: Language): void {
  test(`one folder passes sessions ${sessions.join(', ')} in ${language}`, {
    timeout: WITHIN_MS,
  }, async () => {
    const workspace = await temporaryFolder();
    for (const [index, session] of sessions.entries()) {
      const lesson = await loadLesson(session);
      await scaffold(workspace, lesson, [language]);
      if (sessions.indexOf(session) === index) await solve(workspace, lesson, language);
      const result = json<VerifyOutput>(await dsc(['verify', '--simulated', '--json'], workspace));
      expect(result).toMatchObject({ session, verdict: 'pass' });
    }
  });
}
