/**
 * Builds the report of a function's failure: the values that it was called with, and its story, which is the list of
 * events (calls, timers, printed lines) around the violation.
 */
import { inLanguage } from '../../course/derive/stub.ts';
import type { Place } from '../../simulator/index.ts';
import type { CallReport, Fact, StoryEvent } from '../outcome.ts';
import {
  type FormatOptions,
  formatBriefly,
  formatError,
  formatValue,
  inFull,
  throwVerb,
} from './format-value.ts';
import type { Facts, FunctionDescription, Violation } from './function-check.ts';
import { formatName, sameName } from './names.ts';
import {
  type Answer,
  type CallResults,
  type FakeCall,
  isSpecial,
  mapFields,
  ownCalls,
  plain,
  type Step,
  type TestCase,
  type TimerCall,
} from './test-case.ts';

/** The most events in a story, even if the output's height isn't limited. */
const MAX_EVENTS = 40;

/** A call's arguments get rows of their own, longest first, until the rest fit in this many characters. */
const ARGUMENTS_ROOM = 44;
/** An argument is replaced by its name only if that saves more than this many characters. */
const LEAST_SAVING = 8;

/** A fact with up to this many characters shares a row with others. */
const SHORT_FACT = 32;

/** A string argument that's in more calls than this is too common to mark them as related. */
const MAX_RELATED = 8;

/** If a fake's call shows the violation, this many events are shown after it. */
const AFTER_A_FAKE = 3;

/** How many characters are shown of a printed line. */
const MAX_PRINTED = 200;

/** A line of a printed stack trace, in either language. They would push out the rest of a story. */
const STACK_FRAME = /^ +(at .*(:\d+:\d+|<anonymous>)\)?|File ".*", line \d+.*|[~^]+)$/;

/** A test case, what the learner's code did in it, and how to format that. */
export interface CallContext extends FormatOptions {
  check: Pick<FunctionDescription, 'id' | 'facts' | 'untold' | 'parameters'>;
  testCase: TestCase;
  seen: CallResults;
  /** Where the compared values differ, if a comparison found the violation. */
  path?: readonly string[] | undefined;
  /** For each call, the names of its parameters, as far as they're known. */
  parameters?: readonly (readonly string[] | undefined)[];
}

/** An argument that has a row of its own. */
interface Moved extends Fact {
  value: unknown;
}

/** The index of the last call of the function that's judged. */
export function lastCallOf({ check, testCase }: CallContext): number {
  const index = testCase.calls.findLastIndex(({ name }) => sameName(name, check.id));
  if (index >= 0) return index;
  const own = ownCalls(testCase);
  return testCase.calls.findLastIndex((call) => own.includes(call));
}

/** How a sentence refers to a call: `onVote(node, 3)`, or if others look the same, `the 2nd call of lease`. */
export function titleOf(index: number, context: CallContext): string {
  const { text } = callOf(index, context);
  const isAlike = (other: number) => other !== index && callOf(other, context).text === text;
  const isAmbiguous = !context.testCase.calls[index]?.probe && namesakesOf(index, context).some(isAlike);
  return isAmbiguous ? countedCall(index, context) : text;
}

/** The indexes of all calls of the same function. */
function namesakesOf(index: number, { testCase: { calls } }: CallContext): number[] {
  return calls.flatMap(({ name, probe }, n) => (name === calls[index]?.name && !probe ? n : []));
}

function countedCall(index: number, context: CallContext): string {
  const all = namesakesOf(index, context);
  const name = formatName(context.testCase.calls[index]!.name, context.language);
  return all.length > 1 && all.includes(index)
    ? `the ${ordinal(all.indexOf(index) + 1)} call of ${name}`
    : name;
}

function ordinal(n: number): string {
  const isTeen = Math.floor(n / 10) % 10 === 1;
  const suffix = ['th', 'st', 'nd', 'rd'][n % 10] ?? 'th';
  return n + (isTeen ? 'th' : suffix);
}

/**
 * A call with the names of its parameters in place of long arguments, and those arguments.
 * @param named by default, any argument can be replaced by a name; otherwise, only these
 */
