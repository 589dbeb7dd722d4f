import { deriveTree, solutionOf } from '../../src/course/derive/derive-tree.ts';
import { findFunction } from '../../src/course/derive/our-versions.ts';
import { inLanguage } from '../../src/course/derive/stub.ts';
import { apiOf, isCallable } from '../../src/course/derive/task-api.ts';
import type { Task } from '../../src/course/derive/tasks.ts';
import { exerciseFile, LANGUAGES, type Language } from '../../src/course/lessons/languages.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { sessionFolder } from '../../src/course/lessons/sessions.ts';
import { readOutline } from '../../src/course/source/outline.ts';
import { wordsOf } from '../../src/course/source/words.ts';
import { problemAt } from './problem-at.ts';

/**
 * A task's line of helpers has to work as it's typed, and to name the record that the function returns. Our own version
 * is tested, so a helper works if that uses it in the same way.
 */
export async function checkHelpers(task: Task): Promise<Problem[]> {
  const line = /^Helpers: .*/m.exec(task.text)?.[0] ?? '';
  const file = `lessons/${sessionFolder(task.session)}/exercises.md`;
  const problems: Problem[] = [];
  for (const language of LANGUAGES) {
    for (const mistake of await mistakesIn(inLanguage(line, language), task, language))
      problems.push(
        problemAt(file, line || task.text.split('\n')[0]!, `${task.name} in ${language}: ${mistake}`),
      );
  }
  return problems;
}

async function mistakesIn(line: string, task: Task, language: Language): Promise<string[]> {
  const { signature, entries } = await apiOf(task, language);
  const declared = entries.flatMap((entry) => [entry, ...entry.members]);
  if (line === '' && declared.some(isCallable)) return ['add a line that begins with "Helpers:"'];
  const ours = findFunction(await solutionOf(language, task.session), { ...task, id: task.name }, language)!;
  const known = new Set([
    ...usesIn(ours.text),
    ...declared.filter((each) => !isCallable(each)).map(({ name }) => name),
  ]);
  const spans = [...line.matchAll(/`(?:await |new )?([^`]+)`/g)].map(([, code]) => code!);
  const unknown = spans.filter((code) => !known.has(useAt(code)));
  const returned: string[] =
    signature
      .split(/\)(?::| ->) /)
      .at(-1)!
      .match(/\w+/g) ?? [];
  const unnamed = entries.filter(({ name }) => returned.includes(name) && !spans.includes(name));
  // The line can introduce a name itself: "for each `member`".
  const scope = new Set([...(await namesInStub(task, language)), ...spans]);
  const undeclared = spans.flatMap(variablesIn).filter((name) => !scope.has(name));
  return [
    ...undeclared.map((name) => `${name} isn't in scope: use a name that is, or write <${name}>`),
    ...unknown.map((code) => `our version doesn't use ${code} like that`),
    ...unnamed.map(({ name }) => `name the record that it returns, ${name}`),
  ];
}

/** The names in a function as the starter has it, and those that its file imports. */
async function namesInStub({ session, name, file }: Task, language: Language): Promise<string[]> {
  const starter = await deriveTree(language, { session, kind: 'starter' });
  const stub = findFunction(starter, { id: name, file }, language)!;
  const { imports } = readOutline(starter.get(exerciseFile(file, language))!, language);
  const imported = imports.flatMap(({ bindings }) => bindings.map(({ local }) => local));
  return ['this', ...wordsOf(stub.text, language), ...imported];
}

/** The object and the arguments of a call, without placeholders: `room.add(<n>, draft.id)` has `room` and `draft`. */
function variablesIn(code: string): string[] {
  return code.match(/^[a-z]\w*(?=\.)|(?<=\(|, )[a-z]\w*/g) ?? [];
}

/** Every use of a name in some code. `room.log.show(n)` also uses `room` and `room.log`. */
function usesIn(code: string): string[] {
  return [...code.matchAll(/\w[\w.#]*/g)].flatMap(({ 0: path, index }) => {
    const owners = [...path.matchAll(/\./g)].map((dot) => path.slice(0, dot.index));
    return [...owners, useAt(code.slice(index))];
  });
}

/** The use with which some code begins: `room.lastNumber`, or for a call with two arguments, `room.append/2`. */
function useAt(code: string): string {
  const [path] = /^[\w.#]*/.exec(code)!;
  if (code[path.length] !== '(') return path;
  let depth = 0;
  let outermost = '';
  for (const character of code.slice(path.length + 1)) {
    if ('([{'.includes(character)) depth += 1;
    if (')]}'.includes(character)) depth -= 1;
    if (depth < 0) break;
    if (depth === 0) outermost += character;
  }
  return `${path}/${outermost.split(',').filter((argument) => argument.trim()).length}`;
}
