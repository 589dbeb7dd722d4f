/** Runs commands in this process for a learner who reads the screen, presses keys, and answers questions. */
import { stripVTControlCharacters } from 'node:util';
import inquirer from 'inquirer';
import { onTestFinished, vi } from 'vitest';
import { main } from '../../src/cli/main.ts';
import { TEST_ENVIRONMENT } from './dsc.ts';
import { KEYS } from './made-up-terminal.ts';
import { startCommand } from './running-command.ts';

// The real one would start a process that outlives the command.
vi.mock('../../src/cli/session/background-book.ts', () => ({
  serveInBackground: async () => ({ url: 'http://book.test/secret' }),
}));
// Threads start much sooner from the bundle.
vi.mock('../../src/machine/bundle/programs.ts', async (original) => {
  const programs = await original<typeof import('../../src/machine/bundle/programs.ts')>();
  const { packagePath } = await import('../../src/machine/package-root.ts');
  return { ...programs, programFile: (name: string) => packagePath(programs.BUNDLE_FOLDER, `${name}.js`) };
});
vi.mock('ora', () => ({ default: () => ({ start() {}, stop() {} }) }));

/** Like `startCommand`, but it runs the sources, so a test can replace their modules. */
export function atKeyboard(words: readonly string[], cwd: string, rows = 50) {
  for (const [name, value] of Object.entries(TEST_ENVIRONMENT)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
  return startCommand(words.join(' '), cwd, { rows, main });
}

interface Question {
  name: string;
  message: string;
  default?: unknown;
  choices?: { name: string; value: unknown }[];
}

/**
 * Answers dsc's next questions. If it asks one more, the command fails.
 * @param answers for a menu, a part of an option's text. `KEYS.enter` accepts the default.
 * @returns the questions, as they're asked
 */
export function answerWith(...answers: (string | boolean)[]): string[] {
  const asked: string[] = [];
  const prompt = async ([question]: [Question]) => {
    const answer = answers[asked.length];
    asked.push(stripVTControlCharacters(question.message));
    if (answer === undefined) throw new Error(`Unexpected question: ${question.message}`);
    return { [question.name]: valueOfAnswer(answer, question) };
  };
  const spy = vi.spyOn(inquirer, 'prompt').mockImplementation(prompt as never);
  onTestFinished(() => spy.mockRestore());
  return asked;
}

function valueOfAnswer(answer: string | boolean, question: Question): unknown {
  const { choices } = question;
  if (answer === KEYS.enter) return question.default ?? choices?.[0]?.value ?? true;
  if (!choices) return answer;
  const chosen = choices.find(({ name }) => stripVTControlCharacters(name).includes(String(answer)));
  if (!chosen) throw new Error(`"${question.message}" has no option "${answer}".`);
  return chosen.value;
}
