/** Tells a function's failure: the values that it was called with, and the events around the violation. */
import { inLanguage } from '../../course/derive/stub.ts';
import type { Account, Fact, StoryEvent } from '../outcome.ts';
import { type FormatOptions, formatBriefly, formatError, formatValue, throwVerb } from './format-value.ts';
import type { Facts, FunctionDescription, Violation } from './function-check.ts';
import { formatName, sameName } from './names.ts';
import {
  type Answer,
  type CallResults,
  type FakeCall,
  isSpecial,
  ownCalls,
  type Scenario,
  type Step,
} from './scenario.ts';

/** No story has more events, even where there's room for any number of lines. */
const MAX_EVENTS = 40;

/** Arguments move out of a call, longest first, until they take up no more characters than this. */
const ARGUMENTS_ROOM = 44;
/** That's only worth it if the name is shorter by more than this. */
const LEAST_SAVING = 8;

/** A fact with up to this many characters shares a row with others. */
const SHORT_FACT = 32;

/** A string that's in more calls than this doesn't set any of them apart. */
const MAX_RELATED = 8;

/** How many events are told after the call of a fake that shows the violation. */
const AFTER_A_FAKE = 3;

/** How many characters are shown of a printed line. */
const MAX_PRINTED = 200;

/** A line of a printed stack trace, in either language. They would push out the rest of a story. */
const STACK_FRAME = /^ +(at .*(:\d+:\d+|<anonymous>)\)?|File ".*", line \d+.*|[~^]+)$/;

/** A scenario, what the learner's code did in it, and how to spell that. */
export interface Telling extends FormatOptions {
  check: Pick<FunctionDescription, 'id' | 'facts' | 'untold' | 'parameters'>;
  scenario: Scenario;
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
export function lastCallOf({ check, scenario }: Telling): number {
  const index = scenario.calls.findLastIndex(({ name }) => sameName(name, check.id));
  return index < 0 ? scenario.calls.indexOf(ownCalls(scenario).at(-1)!) : index;
}

/** How a sentence refers to a call: `onVote(node, 3)`, or if others look the same, `the 2nd call of lease`. */
export function titleOf(index: number, telling: Telling): string {
  const { text } = callOf(index, telling);
  const isAlike = (other: number) => other !== index && callOf(other, telling).text === text;
  const isAmbiguous = !telling.scenario.calls[index]!.probe && namesakesOf(index, telling).some(isAlike);
  return isAmbiguous ? countedCall(index, telling) : text;
}

/** The indexes of all calls of the same function. */
function namesakesOf(index: number, { scenario: { calls } }: Telling): number[] {
  return [...calls.keys()].filter((n) => calls[n]!.name === calls[index]!.name && !calls[n]!.probe);
}

function countedCall(index: number, telling: Telling): string {
  const all = namesakesOf(index, telling);
  const name = formatName(telling.scenario.calls[index]!.name, telling.language);
  return all.length > 1 && all.includes(index)
    ? `the ${ordinal(all.indexOf(index) + 1)} call of ${name}`
    : name;
}

function ordinal(n: number): string {
  return n + ((Math.floor(n / 10) % 10 !== 1 && ['th', 'st', 'nd', 'rd'][n % 10]) || 'th');
}

/**
 * A call with the names of its parameters in place of long arguments, and those arguments.
 * @param named by default, any argument can be replaced by a name; otherwise, only these
 */
function callOf(index: number, telling: Telling, named?: readonly Fact[]): { text: string; moved: Moved[] } {
  const { scenario, language, parameters } = telling;
  const { of, name, args } = scenario.calls[index]!;
  const texts = args.map((arg) => formatBriefly(arg, telling));
  const moved: Moved[] = [];
  for (const n of [...args.keys()].sort((a, b) => texts[b]!.length - texts[a]!.length)) {
    const [arg, text] = [args[n], texts[n]!];
    const object = isSpecial(arg) && arg.$ === 'given' ? scenario.given![arg.name] : undefined;
    if (isSpecial(object) && object.$ === 'data')
      moved[n] = { label: text, text: formatBriefly(object, telling), value: object };
    const label = formatName(
      parameters?.[index]?.[n] || telling.check.parameters?.[n] || `arg${n + 1}`,
      language,
    );
    const isLong = texts.join(', ').length > ARGUMENTS_ROOM && text.length > label.length + LEAST_SAVING;
    if (!isLong && text === formatValue(arg, { language })) continue;
    if (holdsData(arg) && named?.every((each) => each.text !== text)) continue;
    if (holdsData(arg)) moved[n] = { label, text, value: arg };
    texts[n] = label;
  }
  // Without arguments, only its object says what a call is about: `bob1.silent_ms()`.
  const object = args.length === 0 && !of.includes('/') ? `${of}.` : '';
  return { text: `${formatName(object + name, language)}(${texts.join(', ')})`, moved: moved.flat() };
}

/** Whether there's anything to learn from a value: it's more than fakes, or a record that's yet to be filled. */
function holdsData(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value) || value === 0;
  if (isSpecial(value)) return value.$ === 'data';
  if (Array.isArray(value)) return value.length > 0;
  return value instanceof Map || value instanceof Set ? value.size > 0 : Object.values(value).some(holdsData);
}

