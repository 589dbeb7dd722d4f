import { inLanguage } from '../../course/derive/stub.ts';
import { type FunctionDescription, firstViolation, type Hint, type Violation } from './function-check.ts';
import { type CallResults, type Ended, resultsOf, type Scenario } from './scenario.ts';
import { type Spelling, sameName, spellCall, spellName, spellValue } from './spell.ts';

/** How much two results of a calculation can differ. */
const GRAIN = 0.01;

/** Larger numbers are times, in epoch ms. Two programs never read the clock at exactly the same time. */
const EARLIEST_DATE = 1e12;
const DATE_GRAIN_MS = 3;

/** If a call ends this much too early, the explanation says so, ms. */
const NOTICEABLE_MS = 20;

/** Returned values with fewer characters than this are shown whole. */
const SHORT = 60;

interface Difference {
  path: string[];
  expected: unknown;
  seen: unknown;
}

/** What a function did, and what our solution does in the same scenario. */
export interface Pair {
  scenario: Scenario;
  expected: CallResults;
  seen: CallResults;
}

/** Says what's wrong with a result, in the learner's language. @returns undefined if nothing is */
export function findViolation(
  check: FunctionDescription,
  pair: Pair,
  spelling: Spelling,
): Violation | undefined {
  const { scenario, expected, seen } = pair;
  const crash = seen.calls.findIndex(({ crashed }) => crashed);
  // If our solution passes on an error of the operating system, others can throw one of their own.
  const ours = expected.calls[crash]?.threw;
  if (crash >= 0 && !(ours && ours.error in globalThis)) return describeCall(crash, pair, spelling);
  const view = check.view ?? (check.rules ? () => undefined : (outcome) => ({ calls: resultsOf(outcome) }));
  const right = view(expected, scenario);
  let difference: Difference | undefined;
  let hint: Hint | undefined;
  try {
    const violation = firstViolation(check.rules ?? {}, seen, scenario);
    if (violation)
      return {
        ...violation,
        expected: inLanguage(violation.expected, spelling.language),
        seen: inLanguage(violation.seen, spelling.language),
      };
    difference = findDifference(right, view(seen, scenario));
    hint = difference && check.hintFor?.(seen, expected, scenario, difference.path);
  } catch (error) {
    // Something that every solution has is missing, such as a field of a message, so the check can't go on.
    difference = findDifference(everythingIn(expected), everythingIn(seen));
    if (!difference) throw error;
  }
  return difference && { ...describe(difference, check, pair, spelling), hint };
}

/** What the calls returned, the fields of the last one's arguments, which it may have changed, and what it called. */
function everythingIn(outcome: CallResults): unknown {
  const fields = Object.assign({}, ...outcome.calls.at(-1)!.args.filter((each) => typeof each === 'object'));
  const called = outcome.fakes.map(({ name, args }) => ({ name, args }));
  return { ...fields, calls: resultsOf(outcome), called };
}

/**
 * The first place where two values differ. undefined and null count as the same, because Python only has
 * None.
 */
function findDifference(expected: any, seen: any): Difference | undefined {
  if ((expected ?? null) === (seen ?? null)) return undefined;
  if (typeof expected === 'number' && typeof seen === 'number') {
    const grain = expected > EARLIEST_DATE ? DATE_GRAIN_MS : GRAIN;
    return Math.abs(expected - seen) <= grain ? undefined : { path: [], expected, seen };
  }
  const areObjects = expected && seen && typeof expected === 'object' && typeof seen === 'object';
  if (!areObjects || Array.isArray(expected) !== Array.isArray(seen) || expected.length !== seen.length)
    return { path: [], expected, seen };
  const extra = Object.keys(seen).filter((key) => !Object.hasOwn(expected, key));
  for (const key of Object.keys(expected).concat(extra)) {
    const difference = findDifference(expected[key], seen[key]);
    if (difference) return { ...difference, path: [key, ...difference.path] };
  }
  return undefined;
}

function describe(
  { path, expected, seen }: Difference,
  { id }: FunctionDescription,
  pair: Pair,
  { language, fields }: Spelling,
): Violation {
  const { calls } = pair.scenario;
  // The field that differs matters in the arguments, too, because a wrong value can come from there.
  const spelling = { language, fields: fields && new Set([...fields, ...path]) };
  const index = Number(path[1]);
  if (path[0] === 'calls' && path.length > 1) {
    const whole = spellValue(pair.expected.calls[index]!.returned, spelling);
    const inside = path.slice(3).map((part) => spellName(part, language));
    if (path[2] !== 'returned' || inside.length === 0 || whole.length < SHORT)
      return describeCall(index, pair, spelling);
    return {
      expected: `in the result of ${spellCall(calls[index]!, spelling)}, ${inside.join('.')} should be ${spellValue(expected, spelling, seen)}`,
      seen: `yours is ${spellValue(seen, spelling, expected)}`,
    };
  }
  const isInResult = path[0] === 'returned' && path.length > 1;
  const [where, parts] = isInResult ? ['in the result of', path.slice(1)] : ['after', path];
  // Some views name a place in words: `votedFor in what it wrote to disk`.
  const [first = '', ...others] = parts.map((part) =>
    part.includes(' ') ? part : spellName(part, language),
  );
  const isInWords = first.includes(' ') && others.length > 0;
  const place = isInWords ? `${others.join('.')} in ${first}` : [first, ...others].join('.');
  const call = calls.findLast(({ name }) => sameName(name, id)) ?? calls.at(-1)!;
  return {
    expected: `${where} ${spellCall(call, spelling)}, ${place} should be ${spellValue(expected, spelling, seen)}`,
    seen: `yours is ${spellValue(seen, spelling, expected)}`,
  };
}

function describeCall(index: number, { scenario, expected, seen }: Pair, spelling: Spelling): Violation {
  const [right, wrong] = [expected.calls[index]!, seen.calls[index]!];
  const began = scenario.calls[index]!.at ?? expected.calls[index - 1]?.at ?? 0;
  // Code that gives up too early looks right if you don't know how long it waited.
  const isEarly = wrong.at! < right.at! - NOTICEABLE_MS;
  const when = ({ at }: Ended) => (isEarly ? ` after ${Math.round(at! - began)} ms` : '');
  return {
    expected: `${spellCall(scenario.calls[index]!, spelling)} should ${spellEnd(right, spelling, wrong).join(' ')}${when(right)}`,
    seen: `yours ${spellEnd(wrong, spelling, right).join('s ')}${when(wrong)}`,
  };
}

/** @returns the verb, and what follows it */
function spellEnd(
  { returned, threw, at }: Ended,
  spelling: Spelling,
  other: Ended,
): [verb: string, what: string] {
  if (at === undefined) return ['wait', 'forever'];
  if (!threw) return ['return', spellValue(returned, spelling, other.returned)];
  const { error, message, details: _, ...fields } = threw;
  const shown = message ? fields : { ...fields, message };
  const text = message && `: ${message}`;
  const own = Object.keys(fields).length > 0 ? ` ${spellValue(shown, spelling)}` : text;
  return [spelling.language === 'python' ? 'raise' : 'throw', `${error}${own}`];
}
