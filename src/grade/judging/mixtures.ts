/** Programs that have some of a learner's functions, and our versions of the others. */
import { solutionOf } from '../../course/derive/derive-tree.ts';
import { exerciseFile, type Language } from '../../course/lessons/languages.ts';
import type { Assignment } from '../assignment.ts';
import type { Program } from '../sandboxes/protocol.ts';

/** A statement that keeps a module from loading. The semicolon ends whatever comes before it. */
const FAIL_TO_LOAD = {
  typescript: "\n;throw new Error('planted');\n",
  python: '\nraise ImportError("planted")\n',
};

/**
 * Keeps these functions of the learner's, and uses our versions of the rest. Files with none of them are replaced
 * entirely, so that a syntax error affects only the functions in its own file.
 * @param own the functions' TypeScript names, in either language
 */
export async function withOnly(
  own: readonly string[],
  program: Program,
  assignment: Assignment,
): Promise<Program> {
  const language = program.language!;
  const solution = await solutionOf(language, assignment.lesson.number);
  const ownFiles = filesOf(own, language, assignment);
  const files = new Map(program.files);
  const ours: string[] = [];
  for (const { name, file } of assignment.tasks) {
    const path = exerciseFile(file, language);
    if (!ownFiles.includes(path)) files.set(path, Buffer.from(solution.get(path)!).toString('base64'));
    else if (!own.includes(name)) ours.push(name);
  }
  return { language, files: [...files], ours };
}

/**
 * Appends a statement that throws to the files of these functions. Their top-level code still runs, but the import fails,
 * so a report in which one of the functions passes must be forged.
 */
export function withInjectedLoadError(
  own: readonly string[],
  program: Program,
  assignment: Assignment,
): Program {
  const language = program.language!;
  const files = new Map(program.files);
  for (const path of filesOf(own, language, assignment)) {
    const parts = [Buffer.from(files.get(path)!, 'base64'), Buffer.from(FAIL_TO_LOAD[language])];
    files.set(path, Buffer.concat(parts).toString('base64'));
  }
  return { ...program, files: [...files] };
}

function filesOf(names: readonly string[], language: Language, { tasks }: Assignment): string[] {
  const named = tasks.filter(({ name }) => names.includes(name));
  return [...new Set(named.map(({ file }) => exerciseFile(file, language)))];
}
