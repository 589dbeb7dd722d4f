import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { type Context, createContext } from '../../src/cli/context.ts';
import { BUNDLE_FOLDER } from '../../src/machine/bundle/programs.ts';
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
// dsc's suggestions depend on the package manager that started it.
delete process.env.npm_config_user_agent;

/** The environment for dsc in tests. */
export const TEST_ENVIRONMENT: Readonly<Record<string, string>> = { NO_COLOR: '1', ...ANY_PORTS };

/** Variables to add. `undefined` removes one. */
type Variables = Record<string, string | undefined>;

/** Commands run from the bundle, as they do for learners. Its threads start much sooner than those of the sources. */
export const MAIN = process.env.TESTS_RUN_SOURCES
  ? packagePath('src/cli/main.ts')
  : packagePath(BUNDLE_FOLDER, 'cli.js');

let isRunning = false;

/**
 * Runs a command in this process, without a terminal.
 * @throws Error if another one is still running. Both would share `process.env`, so use `spawnDsc` for that.
 */
export function dsc(words: readonly string[], cwd: string, variables: Variables = {}): Promise<Run> {
  return inThisProcess(cwd, variables, async (context) => {
    const { main }: typeof import('../../src/cli/main.ts') = await import(pathToFileURL(MAIN).href);
    return main(withDefaults(words), context);
  });
}

/** Like `dsc`, for a part of a command. @param run returns the exit code */
export async function inThisProcess(
  cwd: string,
  variables: Variables,
  run: (context: Context) => Promise<Run['exitCode']>,
): Promise<Run> {
  if (isRunning) throw new Error('Another command is still running. To run two at once, use spawnDsc.');
  isRunning = true;
  // The modules below src/cli, and the programs that they start, get their variables from `process.env`.
  const before = setVariables({ ...TEST_ENVIRONMENT, ...variables });
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const printed = Promise.all([text(stdout), text(stderr)]);
  const streams = { stdin: Readable.from([]), stdout, stderr } as unknown as typeof process;
  const uninterrupted = { signal: new AbortController().signal, written: async () => {} };
  const context = createContext({ ...streams, cwd: () => cwd, env: process.env }, uninterrupted);
  try {
    const exitCode = await run(context);
    stdout.end();
    stderr.end();
    const [out = '', error = ''] = (await printed).map((all) => all.replace(/\n$/, ''));
    return { stdout: out, stderr: error, exitCode };
  } finally {
    setVariables(before);
    isRunning = false;
  }
}

/** Like `dsc`, but in a process of its own. That's only for tests that are about the process. */
export function spawnDsc(words: readonly string[], cwd: string, variables: Variables = {}): Promise<Run> {
  return dscIn(packagePath(), withDefaults(words), cwd, variables);
}

/** `dsc start` doesn't serve the book, which would have to be built each time, and `dsc verify` has a fixed seed. */
export function withDefaults(words: readonly string[]): string[] {
  const quiet = words[0] === 'start' ? ['--no-book'] : [];
  const seed = words[0] === 'verify' && !words.includes('--seed') ? ['--seed', '1'] : [];
  return [...words, ...quiet, ...seed];
}

/** @returns the values that they had before */
function setVariables(variables: Variables): Variables {
  const before = Object.fromEntries(Object.keys(variables).map((name) => [name, process.env[name]]));
  for (const [name, value] of Object.entries(variables)) {
    if (value === undefined) delete process.env[name];
    else process.env[name] = value;
  }
  return before;
}

/** Runs dsc from another checkout, with exactly these arguments. */
export function dscIn(
  checkout: string,
  words: readonly string[],
  cwd: string,
  env: Variables = {},
): Promise<Run> {
  return execa(process.execPath, [join(checkout, 'bin', 'dsc.js'), ...words], {
    cwd,
    env: { ...TEST_ENVIRONMENT, ...env },
    reject: false,
    stdin: 'ignore',
  });
}

/** Parses the output of a command with `--json`. outputs.ts has the types. */
export function json<Output = unknown>(run: Run): Output {
  return JSON.parse(run.stdout);
}
