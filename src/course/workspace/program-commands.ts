/** How a program is built and started everywhere but in Docker: as a local process, in virtual time, and in grading. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as v from 'valibot';
import { decodeText } from '../../machine/files/files.ts';
import { readRecord } from '../../machine/files/json-file.ts';
import { parseJson } from '../../machine/json.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { type AnyLanguage, LANGUAGES, type Language } from '../lessons/languages.ts';

export const COMMANDS_FILE = 'program.json';

const EXAMPLE = '{ "build": ["make", "server"], "start": ["./server"] }';

/** Grading leaves out these folders, and nothing would bring them up to date without a build. */
const COMPILER_OUTPUT = /^(\.\/)?(dist|target)\//;

const SHELL_OPERATORS = ['&&', '||', '|', '&', '<', '>', '>>'];

const CommandSchema = v.pipe(
  v.array(v.pipe(v.string(), v.excludes('\0', 'has a null character'))),
  v.check(([program]) => Boolean(program), "has to begin with a program's name"),
  v.check(([program = '']) => !/^[\w.-]+\s/.test(program), 'needs a separate string for each argument'),
  v.check(
    (words) => !words.some((word) => SHELL_OPERATORS.includes(word)),
    "can't use operators like && or |, because no shell runs it. Put those steps in a script",
  ),
);

export const CommandsSchema = v.pipe(
  v.strictObject({
    build: v.optional(CommandSchema),
    /** The Compose file's `command` is appended to it. */
    start: v.pipe(
      CommandSchema,
      v.check(
        ([program = '']) => !['npm', 'npx', 'pnpm', 'yarn'].includes(program),
        'has to start your program directly, because a package manager can keep SIGTERM from reaching it',
      ),
    ),
  }),
  v.forward(
    v.check(
      ({ build, start }) => build !== undefined || !start.some((word) => COMPILER_OUTPUT.test(word)),
      `is missing, but "start" runs a compiler's output, which could be out of date`,
    ),
    ['build'],
  ),
);

/** Each command is a program and its arguments. No shell reads them. */
export type Commands = v.InferOutput<typeof CommandsSchema>;

export const DEFAULT_COMMANDS = {
  typescript: { start: ['node', 'main.ts'] },
  python: { start: ['python3', '-u', '-m', 'main'] },
  go: { build: ['go', 'build', '-o', 'server', '.'], start: ['./server'] },
  java: {
    build: ['mvn', '--quiet', '--batch-mode', 'compile', 'dependency:copy-dependencies', 'jar:jar'],
    start: ['java', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx128m', '-jar', 'target/server.jar'],
  },
  rust: { build: ['cargo', 'build', '--quiet'], start: ['./target/debug/server'] },
} satisfies Partial<Record<AnyLanguage, Commands>>;

/** The files that show a program's language. If a folder has several, the first counts. */
export const LANGUAGE_BY_FILE: ReadonlyMap<string, AnyLanguage> = new Map([
  ['go.mod', 'go'],
  ['pom.xml', 'java'],
  ['Cargo.toml', 'rust'],
  ['main.go', 'go'],
  ['main.py', 'python'],
  ['main.ts', 'typescript'],
]);

/**
 * The commands in a folder's `program.json`, or else its language's. Guided code always has its language's.
 * @returns undefined if there's neither such a file nor a known language
 * @throws UserError `program-json-invalid`
 */
export async function readCommands(folder: string): Promise<Commands | undefined> {
  const guided = guidedLanguage(folder);
  if (guided) return DEFAULT_COMMANDS[guided];
  const own = await readRecord(join(folder, COMMANDS_FILE), CommandsSchema, {
    code: 'program-json-invalid',
    fix: `Write it like this, with or without "build": ${EXAMPLE}`,
    exitCode: ExitCode.usage,
  });
  if (own) return own;
  const language = languageOfFolder(folder);
  return language === 'other' ? undefined : DEFAULT_COMMANDS[language];
}

/** Like `readCommands`. @throws UserError `program-json-missing` if there are none */
export async function requireCommands(folder: string): Promise<Commands> {
  const commands = await readCommands(folder);
  if (commands) return commands;
  throw new UserError(`${join(folder, COMMANDS_FILE)} is missing.`, {
    code: 'program-json-missing',
    why: 'Without Docker, that file says how to build and start your program.',
    fix: `Create it, with your own commands: ${EXAMPLE}`,
    exitCode: ExitCode.usage,
  });
}

/** The language of the interpreter that `program.json` starts, or else of the folder's files. Ignores a damaged file. */
export function languageOfFolder(folder: string): AnyLanguage {
  const file = join(folder, COMMANDS_FILE);
  const text = existsSync(file) ? decodeText(readFileSync(file)) : '';
  const [program = ''] = parseJson(text, CommandsSchema).value?.start ?? [];
  if (program === 'node') return 'typescript';
  if (isPython(program)) return 'python';
  for (const [name, language] of LANGUAGE_BY_FILE) if (existsSync(join(folder, name))) return language;
  return 'other';
}

/** Whether a command's first word is one of Python's names. */
export function isPython(program: string): boolean {
  return /^(python[\d.]*|py)$/.test(program);
}

/** Guided code is in a folder that's named after its language. A program from scratch is named after its system. */
function guidedLanguage(folder: string): Language | undefined {
  return LANGUAGES.find((language) => language === basename(folder));
}
