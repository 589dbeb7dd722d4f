import { inLanguage } from '../../course/derive/stub.ts';
import type { Fact } from '../outcome.ts';
import {
  collectionIn,
  type FormatOptions,
  formatError,
  formatField,
  formatType,
  formatValue,
  inFull,
  throwVerb,
} from './format-value.ts';
import { type FunctionDescription, firstViolation, type Hint, type Violation } from './function-check.ts';
import { formatName, sameName } from './names.ts';
import { type CallContext, lastCallOf, titleOf } from './story.ts';
import { type CallResults, type Ended, type FakeCall, mapFields, resultsOf } from './test-case.ts';

/** Two numbers count as equal if they differ by at most this much. */
const TOLERANCE = 0.01;

/** Larger numbers are times, in epoch ms. Two programs never read the clock at exactly the same time. */
const EARLIEST_DATE = 1e12;
const DATE_TOLERANCE_MS = 3;

/** If a call ends this much too early, the explanation says so, ms. */
const NOTICEABLE_MS = 20;

/** Two results with up to this many characters each are shown whole, even if only a part of them differs. */
const WHOLE = 64;

interface Difference {
  path: string[];
  expected: unknown;
  seen: unknown;
}

/** What a function did, and what our solution does in the same test case. */
export interface Pair extends CallContext {
  check: FunctionDescription;
  expected: CallResults;
}

/** The kinds of violations, in the order in which they're looked for. Each can hide those after it. */
const KINDS = ['crash', 'never-awaited', 'type', 'rule', 'difference'] as const;

/** What a violation is about, without the values that show it. */
export interface ViolationKey {
  kind: (typeof KINDS)[number];
  /** The error and its line, the call that wasn't awaited, the rule, or where the values differ. */
  subject: string;
}

/** Whether a change to the code has removed a complaint, given the one that the same test case leads to now. */
export function isResolved(before: ViolationKey, now: ViolationKey): boolean {
  if (now.kind === before.kind) return now.subject !== before.subject;
  return KINDS.indexOf(now.kind) > KINDS.indexOf(before.kind);
}

/** A violation in the learner's language. */
export interface Finding extends Violation {
  /** Absent if the code didn't run to its end. */
  complaint?: ViolationKey;
  /** What `expected` and `seen` are about, unless they say so themselves. */
  title?: string;
  /** More about the two, already formatted. */
  rows?: Fact[];
  /** Where the compared values differ. */
  path?: readonly string[];
}

/**
 * Says what's wrong with a result: a crash, a missing `await`, a wrong type, a broken rule, or a difference from our
 * solution.
 * @returns undefined if nothing is wrong
 */
export function findViolation(pair: Pair): Finding | undefined {
  const { expected, seen } = pair;
  const crash = seen.calls.findIndex(({ crashed }) => crashed);
  const threw = seen.calls[crash]?.threw;
  // If our solution also throws a built-in error, such as one from the operating system, the learner's isn't a crash.
  const ours = expected.calls[crash]?.threw;
  if (threw && !(ours && ours.error in globalThis)) return describeCrash(crash, threw, pair);
  const finding = findWrongResult(pair);
  if (!finding) return undefined;
  // Report a missing `await` first, because the wrong result might only be its consequence.
  const neverAwaited = seen.fakes.find(({ isNeverAwaited }) => isNeverAwaited);
  if (neverAwaited) return describeNeverAwaited(neverAwaited, pair);
  return findWrongType(pair) ?? finding;
}

/** Looks for a result of the wrong type, whose fields it would be confusing to compare. */
function findWrongType(pair: Pair): Finding | undefined {
  const { check, testCase, expected, seen, language } = pair;
  if (check.hasOpenResultType) return undefined;
  for (const [about, { name, returnsTuple }] of testCase.calls.entries()) {
    const ours = expected.calls[about]!.returned;
    const yours = seen.calls[about]!.returned;
    if (!sameName(name, check.id) || ours == null || yours == null) continue;
    const isTuple = returnsTuple && language === 'python';
    if (haveSameType(ours, yours) || (isTuple && Array.isArray(yours))) continue;
    return {
      about,
      complaint: { kind: 'type', subject: name },
      title: `Wrong type of result from ${titleOf(about, pair)}`,
      expected: `returns ${isTuple ? `a tuple (${Object.keys(ours).join(', ')})` : formatType(ours, pair)}`,
      seen: `returns ${typeof yours === 'object' ? formatType(yours, pair) : formatValue(yours, pair)}`,
    };
  }
  return undefined;
}

/** A record is of another type if it lacks at least half of our fields. */
function haveSameType(ours: any, yours: any): boolean {
  if (typeof ours !== typeof yours || Array.isArray(ours) !== Array.isArray(yours)) return false;
  if (typeof ours !== 'object' || Array.isArray(ours)) return true;
  const fields = Object.keys(ours);
  return fields.filter((field) => field in yours).length > fields.length / 2;
}

