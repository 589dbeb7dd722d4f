import { stripVTControlCharacters } from 'node:util';
import { execa } from 'execa';
import { onTestFinished } from 'vitest';
import { packagePath } from '../../src/machine/package-root.ts';
import { until } from '../../src/machine/wait.ts';
import { TEST_ENVIRONMENT } from './dsc.ts';

const WITHIN_MS = 60_000;

/** Runs dsc in a terminal until the end of the test. */
export function dscInTerminal(
  words: readonly string[],
  cwd: string,
  columns = 80,
  more: Record<string, string> = {},
) {
  const command = [process.execPath, packagePath('bin', 'dsc.js'), ...words].join(' ');
  const { CI: _ci, ...env } = process.env;
  const child = execa(
    'script',
    ['-qec', `stty columns ${columns} rows ${more.LINES ?? 40} && exec ${command}`, '/dev/null'],
    {
      cwd,
      env: { ...env, ...TEST_ENVIRONMENT, TERM: 'xterm', ...more },
      extendEnv: false,
      reject: false,
      all: true,
    },
  );
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  child.all.on('data', (text) => {
    output += text;
  });
  /** How much of the output the test has read. */
  let seen = 0;
  return {
    ended: child,
    /** Presses keys. */
    type: (keys: string) => void child.stdin.write(keys),
    /** Waits until a text appears in new output. @returns the output up to and including it */
    async shown(text: string): Promise<string> {
      const found = () => stripVTControlCharacters(output).indexOf(text, seen);
      await until(() => found() >= 0, { withinMs: WITHIN_MS, what: text }).catch(() => {
        throw new Error(`"${text}" never appeared in: ${stripVTControlCharacters(output).slice(seen)}`);
      });
      const end = found() + text.length;
      const printed = stripVTControlCharacters(output).slice(seen, end);
      seen = end;
      return printed;
    },
  };
}
