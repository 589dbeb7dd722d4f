/** Finds a result, or a part of one, that has another type than ours. */
import type { Language } from '../../../course/lessons/languages.ts';
import type { UncheckedJson } from '../../../machine/json.ts';
import type { FunctionDescription } from '../function-check.ts';
import { sameName } from '../names.ts';
import { type CallResults, ifReturned, type TestCase } from '../test-case.ts';

/** These fields hold a client's JSON, or in the case of `seen`, a map. Another shape there is just a wrong value. */
const OPEN_FIELDS = new Set(['payload', 'reply', 'result', 'seen', 'value']);

export interface WrongType {
  kind: 'type';
  /** The index of the call. */
  about: number;
  /** The fields and positions that lead to the wrong part of its result. Empty if it's the whole result. */
  path: (string | number)[];
  ours: UncheckedJson;
  theirs: UncheckedJson;
}

type Mismatch = Pick<WrongType, 'path' | 'ours' | 'theirs'>;

/** What this file needs of a `Comparison`. */
interface Compared {
  check: Pick<FunctionDescription, 'id' | 'hasOpenResultType'>;
  testCase: TestCase;
  seen: CallResults;
  expected: CallResults;
  language: Language;
}

/**
 * Python's callers unpack a tuple where TypeScript's read an object's fields. Rules accept both, so this finds a result
 * that has the other language's shape.
 */
export function findWrongShape({
  check,
  testCase,
  expected,
  seen,
  language,
}: Compared): WrongType | undefined {
  for (const [about, { name, returnsTuple }] of testCase.calls.entries()) {
    const ours = ifReturned(expected.calls[about])?.returned;
    const theirs = ifReturned(seen.calls[about])?.returned;
    if (!returnsTuple || !sameName(name, check.id) || ours == null || theirs == null) continue;
    if (Array.isArray(theirs) !== (language === 'python'))
      return { kind: 'type', about, path: [], ours, theirs };
  }
  return undefined;
}

/**
 * Looks at the calls of the function that's judged. A result that's missing has no type. This only explains a failure,
 * and never causes one.
 */
export function findWrongType({
  check,
  testCase,
  expected,
  seen,
  language,
}: Compared): WrongType | undefined {
  if (check.hasOpenResultType) return undefined;
  for (const [about, { name, returnsTuple }] of testCase.calls.entries()) {
    const { returned: ours, container: ourContainer } = ifReturned(expected.calls[about]) ?? {};
    const { returned: theirs, container } = ifReturned(seen.calls[about]) ?? {};
    if (!sameName(name, check.id) || ours == null) continue;
    if (container && container !== ourContainer) return { kind: 'type', about, path: [], ours, theirs };
    const isTuple = returnsTuple && language === 'python' && Array.isArray(theirs);
    const mismatch = isTuple ? inTuple(ours, theirs) : inValue(ours, theirs, []);
    if (mismatch) return { kind: 'type', about, ...mismatch };
  }
  return undefined;
}

/** Python's tuple has the fields of our record, in their order. */
function inTuple(ours: object, theirs: readonly unknown[]): Mismatch | undefined {
  const fields = Object.entries(ours);
  if (fields.length !== theirs.length) return { path: [], ours, theirs };
  return fields
    .map(([field, our], index) => (OPEN_FIELDS.has(field) ? undefined : inValue(our, theirs[index], [index])))
    .find(Boolean);
}

function inValue(ours: UncheckedJson, theirs: UncheckedJson, path: Mismatch['path']): Mismatch | undefined {
  if (ours == null || theirs == null) return undefined;
  if (!haveSameType(ours, theirs)) return { path, ours, theirs };
  if (typeof ours !== 'object') return undefined;
  // All items of a list have the same type.
  if (Array.isArray(theirs))
    return theirs.map((item, index) => inValue(ours[0], item, [...path, index])).find(Boolean);
  return Object.keys(ours)
    .filter((field) => !OPEN_FIELDS.has(field))
    .map((field) => inValue(ours[field], theirs[field], [...path, field]))
    .find(Boolean);
}

/**
 * Learners can add fields, and a bug can leave an optional one unset. So a record is of another type only if it lacks
 * at least half of our fields, or spells one of them differently.
 */
function haveSameType(ours: UncheckedJson, theirs: UncheckedJson): boolean {
  if (typeof ours !== typeof theirs || Array.isArray(ours) !== Array.isArray(theirs)) return false;
  if (typeof ours !== 'object' || Array.isArray(ours)) return true;
  const fields = Object.keys(ours);
  const missing = fields.filter((field) => !(field in theirs));
  const isRespelled = (field: string) => Object.keys(theirs).some((other) => sameName(other, field));
  return missing.length === 0 || (missing.length < fields.length / 2 && !missing.some(isRespelled));
}
