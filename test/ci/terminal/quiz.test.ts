import { expect, test } from 'vitest';
import { loadChapters } from '../../../src/course/lessons/read-chapters.ts';
import { updateProgress } from '../../../src/course/workspace/progress.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

test("the quiz goes through the session's chapters that aren't answered yet", async () => {
  const workspace = await createWorkspace(await temporaryFolder(), ['python']);
  await updateProgress(workspace, (progress) => {
    progress.session = 8;
    progress.quizzes = { '11-what-is-consensus': { right: 2, of: 6 } };
  });
  const terminal = dscInTerminal(['quiz'], workspace);
  for (const { quiz } of (await loadChapters()).slice(11, 13)) {
    for (const index of quiz.keys()) {
      await terminal.shown(`${index + 1}/${quiz.length} `);
      await terminal.shown('navigate');
      terminal.type('\r');
    }
  }
  expect((await terminal.ended).exitCode).toBe(0);
  expect((await dsc(['quiz'], workspace)).stdout).toContain("You've answered every quiz in session 8");
});
