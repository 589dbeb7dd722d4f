import { type Mutant, mutantsOf } from '../../accuracy/alteration.ts';
import { deriveTree } from '../../src/course/derive/derive-tree.ts';
import type { Language } from '../../src/course/lessons/languages.ts';
import { exerciseFile } from '../../src/course/lessons/languages.ts';
import type { Exercise } from '../../src/course/lessons/lesson.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { sessionFolder } from '../../src/course/lessons/sessions.ts';
import { NOT_IMPLEMENTED } from '../../src/verify/report/not-implemented.ts';
import { problemAt } from './problem-at.ts';
import type { Starter } from './starters.ts';

/**
 * Every exercise must have a stub that fails, so that an untouched starter can't pass. It must also have a
 * mutant, which proves that a wrong solution fails a check with hints and a link to the chapter.
 */
export async function checkExercises({ lesson, language, files }: Starter): Promise<Problem[]> {
  const session = lesson.number;
  const snapshot = await deriveTree(language, { session, kind: 'snapshot' });
  const mutants = (await mutantsOf(session)).filter((mutant) => mutant.language === language);
  return lesson.exercises.flatMap((exercise) => {
    const { id, symbol } = exercise;
    const file = exerciseFile(exercise.file, language);
    const path = `${language === 'python' ? 'python/' : ''}solutions/${file}`;
    const pattern = definition(symbol, language);
    const solved = snapshot.get(file) ?? '';
    const stub = functionIn(files.get(file) ?? '', pattern);
    const solution = functionIn(solved, pattern);
    if (!stub || !solution) {
      const message = `${path} has no function ${symbol}: write it, or correct "file" and "symbol" here`;
      return problemAt(`lessons/${sessionFolder(session)}/lesson.ts`, `'${id}'`, message);
    }
    const problems: Problem[] = [];
    if (!stub.includes(`not implemented: ${id}`)) {
      const mark = `${language === 'python' ? '#' : '//'} @exercise ${session} ${id}`;
      const message = `the starter has no stub for "${id}": put "${mark}" above what the learner writes`;
      problems.push(problemAt(path, pattern, message));
    }
    const isWrong = ({ replace }: Mutant) =>
      functionIn(
        replace.reduce((text, [from, by]) => text.replace(from, () => by), solved),
        pattern,
      ) !== solution;
    if (!mutants.some((mutant) => mutant.file === file && isWrong(mutant))) {
      problems.push(withoutMutant(exercise, session, language));
    }
    return problems;
  });
}

/** Every stub in a starter must be one of its lesson's exercises. Otherwise, dsc would never ask for it. */
export function checkStubsAreListed({ lesson, files }: Starter): Problem[] {
  const stubs = [...files.values()].flatMap((text) => [...text.matchAll(new RegExp(NOT_IMPLEMENTED, 'g'))]);
  return stubs
    .map(([, id]) => id)
    .filter((id) => !lesson.exercises.some((exercise) => exercise.id === id))
    .map((id) => {
      const message = `the starter has a stub for "${id}": add it to "exercises" here, or remove its @exercise marker`;
      return problemAt(`lessons/${sessionFolder(lesson.number)}/lesson.ts`, 'exercises:', message);
    });
}

function withoutMutant({ id, symbol }: Exercise, session: number, language: Language): Problem {
  const command = `npm run accuracy -- mutants --session ${session} --only <id> --write`;
  const message = `no mutant has a mistake in ${symbol} (${id}): add one, then ${command}`;
  return problemAt(`accuracy/mutants/${sessionFolder(session)}.ts`, `export const ${language}`, message);
}

/** Matches the first line of a function or method, and its indentation. */
function definition(symbol: string, language: Language): RegExp {
  const name = symbol.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  return language === 'python'
    ? new RegExp(`^( *)(?:async )?def _?${name}\\(`, 'm')
    : new RegExp(`^( *)(?:export )?(?:async )?(?:function )?#?${symbol}(?:<.*>)?\\(`, 'm');
}

/** The text of a function or method: all lines up to the next one that isn't indented more, except for closing brackets. */
function functionIn(source: string, pattern: RegExp): string | undefined {
  const found = pattern.exec(source);
  if (!found) return undefined;
  const next = new RegExp(`^ {0,${found[1]!.length}}[^\\s)}]`);
  const [first, ...lines] = source.slice(found.index).split('\n');
  const end = lines.findIndex((line) => next.test(line));
  return [first, ...(end === -1 ? lines : lines.slice(0, end))].join('\n');
}
