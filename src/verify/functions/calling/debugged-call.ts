/**
 * A process that carries out one test case in virtual time. It loads the learner's own files rather than a bundle, so
 * that any debugger shows them. Its argument is a file with a `DebuggedCall`, from `v8.serialize`.
 */
import { readFileSync } from 'node:fs';
import inspector from 'node:inspector';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { deserialize } from 'node:v8';
import { PARAMETERS, replaceBuiltIns, standStill, stopClockForFiles } from '../../../simulator/index.ts';
import type { TestCase } from '../test-case.ts';
import { debugInTerminal, type Stop } from './terminal-debugger.ts';
import { TypeScriptLibrary } from './typescript-library.ts';

export interface DebuggedCall {
  testCase: TestCase;
  /** The real path of the learner's code. */
  folder: string;
  /** What to import first, as the language names modules. */
  modules: readonly string[];
  /** The function at whose first line to stop. */
  stop: Stop | undefined;
}

/** The globals that tell the time, or give random numbers. `console` stays real. */
const SIMULATED = /^(set|clear|performance|Date|Math|AbortSignal)/;

const file = process.argv[2]!;
const { testCase, folder, modules, stop }: DebuggedCall = deserialize(readFileSync(file));

/** What a compiled program is called with, by the parameter's name. */
type Given = { process: NodeJS.Process; __builtIn(name: string): object };

/** Takes the place of a compiled program: installs the simulated clock and timers, and imports the learner's files. */
async function load(...values: unknown[]): Promise<unknown> {
  const given = Object.fromEntries(PARAMETERS.map((name, index) => [name, values[index]])) as Given;
  const globals = Object.fromEntries(Object.entries(given).filter(([name]) => SIMULATED.test(name)));
  replaceBuiltIns(globals, (name) => (name.startsWith('timers') ? { ...given.__builtIn(name) } : undefined));
  Object.assign(process, { hrtime: given.process.hrtime, uptime: given.process.uptime });
  Object.assign(process.env, given.process.env, { DATA_DIR: dirname(file) });
  const loaded = new Map<string, unknown>();
  // A module that this call doesn't need may well be broken.
  const urls = modules.map((name) => [name, pathToFileURL(join(folder, `${name}.ts`)).href] as const);
  for (const [name, url] of urls) loaded.set(name, await standStill(import(url)).catch(() => undefined));
  return (name: string) => loaded.get(name);
}

// Ignore unhandled rejections. As when a function is judged, only the calls' results count.
process.on('unhandledRejection', () => {});
stopClockForFiles();
// If the inspector is already open, an editor's debugger is attached, so the terminal's isn't needed.
if (!inspector.url()) debugInTerminal(folder, stop);
await new TypeScriptLibrary(load).perform([testCase]);
