import { join } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../src/machine/package-root.ts';

export interface Run {
  stdout: string;
  stderr: string;
  exitCode?: number | undefined;
}

/** Lets dsc choose free ports, because several tests run at the same time. */
const ANY_PORTS = Object.fromEntries(
  ['NODE1', 'NODE2', 'NODE3', 'BROKER', 'WORKER1', 'WORKER2', 'WORKER3', 'PRODUCER', 'CHAT1', 'CHAT2'].map(
    (name) => [`${name}_PORT`, '0'],
  ),
);

// Vitest sets this variable, but the store also uses it.
delete process.env.MODE;

/** The environment for dsc in tests. */
export const TEST_ENVIRONMENT: Readonly<Record<string, string>> = { NO_COLOR: '1', ...ANY_PORTS };

/**
 * Runs dsc without a terminal. `dsc start` doesn't serve the book, which would have to be built each time, and
 * `dsc verify` doesn't choose its seed at random.
 */
export function dsc(
  words: readonly string[],
  cwd: string,
  env: Record<string, string | undefined> = {},
): Promise<Run> {
  const quiet = words[0] === 'start' ? ['--no-book'] : [];
  const seed = words[0] === 'verify' && !words.includes('--seed') ? ['--seed', '1'] : [];
  return dscIn(packagePath(), [...words, ...quiet, ...seed], cwd, env);
}

/** Runs dsc from another checkout, with exactly these arguments. */
export function dscIn(
  checkout: string,
  words: readonly string[],
  cwd: string,
  env: Record<string, string | undefined> = {},
): Promise<Run> {
  return execa(process.execPath, [join(checkout, 'bin', 'dsc.js'), ...words], {
    cwd,
    env: { ...TEST_ENVIRONMENT, ...env },
    reject: false,
    stdin: 'ignore',
  });
}

/** Parses the output of a command with `--json`. */
export function json(run: Run): any {
  return JSON.parse(run.stdout);
}