function callOf(
  index: number,
  context: CallContext,
  named?: readonly Fact[],
): { text: string; moved: Moved[] } {
  const { testCase, language } = context;
  const { of, name, args } = testCase.calls[index]!;
  const texts = args.map((arg) => formatBriefly(arg, context));
  const moved: Moved[] = [];
  const longestFirst = [...texts.entries()].sort(([, a], [, b]) => b.length - a.length);
  for (const [n, text] of longestFirst) {
    const arg = args[n];
    const object = isSpecial(arg) && arg.$ === 'given' ? testCase.given?.[arg.name] : undefined;
    if (holdsData(object)) moved[n] = { label: text, text: formatBriefly(object, context), value: object };
    const label = parameterName(index, n, context);
    const isLong = texts.join(', ').length > ARGUMENTS_ROOM && text.length > label.length + LEAST_SAVING;
    if (!isLong && !isMadeOfFakes(arg) && text === formatValue(arg, inFull(context))) continue;
    if (holdsData(arg) && named?.every((each) => each.text !== text)) continue;
    if (holdsData(arg)) moved[n] = { label, text, value: arg };
    texts[n] = label;
  }
  // Without arguments, only its object says what a call is about: `bob1.silent_ms()`.
  const object = args.length === 0 && !of.includes('/') ? `${of}.` : '';
  return { text: `${formatName(object + name, language)}(${texts.join(', ')})`, moved: moved.flat() };
}

/** Whether a record stands in for an object with methods. */
function isMadeOfFakes(value: unknown): boolean {
  const fields = typeof value === 'object' && value !== null ? Object.values(mapFields(value)) : [];
  return fields.length > 0 && fields.every((field) => isSpecial(field) && field.$ === 'fake');
}

/** What a parameter of one of the test case's calls is called. */
export function parameterName(call: number, n: number, { parameters, check, language }: CallContext): string {
  return formatName(parameters?.[call]?.[n] || check.parameters?.[n] || `arg${n + 1}`, language);
}

/** Whether a value is worth showing. Fakes, empty collections, and records with only such fields aren't. */
function holdsData(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value) || value === 0;
  if (isSpecial(value)) return false;
  if (Array.isArray(value)) return value.length > 0;
  return value instanceof Map || value instanceof Set
    ? value.size > 0
    : Object.values(mapFields(value)).some(holdsData);
}

/** Everything that's shown below the rows "Expected" and "Yours". */
export function accountOf(
  { title, expected, about, facts = {} }: Violation & { title?: string },
  context: CallContext,
): CallReport {
  const { check, testCase } = context;
  const shownBy = typeof about === 'object' ? about.begun - 1 : (about ?? lastCallOf(context));
  const own = new Set(ownCalls(testCase));
  const call = testCase.calls.findLastIndex((each, n) => n <= shownBy && own.has(each) && !each.probe);
  const before = factsOf(check.facts?.(testCase) ?? {}, context);
  const short = before.filter(({ label, text }) => label.length + text.length <= SHORT_FACT);
  const given = short.length > 1 ? short.map(({ label, text }) => `${label}: ${text}`).join(', ') : '';
  const moved = call < 0 ? [] : callOf(call, context).moved;
  const story = storyOf({ about, shownBy, call }, { ...context, moved, answers: answersIn(testCase) });
  const isToldAbove =
    story.length === 1 &&
    story.every(({ at }) => at < 1) &&
    (title ?? expected).includes(titleOf(shownBy, context));
  return {
    facts: [
      ...factsOf(facts, context),
      ...moved.map(({ label, text }) => ({ label, text })),
      ...(given
        ? [{ label: 'Given', text: given }, ...before.filter((fact) => !short.includes(fact))]
        : before),
      ...(check.facts ? [] : createdFrom(context)),
    ],
    story: isToldAbove ? [] : story,
  };
}

/** A row with the file and line where an error was thrown. */
export function thrownAtRow({ file, line }: Place, { language }: FormatOptions): Fact {
  return { label: language === 'python' ? 'Raised at' : 'Thrown at', text: `${file}:${line}` };
}

function factsOf(facts: Facts, options: FormatOptions): Fact[] {
  return Object.entries(facts).flatMap(([label, value]) => {
    if (value === undefined) return [];
    const text =
      typeof value === 'string' ? inLanguage(value, options.language) : formatBriefly(value, options);
    return { label: inLanguage(label, options.language), text };
  });
}

/** The records and lists that the given objects were created from. */
function createdFrom(context: CallContext): Fact[] {
  return Object.entries(context.testCase.given ?? {}).flatMap(([name, object]) => {
    const all = isSpecial(object) && object.$ === 'new' ? object.args : [];
    const isRead = (arg: object) => Object.keys(arg).some((key) => context.fields?.has(key));
    const data = all.filter(
      (arg) => arg instanceof Object && holdsData(arg) && (Symbol.iterator in arg || isRead(arg)),
    );
    const text = data.map((arg) => formatBriefly(arg, context)).join(', ');
    return text ? { label: formatName(name, context.language), text: `created with ${text}` } : [];
  });
}

/** Where a story's violation is. */
interface Focus {
  about: Violation['about'];
  /** The call that shows it, which can be a probe. */
  shownBy: number;
  /** The last call up to that one that isn't a probe. */
  call: number;
}

interface StoryContext extends CallContext {
  moved: readonly Moved[];
  answers: ReadonlyMap<number, Answer[]>;
}