/** Tries the rules, and then compares with our solution. */
function findWrongResult(pair: Pair): Finding | undefined {
  const { check, testCase, expected, seen, language } = pair;
  const view = check.view ?? (check.rules ? () => undefined : (outcome) => ({ calls: resultsOf(outcome) }));
  let views = [view(expected, testCase)];
  let difference: Difference | undefined;
  let hint: Hint | undefined;
  try {
    const violation = firstViolation(check.rules ?? {}, seen, testCase);
    if (violation)
      return {
        ...violation,
        complaint: { kind: 'rule', subject: violation.rule },
        expected: formatSentence(violation.expected, language),
        seen: formatSentence(violation.seen, language),
      };
    views.push(view(seen, testCase));
    difference = findDifference(views[0], views[1]);
    hint = difference && check.hintFor?.(seen, expected, testCase, difference.path);
  } catch (error) {
    // A rule or the view threw, because the learner's result lacks something, such as a field of a message. Compare the
    // raw results instead. Fields that the view leaves out come last, because they might exist in only one language.
    const all = [expected, seen].map(everythingIn);
    const compared = fieldsIn(views[0]);
    views = all.map((each) => mapFields(each, (part) => only(compared, part)));
    difference = findDifference(views[0], views[1]);
    if (!difference) views = all;
    difference ??= findDifference(all[0], all[1]);
    if (!difference) throw error;
  }
  if (!difference) return undefined;
  const { path } = difference;
  const complaint: ViolationKey = { kind: 'difference', subject: path.join('.') };
  return { ...describe(difference, views, pair), complaint, path, hint };
}

/** A rule's words in the learner's language, with long strings shortened. */
function formatSentence(words: string, language: FormatOptions['language']): string {
  return inLanguage(words, language).replace(/"([^"\\]*)"/g, (_, text) => formatValue(text, { language }));
}

/** What the calls returned, the fields of the last one's arguments, which it may have changed, and what it called. */
function everythingIn(outcome: CallResults): object {
  const lastArgs = outcome.calls.at(-1)?.args ?? [];
  const fields = Object.assign({}, ...lastArgs.filter((each) => typeof each === 'object'));
  const called = outcome.fakes.map(({ name, args }) => ({ name, args }));
  return { ...fields, calls: resultsOf(outcome), 'what it called': called };
}

function fieldsIn(value: unknown, found = new Set<string>()): Set<string> {
  if (typeof value !== 'object' || value === null) return found;
  for (const [key, item] of Object.entries(value)) fieldsIn(item, found.add(key));
  return found;
}

/** Keeps only these fields in each record of a value. A record that has none of them stays whole. */
function only(fields: ReadonlySet<string>, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => only(fields, item));
  const kept = Object.entries(value).filter(([key]) => fields.has(key));
  return kept.length === 0 ? value : mapFields(Object.fromEntries(kept), (item) => only(fields, item));
}

/**
 * The first place where two values differ. Numbers are compared with a small tolerance. undefined and null count as the
 * same, because Python only has None.
 */
