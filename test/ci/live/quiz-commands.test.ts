/** The commands that quizzes invite a reader to try, as each language's page shows them. */
import { execa } from 'execa';
import { JSDOM } from 'jsdom';
import { expect, onTestFinished, test } from 'vitest';
import { readSources } from '../../../src/book/pages/sources.ts';
import { PlainBook } from '../../../src/book/server/plain-book.ts';
import { allQuestions } from '../../../src/course/lessons/quiz.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { dsc } from '../../support/dsc.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const { chapters } = await readSources();
const book = new PlainBook();

const experiments = await Promise.all(
  chapters.flatMap((chapter) =>
    allQuestions(chapter)
      .filter((question) => question.try)
      .map(async ({ id, try: experiment }) => {
        const page = JSDOM.fragment((await book.page(`/${chapter.page.replace('.md', '.html')}`))!);
        const code = [...page.querySelectorAll(`[data-question="${id}"] .answer > p:last-child code`)].at(
          -1,
        )!;
        const shown = { ts: code.textContent, py: code.parentElement!.dataset.python ?? code.textContent };
        return { id, session: chapter.session, start: experiment!.start, shown };
      }),
  ),
);

test('each command is the same in both languages', () => {
  expect(experiments.length).toBeGreaterThan(10);
  expect(experiments.map(({ shown }) => shown.py)).toEqual(experiments.map(({ shown }) => shown.ts));
});

const cases = experiments.flatMap((each) => (['ts', 'py'] as const).map((lang) => ({ ...each, lang })));

test.each(repeats(cases))('the command of $id runs in $lang', async ({ session, start, shown, lang }) => {
  const cwd = await temporaryFolder();
  onTestFinished(async () => void (await dsc(['stop'], cwd)));
  const inShell = (command: string) =>
    execa(command.replace('npx dsc', `"${process.execPath}" "${packagePath('bin/dsc.js')}"`), {
      cwd,
      shell: true,
      input: '',
    });
  await inShell(
    `${start ?? `npx dsc start session-${session} --solution`} --lang ${lang} --runtime process --no-book --yes --dir .`,
  );
  expect((await inShell(shown[lang])).stdout).not.toMatch(/-> 4\d\d/);
});
