import { pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import { onTestFinished } from 'vitest';
import { changed } from '../../src/cli/context.ts';
import { MAIN } from './dsc.ts';
import { madeUpTerminal } from './made-up-terminal.ts';

/** Each frame of a full screen begins by moving the cursor to the top. */
const NEW_FRAME = '\x1b[H';

/**
 * Starts a command in this process, and lets it run alongside the test. It's interrupted when the test ends.
 * @param command the words after `dsc`, separated by spaces
 */
export function startCommand(command: string, cwd: string, { isTTY = true } = {}) {
  const { context, written, press, interrupt } = madeUpTerminal(cwd);
  const loading: Promise<typeof import('../../src/cli/main.ts')> = import(pathToFileURL(MAIN).href);
  const exitCode = loading.then(({ main }) => main(command.split(' '), changed(context, { isTTY })));
  onTestFinished(async () => {
    interrupt();
    await exitCode;
  });
  return {
    exitCode,
    press,
    interrupt,
    endInput: () => void context.stdin.end(),
    /** Everything on stdout and stderr so far, without colors. */
    output: () => stripVTControlCharacters(written()),
    /** The latest frame of a command that fills the screen. */
    screen: () => stripVTControlCharacters(written().split(NEW_FRAME).at(-1)!).replaceAll('\r', ''),
  };
}