export function findDifference(expected: any, seen: any): Difference | undefined {
  if ((expected ?? null) === (seen ?? null)) return undefined;
  if (typeof expected === 'number' && typeof seen === 'number') {
    const grain = expected > EARLIEST_DATE ? DATE_TOLERANCE_MS : TOLERANCE;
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

/**
 * Puts a difference into words, with as much around it as the learner needs to find it.
 * @param views the two values that were compared
 */
function describe({ path }: Difference, views: readonly unknown[], pair: Pair): Finding {
  const { testCase } = pair;
  const isOfCall = path[0] === 'calls' && path.length > 1;
  const about = isOfCall ? Number(path[1]) : lastCallOf(pair);
  const start = partsBeforeResult(path);
  const valuesAt = (end: number) =>
    views.map((view) => path.slice(0, end).reduce((value: any, key) => value?.[key], view));
  if (isOfCall) {
    const results = [pair.expected, pair.seen].map(({ calls }) => calls[about]?.returned);
    const areShort = formatBoth(results, pair, testCase.calls[about]?.name).every(
      (text) => text.length <= WHOLE,
    );
    if (path[2] !== 'returned' || path.length === start || areShort) return describeCall(about, pair);
  }
  // A view can sort or filter a list, so a position in it means nothing to the learner. The items are shown instead.
  const list = path.findIndex((_, n) => n >= start && Array.isArray(valuesAt(n)[0]));
  const inner = path.findLastIndex((_, n) => Array.isArray(valuesAt(n)[0]));
  const isInItem = list >= 0 && inner === list && list < path.length - 1;
  const end = isInItem || list < 0 ? path.length : list;
  const call = titleOf(about, pair);
  const outer = formatPlace(path.slice(start, list < 0 ? end : list), pair);
  const item = isInItem && `${formatPlace(path.slice(list + 1), pair)} in an item`;
  const place = [item, outer].filter(Boolean).join(' of ');
  const isOnly = testCase.calls.filter(({ probe }) => !probe).length === 1;
  const moment = isOnly ? `after ${call}` : 'in the end';
  const title = [start > 0 ? `Wrong result from ${call}` : `Wrong ${moment}`, place]
    .filter(Boolean)
    .join(': ');
  const [expected, seen] = formatBoth(valuesAt(end), pair, holderAt(path.slice(0, end)));
  const rows = isInItem ? [{ label: 'Your item', text: formatBoth(valuesAt(list + 1), pair)[1] }] : [];
  return { about: start > 0 ? about : undefined, title, expected, seen, rows };
}

/** How many parts of a path lead to a call's result, as in `calls.0.returned`. It's 0 if the path leads elsewhere. */
function partsBeforeResult(path: readonly string[]): number {
  if (path[0] === 'calls' && path.length > 1) return 3;
  return path[0] === 'returned' ? 1 : 0;
}

/** Fields are joined by dots. Some views name a place in words: `votedFor in what it wrote to disk`. */
function formatPlace(path: readonly string[], options: FormatOptions): string {
  const { language } = options;
  const words = path.findLastIndex((part) => part.includes(' '));
  const parts = path.slice(words + 1).map((part, n, all) => {
    if (collectionIn(holderAt(all.slice(0, n)), options) === 'dict') return `[${formatValue(part, options)}]`;
    return (n === 0 ? '' : '.') + formatField(part, language);
  });
  const fields = parts.join('');
  const phrase = path[words];
  if (phrase === undefined) return fields;
  const places = [fields, inLanguage(phrase, language), formatPlace(path.slice(0, words), options)];
  return places.filter(Boolean).join(' in ');
}

/** The field at the end of a path. A view's key can be a path of its own: `node.inFlight`. */
function holderAt(path: readonly string[]): string | undefined {
  return path.at(-1)?.split('.').at(-1);
}

function formatBoth([right, wrong]: readonly unknown[], pair: Pair, holder?: string): [string, string] {
  const options = { ...inFull(pair), holder };
  return [formatBeside(right, wrong, options), formatBeside(wrong, right, options)];
}

/** Formats one of two values that differ. Long lists are counted, if their lengths differ. */
function formatBeside(value: unknown, other: unknown, options: FormatOptions): string {
  const text = formatValue(value, options, other);
  if (!Array.isArray(value) || !Array.isArray(other) || value.length === other.length || text.length <= WHOLE)
    return text;
  return `${value.length} ${value.length === 1 ? 'item' : 'items'}: ${text}`;
}

function describeCrash(about: number, threw: NonNullable<Ended['threw']>, pair: Pair): Finding {
  const error = formatError(threw, pair);
  const line = pair.seen.calls[about]!.frames?.[0]?.line;
  return {
    about,
    complaint: { kind: 'crash', subject: `${error} ${line}` },
    title: `Crash in ${titleOf(about, pair)}`,
    expected: "doesn't crash",
    seen: `${throwVerb(pair)}s ${error}`,
  };
}

function describeNeverAwaited(call: FakeCall, { check, language }: Pair): Finding {
  return {
    about: call,
    complaint: { kind: 'never-awaited', subject: call.name },
    expected: `${check.id} should await its call of ${formatName(call.name, language)}`,
    seen: "doesn't, so that call never begins",
  };
}

function describeCall(about: number, pair: Pair): Finding {
  const { testCase, expected, seen } = pair;
  const right = expected.calls[about]!;
  const wrong = seen.calls[about]!;
  const { name, at, probe } = testCase.calls[about]!;
  const began = at ?? expected.calls[about - 1]?.at ?? 0;
  // Code that gives up too early looks right if you don't know how long it waited.
  const isEarly = wrong.at !== undefined && right.at !== undefined && wrong.at < right.at - NOTICEABLE_MS;
  const when = ({ at = began }: Ended) => (isEarly ? ` after ${Math.round(at - began)} ms` : '');
  const options = { ...inFull(pair), holder: name };
  return {
    about,
    title: `Wrong result from ${titleOf(about, pair)}${probe ? ' afterward' : ''}`,
    expected: formatEnd(right, wrong, options) + when(right),
    seen: formatEnd(wrong, right, options) + when(wrong),
  };
}

/** How a call ended: `returns 3`. */
function formatEnd({ returned, threw, at }: Ended, other: Ended, options: FormatOptions): string {
  if (at === undefined) return 'waits forever';
  if (threw) return `${throwVerb(options)}s ${formatError(threw, options)}`;
  return `returns ${formatBeside(returned, other.returned, options)}`;
}
