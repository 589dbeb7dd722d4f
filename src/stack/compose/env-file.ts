import { ExitCode, UserError } from '../../machine/user-error.ts';
import { interpolate, type Variables } from './interpolation.ts';

/** The fix for anything that dsc refuses. It can't tell a mistake from a part of Compose that it doesn't know. */
export const RUN_BY_HAND =
  "Undo that change, or start the nodes yourself. In the file's folder, this runs any valid Compose file:\ndocker compose up --build";

/** A value in single or double quotes, without escapes. Only a comment can follow it. */
const QUOTED = /^(?:'([^']*)(?<!\\)'|"([^"\\]*)")\s*(?:#|$)/;

const APPENDED = "this line is in UTF-16, which Windows PowerShell's >> writes, but the others aren't";

/** A variable, and where it's set: `.env:3`. */
export interface EnvVariable {
  value: string;
  place: string;
}

/**
 * Parses a `.env` file the way Compose does: `NAME=value` lines, comments, quoted values, and variables in
 * values. Other shell syntax isn't supported.
 * @param name the file's name, for errors
 * @param environment variables for `${...}`, which override earlier lines
 * @throws UserError that names the line
 */
export function parseEnvFile(name: string, text: string, environment: Variables): Map<string, EnvVariable> {
  const variables = new Map<string, EnvVariable>();
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const place = `${name}:${index + 1}`;
    if (line.includes('\0')) throw invalid(place, APPENDED, 'Delete it, and add it in your editor.');
    if (/^\s*(#|$)/.test(line)) continue;
    const [, key, raw] = /^\s*(?:export\s+)?([A-Za-z_][\w.-]*)\s*(?:[=:]\s*(.*?)\s*)?$/.exec(line) ?? [];
    if (key === undefined) throw invalid(place, `"${line.trim()}" isn't NAME=value`);
    // A name without a value gets its value from the shell.
    if (raw === undefined) continue;
    const [, literal, quoted] = QUOTED.exec(raw) ?? [];
    if (/^["']/.test(raw) && !QUOTED.test(raw))
      throw invalid(place, 'dsc supports only one pair of quotes, on one line, and without escapes');
    const plain = literal ?? quoted ?? raw.split(' #')[0]!.trimEnd();
    try {
      const known = { ...valuesOf(variables), ...environment };
      const value = literal ?? interpolate(plain, known);
      variables.set(key, { value, place });
    } catch (error) {
      throw invalid(place, (error as Error).message);
    }
  }
  return variables;
}

export function valuesOf(variables: ReadonlyMap<string, EnvVariable>): Record<string, string> {
  return Object.fromEntries([...variables].map(([name, { value }]) => [name, value]));
}

function invalid(place: string, problem: string, fix = RUN_BY_HAND): UserError {
  return new UserError(`${place}: ${problem}`, {
    code: 'env-invalid',
    fix,
    exitCode: ExitCode.usage,
  });
}
