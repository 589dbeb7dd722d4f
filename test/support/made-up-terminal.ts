import { PassThrough } from 'node:stream';
import { type Context, createContext } from '../../src/cli/context.ts';

export const KEYS = {
  up: '\x1b[A',
  down: '\x1b[B',
  right: '\x1b[C',
  left: '\x1b[D',
  home: '\x1b[H',
  end: '\x1b[F',
  enter: '\r',
  escape: '\x1b',
  ctrlC: '\x03',
};

export interface MadeUpTerminal {
  context: Context;
  /** All that was written to stdout and stderr so far. */
  written(): string;
  press(keys: string): void;
  /** Like Ctrl-C. */
  interrupt(): void;
}

/** A context that looks like a terminal with colors, for a command that runs in this process. */
export function madeUpTerminal(cwd: string): MadeUpTerminal {
  let written = '';
  const stdin: PassThrough = Object.assign(new PassThrough(), { isTTY: true, setRawMode: () => stdin });
  const stdout = Object.assign(new PassThrough(), { isTTY: true, columns: 200, rows: 50 });
  stdout.setEncoding('utf8').on('data', (text) => {
    written += text;
  });
  const streams = { stdin, stdout, stderr: stdout } as unknown as typeof process;
  const interruption = new AbortController();
  const context = createContext(
    { ...streams, cwd: () => cwd, env: {} },
    { signal: interruption.signal, written: async () => {} },
  );
  return {
    context,
    written: () => written,
    press: (keys) => void stdin.write(keys),
    interrupt: () => interruption.abort(),
  };
}