/** Everything that's shown below the sentence that says what's wrong. */
export function accountOf({ expected, about, facts = {} }: Violation, telling: Telling): Account {
  const { check, scenario } = telling;
  const shownBy = typeof about === 'object' ? about.begun - 1 : (about ?? lastCallOf(telling));
  const own = new Set(ownCalls(scenario));
  const call = scenario.calls.findLastIndex((each, n) => n <= shownBy && own.has(each) && !each.probe);
  const before = factsOf(check.facts?.(scenario) ?? {}, telling);
  const short = before.filter(({ label, text }) => label.length + text.length <= SHORT_FACT);
  const given = short.length > 1 ? short.map(({ label, text }) => `${label}: ${text}`).join(', ') : '';
  const moved = call < 0 ? [] : callOf(call, telling).moved;
  const story = storyOf({ about, shownBy, call }, { ...telling, moved, answers: answersIn(scenario) });
  const isInSentence = story.length === 1 && story[0]!.at < 1 && expected.includes(titleOf(shownBy, telling));
  return {
    facts: [
      ...factsOf(facts, telling),
      ...moved.map(({ label, text }) => ({ label, text })),
      ...(given
        ? [{ label: 'Given', text: given }, ...before.filter((fact) => !short.includes(fact))]
        : before),
      ...(check.facts ? [] : createdFrom(telling)),
    ],
    story: isInSentence ? [] : story,
  };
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
function createdFrom(telling: Telling): Fact[] {
  return Object.entries(telling.scenario.given ?? {}).flatMap(([name, object]) => {
    const all = isSpecial(object) && object.$ === 'new' ? [...object.args, object.set] : [];
    const isRead = (arg: object) => Object.keys(arg).some((key) => telling.fields?.has(key));
    const data = all.filter(
      (arg) => arg instanceof Object && holdsData(arg) && (Symbol.iterator in arg || isRead(arg)),
    );
    const text = data.map((arg) => formatBriefly(arg, telling)).join(', ');
    return text ? { label: formatName(name, telling.language), text: `created with ${text}` } : [];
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

interface Storytelling extends Telling {
  moved: readonly Moved[];
  answers: ReadonlyMap<number, Answer[]>;
}

/** The steps that belong in a story: not the check's own calls, and no ends that say nothing. */
function toldSteps({ shownBy, about }: Focus, { check, scenario, seen }: Telling): Step[] {
  const own = new Set(ownCalls(scenario));
  const untold = new Set(check.untold);
  for (const call of scenario.calls) if (!own.has(call)) untold.add(call.name);
  const beganAt: number[] = [];
  let isProbing = false;
  return (seen.steps ?? []).filter(([kind, what, at]) => {
    if (kind === 'print') return !isProbing && what.trim() !== '' && !STACK_FRAME.test(what);
    if (kind === 'fake') return !untold.has(seen.fakes[what]!.name);
    const call = scenario.calls[what]!;
    const isTold = own.has(call) && (what === shownBy || !call.probe);
    isProbing = kind === 'begin' && !isTold;
    beganAt[what] ??= at;
    if (!isTold || kind === 'begin' || what === about) return isTold;
    const { returned, threw } = seen.calls[what]!;
    return threw || (!call.says && ((returned ?? null) !== null || at - beganAt[what] >= 1));
  });
}

/** The few calls that are about the same thing as this one, such as a key or an id. Many others can be in between. */
function relatedCalls(index: number, { calls }: Scenario): Set<number> {
  const texts = calls.map(({ args }) => JSON.stringify(args));
  const strings = new Set(texts[index]?.match(/(?<=[[:,])"[\w -]{1,40}"(?!:)/g));
  const sharing = [...strings].map((each) => [...calls.keys()].filter((n) => texts[n]!.includes(each)));
  return new Set(sharing.filter((some) => some.length <= MAX_RELATED).flat());
}

function storyOf(where: Focus, telling: Storytelling): StoryEvent[] {
  const { about, call } = where;
  const { scenario, seen } = telling;
  const steps = toldSteps(where, telling);
  const find = (kind: Step[0], index: number) =>
    steps.findIndex(([is, what]) => is === kind && what === index);
  const began = find('begin', call);
  const marked =
    typeof about === 'object' ? find('fake', seen.fakes.indexOf(about)) : find('end', about ?? -1);
  const focus = marked < 0 ? steps.length - 1 : marked;
  // What a call has returned can't depend on what comes later.
  steps.splice(focus + 1 + (typeof about === 'object' ? AFTER_A_FAKE : 0));
  const related = relatedCalls(where.shownBy, scenario);
  const ranks = steps.map(([kind, what], position) => {
    const distance = Math.abs(position - focus);
    if (position === began) return 0;
    if (kind === 'begin' && related.has(what)) return 1;
    if (kind === 'begin') return Math.abs(what - call);
    if (kind === 'print') return distance;
    // What earlier calls did matters much less than that they were made.
    if (position < began) return 8 * distance;
    // What the code was told explains more than what it did next.
    const { returns, throws } = kind === 'fake' ? answerTo(seen.fakes[what]!, telling) : {};
    return throws || holdsData(returns) || returns === false ? distance / 2 : 3 * distance;
  });
  // There can be many thousands, so only those that are shown are spelled.
  const limit = ranks.toSorted((a, b) => a - b)[MAX_EVENTS] ?? Number.POSITIVE_INFINITY;
  const events: StoryEvent[] = [];
  let skipped = 0;
  for (let position = 0; position < steps.length; position++) {
    const [kind, what, at] = steps[position]!;
    const [nextKind, nextWhat, nextAt = 0] = steps[position + 1] ?? [];
    // A call and its end share a line if nothing happens in between.
    const isWhole = kind === 'begin' && nextKind === 'end' && nextWhat === what;
    const rank = Math.min(ranks[position]!, isWhole ? ranks[++position]! : limit);
    if (rank >= limit) {
      skipped += 1;
      continue;
    }
    let [text, result] = ['', ''];
    if (kind === 'print') text = `it prints: ${what.slice(0, MAX_PRINTED)}`;
    else if (kind === 'fake') [text, result] = formatFake(seen.fakes[what]!, telling);
    else {
      const { says } = scenario.calls[what]!;
      if (says) text = inLanguage(says, telling.language);
      else text = kind === 'end' ? countedCall(what, telling) : callOf(what, telling, telling.moved).text;
      const end =
        (kind === 'end' || isWhole) && formatEnd(what, isWhole ? nextAt - at : 0, what === about, telling);
      if (end) result = `${says ? ', which' : ''} ${end}`;
    }
    events.push({
      at,
      text,
      result,
      rank,
      ...(position === marked && { isMarked: true }),
      ...(skipped > 0 && { skipped }),
    });
    skipped = 0;
  }
  if (scenario.setBackMs) {
    const text = `somebody sets the wall clock back by ${scenario.setBackMs} ms`;
    events.splice(events.findLastIndex(({ at }) => at < 1) + 1, 0, { at: 1, text, result: '', rank: 0 });
  }
  return events;
}

/** @param isWrong whether the violation is about this call */
function formatEnd(index: number, tookMs: number, isWrong: boolean, telling: Storytelling): string {
  const { returned, threw } = telling.seen.calls[index]!;
  const later = tookMs < 1 ? '' : ` after ${Math.round(tookMs)} ms`;
  if (threw) return `${throwVerb(telling)}s ${formatError(threw, telling)}${later}`;
  // Python can't tell a function that returns None from one that returns nothing.
  if ((returned ?? null) === null) return `returns nothing${later}`;
  const fields = new Set(telling.path);
  return `returns ${isWrong ? formatBriefly(returned, { ...telling, fields }) : formatOutput(returned, telling)}${later}`;
}

function formatFake(call: FakeCall, telling: Storytelling): [text: string, result: string] {
  const args = call.args.map((arg) => formatOutput(arg, telling));
  const text = `it calls ${formatName(call.name, telling.language)}(${args.join(', ')})`;
  if (call.isNeverAwaited) return [text, ', but never awaits it'];
  const { throws, returns, after, does } = answerTo(call, telling);
  const ms = after === 'timeout' ? Math.max(0, call.args.at(-1)) : after;
  const later = (word: string) => (ms === undefined ? '' : `${word} ${Math.round(ms)} ms`);
  // The learner's code can be done, or have canceled the call, before its answer is due.
  const isDue = call.at + (ms ?? 0) <= (telling.seen.steps?.at(-1)?.[2] ?? 0) + 1;
  const which = (verb: string) => (isDue ? `, which ${verb}s` : `, which would ${verb}`);
  let result = later(which('take'));
  if (throws) result = `${which(throwVerb(telling))} ${formatValue(throws, telling)}${later(' after')}`;
  else if (returns !== undefined)
    result = `${which('return')} ${formatBriefly(returns, telling)}${later(' after')}`;
  if (!does) return [text, result];
  const other = does.args.map((arg) => formatBriefly(arg, telling)).join(', ');
  return [
    text,
    `${result ? `${result}, and` : ', which'} calls ${formatName(does.name, telling.language)}(${other})`,
  ];
}

function answerTo({ serial, answer = -1 }: FakeCall, { answers }: Storytelling): Answer {
  return answers.get(serial)?.[answer] ?? {};
}

/** Formats what the learner's code has produced, with all its fields. An argument that it passes on has its name. */
function formatOutput(value: unknown, { language, moved }: Storytelling): string {
  const argument = moved.find((each) => JSON.stringify(each.value) === JSON.stringify(value));
  return argument?.label ?? formatValue(value, { language });
}

/** The answers of each fake, by its serial number. The list is empty if it only notes that it was called. */
function answersIn(value: unknown, found = new Map<number, Answer[]>()): Map<number, Answer[]> {
  if (typeof value !== 'object' || value === null) return found;
  if (isSpecial(value) && value.$ === 'fake') found.set(value.serial, value.answers);
  for (const item of value instanceof Map ? value.values() : Object.values(value)) answersIn(item, found);
  return found;
}