/** The steps that belong in a story. Leaves out probes, and the ends of calls that return nothing and take no time. */
function toldSteps({ shownBy, about }: Focus, { check, testCase, seen }: CallContext): Step[] {
  const own = new Set(ownCalls(testCase));
  const untold = new Set(check.untold);
  for (const call of testCase.calls) if (!own.has(call)) untold.add(call.name);
  const beganAt: number[] = [];
  let isProbing = false;
  return (seen.steps ?? []).filter(([kind, what, at]) => {
    if (kind === 'print') return !isProbing && what.trim() !== '' && !STACK_FRAME.test(what);
    if (kind === 'timer') return true;
    if (kind === 'fake') return !untold.has(seen.fakes[what]!.name);
    const call = testCase.calls[what]!;
    const isTold = own.has(call) && (what === shownBy || !call.probe);
    isProbing = kind === 'begin' && !isTold;
    beganAt[what] ??= at;
    if (!isTold || kind === 'begin' || what === about) return isTold;
    const { returned, threw } = seen.calls[what]!;
    return threw || (!call.description && ((returned ?? null) !== null || at - beganAt[what] >= 1));
  });
}

/** The few calls that are about the same thing as this one, such as a key or an id. Many others can be in between. */
function relatedCalls(index: number, { calls }: TestCase): Set<number> {
  const texts = calls.map(({ args }) => JSON.stringify(args));
  const strings = new Set(texts[index]?.match(/(?<=[[:,])"[\w -]{1,40}"(?!:)/g));
  const sharing = [...strings].map((each) => texts.flatMap((text, n) => (text.includes(each) ? n : [])));
  return new Set(sharing.filter((some) => some.length <= MAX_RELATED).flat());
}

function storyOf(where: Focus, context: StoryContext): StoryEvent[] {
  const { about, call } = where;
  const { testCase, seen } = context;
  const steps = toldSteps(where, context);
  const find = (kind: Step[0], index: number) =>
    steps.findIndex(([is, what]) => is === kind && what === index);
  const began = find('begin', call);
  const marked =
    typeof about === 'object' ? find('fake', seen.fakes.indexOf(about)) : find('end', about ?? -1);
  const focus = marked < 0 ? steps.length - 1 : marked;
  // Drop the events after the violation, because they can't have caused it.
  steps.splice(focus + 1 + (typeof about === 'object' ? AFTER_A_FAKE : 0));
  const related = relatedCalls(where.shownBy, testCase);
  // Events with a low rank are the last to be left out.
  const rankOf = ([kind, what]: Step, position: number) => {
    const distance = Math.abs(position - focus);
    if (position === began) return 0;
    if (kind === 'begin' && related.has(what)) return 1;
    if (kind === 'begin') return Math.abs(what - call);
    if (kind === 'print') return distance;
    // What earlier calls did matters much less than that they were made.
    if (position < began) return 8 * distance;
    if (kind === 'timer') return distance;
    // A fake's call that returned data or threw explains more than one that didn't.
    const { returns, throws } = kind === 'fake' ? answerTo(seen.fakes[what]!, context) : {};
    return throws || holdsData(returns) || returns === false ? distance / 2 : 3 * distance;
  };
  const ranked = steps.map((step, position) => ({
    step,
    rank: rankOf(step, position),
    isMarked: position === marked,
  }));
  // There can be many thousands, so only those that are shown are formatted.
  const limit = ranked.toSorted((a, b) => a.rank - b.rank)[MAX_EVENTS]?.rank ?? Number.POSITIVE_INFINITY;
  const events: StoryEvent[] = [];
  let skipped = 0;
  for (const line of joinCallsWithEnds(ranked)) {
    if (line.rank >= limit) {
      skipped += 1;
      continue;
    }
    const [, , at] = line.step;
    const [text, result] = formatLine(line, about, context);
    events.push({
      at,
      text,
      result,
      rank: line.rank,
      ...(line.isMarked && { isMarked: true }),
      ...(skipped > 0 && { skipped }),
    });
    skipped = 0;
  }
  if (testCase.setBackMs) {
    const text = `somebody sets the wall clock back by ${testCase.setBackMs} ms`;
    events.splice(events.findLastIndex(({ at }) => at < 1) + 1, 0, { at: 1, text, result: '', rank: 0 });
  }
  return events;
}

/** A line of a story, before it's put into words. */
interface Line {
  step: Step;
  rank: number;
  /** Whether it shows the violation. */
  isMarked: boolean;
  /** Set if it has both the beginning and the end of a call. */
  tookMs?: number;
}

/** A call and its end share a line if nothing happens in between. */
function joinCallsWithEnds(lines: readonly Line[]): Line[] {
  const joined: Line[] = [];
  for (const line of lines) {
    const [kind, what, at] = line.step;
    const last = joined.at(-1);
    if (kind === 'end' && last?.step[0] === 'begin' && last.step[1] === what) {
      last.tookMs = at - last.step[2];
      last.rank = Math.min(last.rank, line.rank);
      last.isMarked = line.isMarked;
    } else joined.push({ ...line });
  }
  return joined;
}

function formatLine(
  { step, tookMs }: Line,
  about: Violation['about'],
  context: StoryContext,
): [text: string, result: string] {
  const [kind, what] = step;
  if (kind === 'print') return [`it prints: ${what.slice(0, MAX_PRINTED)}`, ''];
  if (kind === 'timer') return formatTimer(what, context);
  if (kind === 'fake') return formatFake(context.seen.fakes[what]!, context);
  const hasEnded = kind === 'end' || tookMs !== undefined;
  const end = hasEnded ? ` ${formatEnd(what, tookMs ?? 0, what === about, context)}` : '';
  const description = context.testCase.calls[what]?.description;
  if (description) return [inLanguage(description, context.language), end && `, which${end}`];
  if (kind === 'end') return [countedCall(what, context), end];
  return [callOf(what, context, context.moved).text, end];
}

/**
 * Says how a call ended: `returns 3 after 20 ms`.
 * @param isWrong whether the violation is about this call
 */
function formatEnd(index: number, tookMs: number, isWrong: boolean, context: StoryContext): string {
  const { returned, threw } = context.seen.calls[index]!;
  const later = tookMs < 1 ? '' : ` after ${Math.round(tookMs)} ms`;
  if (threw) return `${throwVerb(context)}s ${formatError(threw, context)}${later}`;
  if (returned === undefined && context.language === 'typescript') return `returns nothing${later}`;
  const options = { ...context, holder: context.testCase.calls[index]!.name };
  const fields = new Set(context.path);
  const value = isWrong ? formatBriefly(returned, { ...options, fields }) : formatOutput(returned, options);
  return `returns ${value}${later}`;
}

function formatTimer({ name, args, ms }: TimerCall, options: FormatOptions): [text: string, result: string] {
  const texts = args.map((arg) => (arg === null ? '...' : formatValue(arg, options)));
  return [
    `it calls ${name}(${texts.join(', ')})`,
    `, which sets a timer for ${formatValue(ms < 1 ? ms : Math.round(ms), options)} ms`,
  ];
}

function formatFake(call: FakeCall, context: StoryContext): [text: string, result: string] {
  const args = call.args.map((arg) => formatOutput(arg, context));
  const text = `it calls ${formatName(call.name, context.language)}(${args.join(', ')})`;
  if (call.isNeverAwaited) return [text, ', but never awaits it'];
  const { throws, returns, after, does } = answerTo(call, context);
  const ms = after === 'timeout' ? Math.max(0, call.args.at(-1)) : after;
  const later = (word: string) => (ms === undefined ? '' : `${word} ${Math.round(ms)} ms`);
  // The learner's code can be done, or have canceled the call, before its answer is due.
  const isDue = call.at + (ms ?? 0) <= (context.seen.steps?.at(-1)?.[2] ?? 0) + 1;
  const which = (verb: string) => (isDue ? `, which ${verb}s` : `, which would ${verb}`);
  let result = later(which('take'));
  if (throws) result = `${which(throwVerb(context))} ${formatValue(throws, context)}${later(' after')}`;
  else if (returns !== undefined)
    result = `${which('return')} ${formatBriefly(returns, context)}${later(' after')}`;
  if (!does) return [text, result];
  const other = does.args.map((arg) => formatBriefly(arg, context)).join(', ');
  const opening = result ? `${result}, and` : ', which';
  return [text, `${opening} calls ${formatName(does.name, context.language)}(${other})`];
}

function answerTo({ serial, answer = -1 }: FakeCall, { answers }: StoryContext): Answer {
  return answers.get(serial)?.[answer] ?? {};
}

/** Formats a value from the learner's code, with all its fields. An argument that it passes on is shown by name. */
function formatOutput(value: unknown, context: StoryContext): string {
  const argument = context.moved.find((each) => JSON.stringify(plain(each.value)) === JSON.stringify(value));
  return argument?.label ?? formatValue(value, inFull(context));
}

/** The answers of each fake, by its serial number. The list is empty if it only notes that it was called. */
function answersIn(value: unknown, found = new Map<number, Answer[]>()): Map<number, Answer[]> {
  if (typeof value !== 'object' || value === null) return found;
  if (isSpecial(value) && value.$ === 'fake') found.set(value.serial, value.answers);
  for (const item of value instanceof Map ? value.values() : Object.values(value)) answersIn(item, found);
  return found;
}
