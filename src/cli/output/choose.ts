import type { Page } from './paragraph.ts';

/** The prompt puts a mark before the question, and an arrow before the selected option. */
const MARK = '  ';

/** The page without the width of those marks, for questions and options. */
export function besideMarks({ paint, width }: Page): Page {
  return { paint, width: width - MARK.length };
}

/**
 * Asks the person at the terminal to choose an option.
 * @param message the question; it can have several lines, like the options
 * @returns the index of the chosen option
 */
export async function choose(message: string, options: readonly string[], { paint }: Page): Promise<number> {
  if (process.env.TERM === 'dumb') return chooseByNumber(message, options);
  const { default: inquirer } = await import('inquirer');
  const choices = options.map((option, value) => {
    const name = indented(option);
    return { value, name, short: `\n${MARK}${name}` };
  });
  const { answer } = await inquirer.prompt([
    {
      type: 'select',
      name: 'answer',
      message: indented(message),
      choices,
      loop: false,
      pageSize: options.flatMap((option) => option.split('\n')).length,
      // inquirer's own mark is a green check mark, even after a wrong answer.
      theme: { prefix: paint.blue('?') },
    },
  ]);
  return answer;
}

/** For screen readers, and terminals that can't move their cursor. */
async function chooseByNumber(message: string, options: readonly string[]): Promise<number> {
  const { createInterface } = await import('node:readline');
  const numbered = options.map((option, index) => `${index + 1}. ${indented(option)}`);
  const prompt = `Type a number from 1 to ${options.length}: `;
  process.stdout.write(`${[message, ...numbered].join('\n')}\n${prompt}`);
  for await (const line of createInterface({ input: process.stdin })) {
    if (options[Number(line) - 1] !== undefined) {
      process.stdin.pause();
      return Number(line) - 1;
    }
    process.stdout.write(prompt);
  }
  throw new DOMException('the input has ended', 'AbortError');
}

/** Indents the other lines to match the first, which follows the mark. */
function indented(text: string): string {
  return text.replaceAll('\n', `\n${MARK}`);
}
