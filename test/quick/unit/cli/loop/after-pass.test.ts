import { expect, test } from 'vitest';
import type { Context } from '../../../../../src/cli/context.ts';
import { currentActivity } from '../../../../../src/cli/loop/after-pass.ts';
import { loadLesson } from '../../../../../src/course/lessons/sessions.ts';
import { sessionProgress, updateProgress } from '../../../../../src/course/workspace/progress.ts';
import { trackOf } from '../../../../../src/course/workspace/track.ts';
import { createWorkspace } from '../../../../../src/course/workspace/workspace.ts';
import { sessionTarget } from '../../../../../src/session/session-target.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test.each([
  { session: 5, fromScratch: false, title: 'Project: A replicated store' },
  { session: 4, fromScratch: false, title: 'Session 5' },
  { session: 5, fromScratch: true, title: 'Session 6' },
])("$title follows session $session's incident", async ({ session, fromScratch, title }) => {
  const workspace = await createWorkspace(await temporaryFolder(), ['typescript'], { fromScratch });
  await updateProgress(workspace, (progress) => {
    sessionProgress(progress, session).stepsDone = 4;
  });
  const target = sessionTarget(
    workspace,
    await loadLesson(session),
    ['typescript'],
    trackOf({ fromScratch }),
  );
  const current = () => currentActivity(target, 0, {} as Context);
  const activity = await current();
  expect(activity.title).toContain(title);
  await activity.skip?.();
  expect((await current()).title).toContain(`Session ${session + 1}`);
});
