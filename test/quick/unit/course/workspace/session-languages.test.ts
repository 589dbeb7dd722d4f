import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  formatLanguages,
  type Language,
  parseLanguages,
} from '../../../../../src/course/lessons/languages.ts';
import { loadLesson } from '../../../../../src/course/lessons/sessions.ts';
import { scaffold } from '../../../../../src/course/workspace/scaffold.ts';
import { exercisePaths } from '../../../../../src/course/workspace/track.ts';
import { createWorkspace } from '../../../../../src/course/workspace/workspace.ts';
import { findTarget } from '../../../../../src/session/session-target.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test("a session defaults to the languages of the learner's work on it, or on its system", async () => {
  const workspace = await createWorkspace(await temporaryFolder(), ['typescript']);
  const start = async (session: number, typed: string) =>
    scaffold(workspace, await loadLesson(session), parseLanguages(typed));
  const edit = async (session: number, language: Language) => {
    const [path] = exercisePaths(await loadLesson(session), [language]);
    await appendFile(join(workspace, path!), 'mine()\n');
  };
  const defaultOf = async (session: number) =>
    formatLanguages((await findTarget(workspace, String(session))).languages);

  await start(3, 'ts');
  await edit(3, 'typescript');
  await start(3, 'py');
  expect(await defaultOf(3), 'the current session stays as it was started').toBe('py');
  await start(1, 'py');
  expect(await defaultOf(3), "untouched starters aren't work").toBe('ts');
  expect(await defaultOf(4), 'the same system').toBe('ts');
  expect(await defaultOf(6), 'another system').toBe('py');
  await edit(3, 'python');
  expect(await defaultOf(3), 'with work in both, the latest start decides').toBe('py');
  await start(3, 'ts,ts,py');
  await start(1, 'py');
  expect(await defaultOf(3)).toBe('ts,ts,py');
});
