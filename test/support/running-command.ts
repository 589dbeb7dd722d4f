import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { type Context, changed } from '../../src/cli/context.ts';
import { MAIN } from './dsc.ts';
import { madeUpTerminal } from './made-up-terminal.ts';

/** Each frame of a full screen begins by moving the cursor to the top. */
const NEW_FRAME = '\x1b[H';

/**
 * Starts a command in this process, and lets it run alongside the test. It's interrupted when the test ends.
 * @param command the words after `dsc`, separated by spaces
 */
export function startCommand(
  command: string,
  cwd: string,
  { isTTY = true, rows = 50, main = builtMain } = {},
) {
  const { context, written, press, interrupt } = madeUpTerminal(cwd);
  Object.assign(context.stdout, { rows });
  const ended = main(command.split(' ').filter(Boolean), changed(context, { isTTY }));
  onTestFinished(async () => {
    interrupt();
    await ended;
  });
  const screen = () => stripVTControlCharacters(written().split(NEW_FRAME).at(-1)!).replaceAll('\r', '');
  return {
    /** Resolves to the exit code. */
    ended,
    press,
    interrupt,
    endInput: () => void context.stdin.end(),
    /** Everything on stdout and stderr so far, without colors. */
    output: () => stripVTControlCharacters(written()),
    /** The latest frame, and all that was printed after it. */
    screen,
    /** Waits until the screen has this text. */
    shows: (text: string | RegExp) => expect.poll(screen).toMatch(text),
  };
}

async function builtMain(words: readonly string[], context: Context): Promise<number> {
  const { main }: typeof import('../../src/cli/main.ts') = await import(pathToFileURL(MAIN).href);
  return main(words, context);
}
