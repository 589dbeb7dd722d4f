import { readFileSync, writeFileSync } from 'node:fs';
import { describeProblem, type Problem, problemIn } from '../../course/lessons/problem.ts';
import { prepareBook, prepareMarkdown } from './prepare-book.ts';
import type { Book, PreprocessorContext } from './protocol.ts';

const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;

/**
 * `dsc preprocess`, which mdBook calls (see `book/book.toml`). It isn't a command of the CLI, because loading
 * the CLI would slow down each build.
 * @returns the exit code
 */
export async function main(): Promise<number> {
  const [context, book] = JSON.parse(readFileSync(STDIN, 'utf8')) as [PreprocessorContext, Book];
  const prepare = context.renderer === 'html' ? prepareBook : prepareMarkdown;
  const problems = await prepare(context, book).catch(asProblems);
  writeFileSync(STDERR, problems.map((problem) => `${describeProblem(problem)}\n`).join(''));
  if (problems.length > 0) return 1;
  writeFileSync(STDOUT, JSON.stringify(book));
  return 0;
}

/** Wrong markers in a solution stop the build early. Reports them like any other problem. */
function asProblems(error: unknown): Problem[] {
  const problem = problemIn(error);
  if (problem) return [problem];
  throw error;
}
