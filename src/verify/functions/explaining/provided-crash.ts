/** Follows a crash in provided code back to the learner's line that called it. */
import { findDefinition, type Named, type Sources } from '../../../course/derive/our-versions.ts';
import { exerciseFile } from '../../../course/lessons/languages.ts';
import type { Statement } from '../../../course/source/statement.ts';
import { rethrowIfBug } from '../../../machine/bugs.ts';
import type { Place } from '../../../simulator/index.ts';
import { isObject } from '../../../systems/bodies.ts';
import type { Fact } from '../../outcome.ts';
import { findDifference } from '../comparing/difference.ts';
import { formatName } from '../names.ts';
import { type Frame, ifThrew, type Library, plain } from '../test-case.ts';
import { thrownAtRow } from './account.ts';
import { parameterName } from './call-text.ts';
import type { Counterexample } from './counterexample.ts';
import { formatBriefly, formatValue } from './format-value.ts';
import { isPartOf, type TwoVersions } from './two-versions.ts';

/**
 * Source code that lists a function's arguments. Results can't hold functions, so those are replaced by their names.
 */
const ARGUMENTS =
  "[...arguments].map((each) => typeof each === 'function' ? { $: 'given', name: each.name } : each)";

export interface ProvidedCrash {
  /** The learner's last line before the crash. Undefined if their code had already returned. */
  place: Place | undefined;
  /** The provided function that this line calls. */
  called: string | undefined;
  /** That call with its arguments, and where it crashed. */
  facts: Fact[];
}

/** Loads the learner's functions, with the text of some files replaced. */
type LibraryWith = (changed: Sources) => Promise<Library>;

/**
 * @param culprit the function that's to blame. The session's other functions that it calls count as provided.
 * @returns undefined unless the failure is a crash in a provided statement that the learner hasn't changed
 */
export async function findProvidedCrash(
  found: Counterexample,
  culprit: Named,
  versions: TwoVersions,
  libraryWith: LibraryWith,
): Promise<ProvidedCrash | undefined> {
  const { crashed, frames = [] } = found.thrown ?? {};
  const names = frames.map((frame) => functionAt(frame, versions)?.id);
  const inOther = names.slice(0, Math.max(0, names.indexOf(culprit.id))).findLastIndex(Boolean);
  const own = frames.findIndex((frame, index) => index > inOther && !isProvided(frame, versions));
  if (!crashed || !frames[0] || own === 0) return undefined;
  const thrownAt = thrownAtRow(frames[0], versions);
  const callee = frames[own - 1];
  const called = callee && statementAt(callee, versions)?.within[0];
  if (!called) return { place: frames[own], called, facts: [thrownAt] };
  const args = callee.args ?? (await argumentsInTypeScript(callee, called, found, versions, libraryWith));
  return { place: frames[own], called, facts: [...callRows(called, args, found), thrownAt] };
}

function statementAt({ file, line }: Place, versions: TwoVersions): Statement | undefined {
  return versions.statementsIn(file, 'theirs').findLast((statement) => statement.line <= line);
}

/** The session's function that a line is in, if any. */
function functionAt(place: Place, versions: TwoVersions): Named | undefined {
  const { functions, language } = versions;
  const statement = statementAt(place, versions);
  const judged = functions.filter(({ file }) => exerciseFile(file, language) === place.file);
  return statement && judged.find((each) => isPartOf(statement, each, language));
}

function isProvided(place: Place, versions: TwoVersions): boolean {
  const statement = statementAt(place, versions);
  if (!statement || functionAt(place, versions)) return false;
  const isSame = ({ key, within }: Statement) => key === statement.key && within[0] === statement.within[0];
  return versions.statementsIn(place.file, 'ours').some(isSame);
}

/**
 * JavaScript's stack traces have no arguments. So the test case is repeated with a version of the function that adds
 * them to the error.
 * @returns undefined if that doesn't work
 */
async function argumentsInTypeScript(
  { file }: Frame,
  name: string,
  { testCase, about }: Counterexample,
  versions: TwoVersions,
  libraryWith: LibraryWith,
): Promise<unknown[] | undefined> {
  const source = versions.theirs.get(file) ?? '';
  const definition = versions.language === 'typescript' && findDefinition(source, name, 'typescript');
  if (!definition) return undefined;
  const head = versions.statementsIn(file, 'theirs').find(({ offset }) => offset >= definition.from);
  // An arrow function has no `arguments`.
  if (!head?.code.endsWith('{') || head.code.endsWith('=> {')) return undefined;
  const start = head.offset + head.text.length;
  const end = definition.to - 1;
  const body = `try {${source.slice(start, end)}} catch (error) { error.passed = ${ARGUMENTS}; throw error; }`;
  let library: Library | undefined;
  try {
    library = await libraryWith(new Map([[file, source.slice(0, start) + body + source.slice(end)]]));
    const [outcome] = await library.perform([testCase]);
    return ifThrew(outcome?.calls[Number(about)])?.threw.passed;
  } catch (error) {
    return rethrowIfBug(error);
  } finally {
    library?.reset();
  }
}

/**
 * Rows that show the call that the learner's line made. A record that their function received and passed on is shown by
 * its parameter's name, and a second row lists the fields that the function had changed by then.
 */
function callRows(name: string, args: readonly unknown[] | undefined, found: Counterexample): Fact[] {
  const { testCase, outcome, context } = found;
  const call = Number(found.about);
  const changes: string[] = [];
  const texts = args?.map((arg) => {
    if (typeof arg === 'string' && Object.hasOwn(testCase.given ?? {}, arg))
      return formatValue({ $: 'given', name: arg }, context);
    const n = isObject(arg) ? outcome.calls[call]!.args.findIndex((each) => isSame(each, arg)) : -1;
    if (n < 0) return formatBriefly(arg, context);
    const parameter = parameterName(call, n, context);
    const before = plain(testCase.calls[call]!.args[n]) as Record<string, unknown>;
    for (const [field, value] of Object.entries(arg as object)) {
      if (!(field in before) || isSame(before[field], value)) continue;
      const text = formatBriefly(value, { ...context, holder: field });
      changes.push(`${parameter}.${formatName(field, context.language)} is ${text}`);
    }
    return parameter;
  });
  const row = { label: 'Your call', text: `${name}(${texts?.join(', ') ?? '...'})` };
  if (changes.length === 0) return [row];
  return [row, { label: 'By then', text: changes.join(', and ') }];
}

/** A test case's sets can have any order, and those of an outcome are sorted. */
function isSame(one: unknown, other: unknown): boolean {
  const sorted = (value: unknown) => (Array.isArray(value) ? value.toSorted() : value);
  return !findDifference(sorted(one), sorted(other));
}
