import { glob, readFile } from 'node:fs/promises';
import { mutantsOf, nameOf } from '../../accuracy/alteration.ts';
import type { Catches } from '../../accuracy/catches.ts';
import { deriveTree } from '../../src/course/derive/derive-tree.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { sessionFolder } from '../../src/course/lessons/sessions.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { parseHints } from '../../src/verify/functions/hints.ts';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';
import { problemAt } from './problem-at.ts';

/** A name from the code, such as `sendWithRetry`: it has a capital letter after a lowercase one. */
const CODE_NAME = /[A-Za-z]*[a-z][A-Z][A-Za-z]*/g;

/** In a check's code: a nudge, and the hint that follows it. A test covers the third one, which is for projects. */
const HINTS = /\[\s*(['"`]).*\1,\s*(['"`]).*[.?]\2/g;

/** In a function's description: a heading in `hints.md`, such as `'#out-of-time'`. */
const HINT_KEY = /(?<=')#[a-z][a-z\d-]*(?=')/g;

/** Hints may mention only names that are in the session's code. */
export async function checkHints(session: number): Promise<Problem[]> {
  const tree = await deriveTree('typescript', { session, kind: 'snapshot' });
  const names = new Set([...tree.values()].join('\n').match(CODE_NAME));
  const folder = `lessons/${sessionFolder(session)}`;
  const textsByFile = new Map([[`${folder}/hints.md`, [...(await hintsIn(folder)).values()].flat()]]);
  // Not only checks have hints, but also each cause, so they're found in the source.
  for (const [file, source] of await sourcesIn(`${folder}/checks`))
    textsByFile.set(file, source.match(HINTS) ?? []);
  return [...textsByFile].flatMap(([file, texts]) =>
    (texts.join('\n').match(CODE_NAME) ?? [])
      .filter((name) => !names.has(name))
      .map((name) =>
        problemAt(file, name, `nothing in session ${session}'s code is called "${name}": correct the hint`),
      ),
  );
}

/** Every hint that a function refers to must be in `hints.md`, and every hint there must be used. */
export async function checkHintKeys(session: number): Promise<Problem[]> {
  const folder = `lessons/${sessionFolder(session)}`;
  const functions = await loadFunctions(session, 'typescript');
  const used = new Set(functions.map(({ id }) => `#${id}`));
  const problems: Problem[] = [];
  for (const [file, source] of await sourcesIn(`${folder}/functions`)) {
    for (const key of source.match(HINT_KEY) ?? []) {
      used.add(key);
      if (functions[0]!.hintTexts.has(key)) continue;
      problems.push(
        problemAt(file, `'${key}'`, `there's no such hint: add "### ${key.slice(1)}" to ${folder}/hints.md`),
      );
    }
  }
  const complain = (key: string, message: string) =>
    problems.push(problemAt(`${folder}/hints.md`, new RegExp(`^#+ ${key.slice(1)}$`), message));
  // The functions that this session takes over from the one before still need their own hints.
  const before = session > 1 ? await loadFunctions(session - 1, 'typescript') : [];
  const inherited = before.find((one) =>
    functions.some(({ id, file }) => id === one.id && file === one.file),
  )?.hintTexts;
  for (const key of (await hintsIn(folder)).keys()) {
    if (!used.has(key)) complain(key, `no function uses this hint: refer to it as '${key}', or remove it`);
    if (inherited?.has(key)) complain(key, 'this hint hides one of an earlier session: give it another name');
  }
  return problems;
}

/** Every specific hint must be in the report of some mutant, so that somebody has seen it beside a real mistake. */
export async function checkHintsAreShown(sessions: readonly number[], catches: Catches): Promise<Problem[]> {
  const problems: Problem[] = [];
  // A session can show the hints of an earlier one, so a key stays here until a session defines it.
  const shown = new Set<string | undefined>();
  for (const session of sessions.toReversed()) {
    for (const mutant of await mutantsOf(session)) shown.add(catches.get(nameOf(mutant))?.hint);
    const folder = `lessons/${sessionFolder(session)}`;
    const general = (await loadFunctions(session, 'typescript')).map(({ id }) => `#${id}`);
    for (const key of (await hintsIn(folder)).keys()) {
      if (shown.delete(key) || general.includes(key)) continue;
      const command = `npm run accuracy -- mutants --session ${session} --only <its id> --write`;
      const message = `no mutant is known to get this hint: remove it, or add a plausible mutant and run ${command}`;
      problems.push(problemAt(`${folder}/hints.md`, new RegExp(`^#+ ${key.slice(1)}$`), message));
    }
  }
  return problems;
}

async function hintsIn(folder: string) {
  return parseHints(await readFile(packagePath(folder, 'hints.md'), 'utf8'));
}

/** The TypeScript files in a folder, by their path. */
async function sourcesIn(folder: string): Promise<Map<string, string>> {
  const sources = new Map<string, string>();
  for await (const name of glob('*.ts', { cwd: packagePath(folder) }))
    sources.set(`${folder}/${name}`, await readFile(packagePath(folder, name), 'utf8'));
  return sources;
}
