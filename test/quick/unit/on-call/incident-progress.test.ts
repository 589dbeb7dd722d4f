import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createWorkspace } from '../../../../src/course/workspace/workspace.ts';
import { onCallFolder } from '../../../../src/on-call/incident-progress.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

test('incidents are in the course folder, unless one was started before that was made', async () => {
  const parent = await temporaryFolder();
  const course = await createWorkspace(join(parent, 'dsc-course'), ['typescript']);
  expect(await onCallFolder(parent)).toBe(join(course, 'on-call'));
  await createWorkspace(join(parent, 'on-call', 'session-4'), ['typescript'], { incident: 'session-4' });
  for (const cwd of [parent, course]) expect(await onCallFolder(cwd)).toBe(join(parent, 'on-call'));
});
