import { deriveTree, solutionOf } from '../src/course/derive/derive-tree.ts';
import { exerciseFile, LANGUAGES } from '../src/course/lessons/languages.ts';
import type { CheckInfo } from '../src/verify/check.ts';
import type { FunctionCheck } from '../src/verify/functions/function-check.ts';
import { loadFunctions } from '../src/verify/functions/load-functions.ts';
import { loadChecks, loadStages } from '../src/verify/load-checks.ts';
import { type Alteration, type Mutant, mutantsOf, nameOf, type Of } from './alteration.ts';

/** What catches a mutant: a function that returns something wrong, the first check that fails, or both. */
export interface Catch {
  function?: string | undefined;
  /** The specific hint in that function's report, if it has one: `#out-of-time`. */
  hint?: string | undefined;
  /** The check's id. */
  check?: string | undefined;
  /** Whether it fails only on live nodes. */
  isLive?: boolean;
  /** Whether it takes the deeper search. */
  isDeep?: boolean;
}

/** What catches each mutant, by the mutant's name. */
export type Catches = Map<string, Catch>;

/**
 * What the first failure leads to: the function with the mistake, another function of the same exercise, a
 * function that calls the wrong code, or the section of the book that explains the mistake.
 */
export type Lead = 'function' | 'exercise' | 'caller' | 'chapter';

/** The leads of a session's mutants, by the mutant's name. A mutant whose first failure misleads has none. */
export async function leadsOf(session: number, catches: Catches): Promise<Map<string, Lead>> {
  const mutants = await mutantsOf(session);
  // A check that exists only from scratch leads to its section of the contract.
  const checks = [...(await loadChecks(session)), ...(await loadStages(session))];
  const leads = new Map<string, Lead>();
  for (const language of LANGUAGES) {
    const files = await deriveTree(language, { session, kind: 'snapshot' });
    const functions = await loadFunctions(session, language);
    for (const mutant of mutants.filter((each) => each.language === language)) {
      const { function: name, check } = catches.get(nameOf(mutant)) ?? {};
      const failure = functions.find(({ id }) => id === name) ?? checks.find(({ id }) => id === check);
      const lead = failure && leadOf(mutant, failure, functions, files);
      if (lead) leads.set(nameOf(mutant), lead);
    }
  }
  return leads;
}

/** The mutants of a session that change a function that learners write. */
export async function mutantsInExercises(session: number): Promise<Of<Mutant>[]> {
  const found: Of<Mutant>[] = [];
  for (const mutant of await mutantsOf(session)) {
    const files = await solutionOf(mutant.language, session);
    const functions = await loadFunctions(session, mutant.language);
    if (changedFunctions(mutant, functions, files).some(({ exercise }) => exercise)) found.push(mutant);
  }
  return found;
}

function changedFunctions(
  mutant: Of<Mutant>,
  functions: readonly FunctionCheck[],
  files: ReadonlyMap<string, string>,
): FunctionCheck[] {
  const changed = changedNames(mutant, files.get(mutant.file)!);
  const isInFile = ({ file }: FunctionCheck) => exerciseFile(file, mutant.language) === mutant.file;
  return functions.filter((each) => isInFile(each) && changed.includes(each.id));
}

function leadOf(
  mutant: Of<Mutant>,
  failure: FunctionCheck | CheckInfo,
  functions: readonly FunctionCheck[],
  files: ReadonlyMap<string, string>,
): Lead | undefined {
  const fileOf = ({ file }: FunctionCheck) => exerciseFile(file, mutant.language);
  const changed = changedNames(mutant, files.get(mutant.file)!);
  const wrong = changedFunctions(mutant, functions, files);
  const exercises = wrong.flatMap(({ exercise }) => exercise ?? []);
  const isMate = ({ exercise }: FunctionCheck) => exercise !== undefined && exercises.includes(exercise);
  if ('testCases' in failure) {
    if (wrong.includes(failure)) return 'function';
    if (isMate(failure)) return 'exercise';
    const code = definitionsIn(files.get(fileOf(failure))!).find(({ name }) => name === failure.id)?.code;
    const calls = (name: string) => new RegExp(`(\\b|_)${name}\\(`).test(code ?? '');
    if (wrong.length === 0 && changed.some(calls)) return 'caller';
  }
  const explained =
    wrong.length === 0
      ? [mutant.chapter]
      : functions.filter((each) => wrong.includes(each) || isMate(each)).map(({ chapter }) => chapter);
  return explained.includes(failure.chapter) ? 'chapter' : undefined;
}

/** The names of the functions, methods, and constants that an alteration changes. */
function changedNames({ replace }: Alteration, source: string): string[] {
  const definitions = definitionsIn(source);
  return replace.flatMap(([from, by]) => {
    const same = [...from].findIndex((letter, index) => letter !== by[index]);
    const changed = source.indexOf(from) + (same === -1 ? from.length : same);
    return definitions.findLast(({ start }) => start <= changed)?.name ?? [];
  });
}

interface Definition {
  /** Without a leading `#` or underscore. */
  name: string;
  /** Where it begins in the file. */
  start: number;
  /** Everything up to the next definition. */
  code: string;
}

const DEFINITION =
  /^(?:export )?(?:async )?(?:function|const|let|class) (\w+)|^ {2}(?:static |async |get )*#?(\w+)\(.*[{(]$|^ *(?:async )?def _*(\w+)|^(\w+) = /gm;

/** A file's functions, methods, classes, and constants, in either language. */
function definitionsIn(source: string): Definition[] {
  const found = [...source.matchAll(DEFINITION)];
  return found.map((match, index) => ({
    name: match.slice(1).find((name) => name !== undefined)!,
    start: match.index,
    code: source.slice(match.index, found[index + 1]?.index),
  }));
}
