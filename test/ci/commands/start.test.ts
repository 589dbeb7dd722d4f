import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { courseWithData, reusePython } from '../../support/course-with-data.ts';
import { dsc, json } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { emptyFolder, MINE, RING, start } from '../../support/start-command.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const status = async (cwd: string) => json<StatusOutput>(await dsc(['status', '--json'], cwd));

test('--set overrides a variable in the shell, and --wipe resets both', async () => {
  const { course } = await courseWithData();
  await dsc(['start', '--set', 'VNODES=7'], course, { VNODES: '9', MODE: 'ap' });
  expect((await status(course)).settings.node2).toEqual({ VNODES: '7', MODE: 'ap' });

  await dsc(['start', '--wipe'], course);
  expect((await status(course)).settings).toEqual({});
});

test("--solution runs our code until the next start, and with --lang, doesn't change the learner's language", async () => {
  const { course } = await courseWithData();
  await writeTree(course, { [RING]: MINE });
  const { stdout } = await dsc(['start', '--solution', '--lang', 'py'], course);
  expect(stdout).toMatch(/node2 .* python\n.*They're running our solution/s);
  expect((await status(course)).code).toBe('solution');
  expect(await readFile(join(course, RING), 'utf8')).toBe(MINE);

  expect((await start(course)).languages).toEqual(['typescript']);
  expect((await status(course)).code).toBe('yours');
});

test('--lang changes the language for later sessions, but an earlier one keeps the language of its work', async () => {
  await reusePython();
  const { course } = await courseWithData();
  await writeTree(course, { [RING]: MINE });
  const { stdout } = await dsc(['start', '1', '--lang', 'py'], course);
  expect(stdout).toContain('python/messaging/retry.py');
  expect(await start(course, '2')).toMatchObject({ session: 2, languages: ['python'] });
  expect(await start(course, '3')).toMatchObject({ session: 3, languages: ['typescript'] });
});

test('--runtime process is remembered, although an engine is running', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  const engine = await MadeUpEngine.start();
  onTestFinished(async () => void (await dsc(['stop'], course)));
  const { stdout } = await dsc(['start'], course);
  expect(stdout).toContain('local processes, as you chose. To use Docker, add --runtime docker.');
  expect(stdout, 'with --no-book').toContain('Read:  npx dsc book chapter-1');
  expect(engine.created).toEqual([]);
});

describe('before there is a course folder', () => {
  test('start asks for the folder and the language, and says how to get there', async () => {
    await reusePython();
    const cwd = await emptyFolder();
    const asked = answerWith('my-course', 'Python');
    const { ended, screen } = atKeyboard(['start', '2'], cwd);
    expect(await ended).toBe(0);
    expect(asked).toEqual(['Folder for your course work:', 'Which language do you want to write in?']);
    expect(await readProgress(join(cwd, 'my-course'))).toMatchObject({ session: 2, languages: ['python'] });
    expect(screen()).toMatch(/Next: +cd my-course\n +npx dsc/);
  });

  test('--dir says where to create the course, and later, where to find it', async () => {
    const cwd = await emptyFolder();
    await start(cwd, '2', '--dir', 'elsewhere');
    expect(await start(cwd, '--dir', 'elsewhere')).toMatchObject({
      session: 2,
      workspace: join(cwd, 'elsewhere'),
    });
  });
});

describe('from scratch', () => {
  test('a project gets a folder of its own, and --empty replaces it only with --fresh', async () => {
    const course = await courseIn(await emptyFolder(), '3');
    const { projectFiles } = await start(course, '2', '--from-scratch');
    const [file = ''] = projectFiles;
    expect(file).toContain(join(course, 'from-scratch', 'workqueue'));
    expect((await readProgress(course)).session, 'the guided course stays where it was').toBe(3);
    await writeFile(file, MINE);

    const refused = await dsc(['start', '2', '--empty'], course);
    expect(refused.stderr).toContain('already a project');
    const inPython = await dsc(['start', '2', '--empty', '--lang', 'py'], course);
    expect(inPython.stderr).toMatch(/session-2\s+--empty\s+--lang\s+py\s+--fresh/);
    expect(await readFile(file, 'utf8')).toBe(MINE);

    expect(await start(course, '2', '--empty', '--fresh')).toMatchObject({ projectFiles: [], nodes: {} });
    expect(Object.values(await readTree(join(course, 'from-scratch/backups')))).toContain(MINE);
  });

  test('a program keeps the language that the learner chose, unless --fresh starts it over', async () => {
    const course = await emptyFolder();
    answerWith(KEYS.enter, 'Go');
    expect(await atKeyboard(['start', '--from-scratch'], course).ended).toBe(0);
    expect((await start(course, '3')).languages, 'the next program').toEqual(['go']);
    expect((await dsc(['start', '1', '--lang', 'rust'], course)).exitCode).toBe(2);
    expect((await start(course, '1', '--lang', 'rust', '--fresh')).languages).toEqual(['rust']);
  });
});
