/** The learner does the thinking, and has all that it takes. */

import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { howToRepeat, parseTranscript, writeTranscript } from '../../../../src/book/directives/transcript.ts';
import { readSources } from '../../../../src/book/pages/sources.ts';
import type { Option } from '../../../../src/course/lessons/chapter.ts';
import { allQuestions } from '../../../../src/course/lessons/quiz.ts';
import { packagePath } from '../../../../src/machine/package-root.ts';

const { chapters, lessons, transcripts } = await readSources();

test.for<[string, (option: Option) => number]>([
  ['the longest', ({ text }) => text.length],
  ['the shortest', ({ text }) => -text.length],
  ['the longest without a reason or a yes', ({ text }) => (/, because|^Yes/.test(text) ? 0 : text.length)],
])('choosing %s option is hardly better than guessing', ([, appeal]) => {
  const questions = chapters.flatMap(allQuestions);
  const chances = questions.map(({ options }) => {
    const best = options.filter((option) => appeal(option) === Math.max(...options.map(appeal)));
    return best.filter(({ right }) => right).length / best.length;
  });
  expect(chances.reduce((sum, each) => sum + each) / questions.length).toBeLessThan(0.42);
});

test.for(chapters)('$name applies its idea to two new situations', (chapter) => {
  expect(allQuestions(chapter).filter(({ id }) => id.includes('apply-')).length).toBeGreaterThanOrEqual(2);
});

test.for(lessons)('session $number ends with "At work", and then any project', async (lesson) => {
  const page = await readFile(packagePath('book/src', lesson.chapters.at(-1)!), 'utf8');
  const headings = page.match(/^##+ .*/gm)!;
  if (lesson.project?.sessions.at(-1) === lesson.number) expect(headings.pop()).toContain('Project');
  expect(headings.at(-1)).toContain('At work');
});

test('all that a transcript hides from its readers is waiting', () => {
  const commands = [...transcripts.values()].flatMap((transcript) => transcript.commands);
  const hidden = commands.filter(
    ({ mark, caption, instruction }) => mark === '%' && !caption && !instruction,
  );
  expect(hidden.filter(({ command }) => !command.startsWith('until '))).toEqual([]);
});

// A recording polls for as long as it takes, and "a few seconds" can be too short for a reader who came later.
test.for([...transcripts.values()])('$name says what to wait for', ({ commands }) => {
  const vague = commands.filter(({ command, instruction, caption }, index) => {
    if (!command.startsWith('until ')) return false;
    const before = commands[index - 1];
    const isRecovering = before?.shown && /chaos (heal|restart|resume)/.test(before.command);
    const words = instruction ?? caption;
    return words ? !/\buntil\b/.test(words) : isRecovering;
  });
  expect(vague).toEqual([]);
});

test.for(chapters)('once the checks have run, $page experiments on your own code', async ({ page }) => {
  const text = await readFile(packagePath('book/src', page), 'utf8');
  const afterVerify = /^## Running the Example$.*?^\$ npx dsc verify$(.*)/ms.exec(text)?.[1] ?? '';
  const names = afterVerify.match(/(?<=\{\{#transcript )[\w-]+/g) ?? [];
  expect(names.filter((name) => transcripts.get(name)!.start.includes('--solution'))).toEqual([]);
});

// On paper and in the terminal, it's a picture. A live figure says so itself.
test.for(chapters)("$page doesn't say that a cluster runs in the page", async ({ page }) => {
  const text = await readFile(packagePath('book/src', page), 'utf8');
  expect(text.match(/\bin(side)?\s+(this|the)\s+page/g)).toBeNull();
});

test('the instructions for a transcript have its preparation, its waits, its commands, and the way back', () => {
  const text = '+ npx dsc start session-4 --solution\n+ prepare\n# Wait for it.\n% until it\n$ ask\nanswer\n';
  const transcript = parseTranscript('x', text);
  expect(howToRepeat(transcript)).toMatch(
    /session-4 --solution\nprepare\n```\n\nWait for it\.\n\n```bash\nask\n```\n\n.*`npx dsc start session-4`\.$/,
  );
  expect(writeTranscript(transcript)).toBe(text);
});
