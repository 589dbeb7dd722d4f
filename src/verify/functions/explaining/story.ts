/**
 * A failure's story is the list of events around it: calls, timers, and printed lines. There can be thousands, so this
 * file chooses and ranks them. `story-lines.ts` has the words for each.
 */
import type { StoryEvent } from '../../outcome.ts';
import type { Violation } from '../function-check.ts';
import { type CallEvent, ifReturned, ownCalls, SET_BACK_AT_MS, spinOf, type TestCase } from '../test-case.ts';
import { type ArgumentRow, type CallContext, holdsData, lastCallOf } from './call-text.ts';
import { answersIn, answerTo, formatLine, type Line, type StoryContext } from './story-lines.ts';

/** The most events in a story, even if the output's height isn't limited. */
const MAX_EVENTS = 40;

/** If there are more than that, most of them are alike, so fewer are shown. */
const MAX_IN_AN_EXCERPT = 12;

/** A loop's events are all alike, so this many are enough. */
const MAX_IN_A_LOOP = 5;

/** If a fake's call shows the violation, this many events are shown after it. */
const AFTER_A_FAKE = 3;

/** A string argument that's in more calls than this is too common to mark them as related. */
const MAX_RELATED = 8;

/** In JSON, a short string that's a value rather than a key. */
const SHORT_STRING = /(?<=[[:,])"[\w -]{1,40}"(?!:)/g;

/** A line of a printed stack trace, in either language. They would push out the rest of a story. */
const STACK_FRAME = /^ +(at .*(:\d+:\d+|<anonymous>)\)?|File ".*", line \d+.*|[~^]+)$/;

/** An event's distance from the violation is multiplied by one of these. The highest products are left out first. */
const WEIGHTS = {
  /** A fake that threw, refused, or returned data often explains what the code did next. */
  tellingAnswer: 0.5,
  printOrTimer: 1,
  other: 3,
};

/** Where a story's violation is. */
export interface Focus {
  about: Violation['about'];
  /** The call that shows it, which can be a probe. */
  shownBy: number;
  /** The last call up to that one that isn't a probe; -1 if there's none. */
  call: number;
}

export function focusOf(about: Violation['about'], context: CallContext): Focus {
  const shownBy = typeof about === 'object' ? about.begun - 1 : (about ?? lastCallOf(context));
  const own = new Set(ownCalls(context.testCase));
  const call = context.testCase.calls.findLastIndex(
    (each, index) => index <= shownBy && own.has(each) && !each.probe,
  );
  return { about, shownBy, call };
}

/** @param argumentRows the arguments that are shown above the story, which it refers to by name */
export function storyOf(
  focus: Focus,
  argumentRows: readonly ArgumentRow[],
  callContext: CallContext,
): StoryEvent[] {
  const { testCase } = callContext;
  const context = { ...callContext, about: focus.about, argumentRows, answers: answersIn(testCase) };
  const lines = rankEvents(eventsToTell(focus, context), focus, context);
  const ranks = lines.map(({ rank }) => rank).sort((one, other) => one - other);
  const events = formatBelow(
    ranks[mostEventsAmong(lines, context)] ?? Infinity,
    joinCallsWithEnds(lines),
    context,
  );
  return withClockChange(events, testCase);
}

function mostEventsAmong(lines: readonly Line[], { seen }: CallContext): number {
  if (seen.calls.some(spinOf)) return MAX_IN_A_LOOP;
  return lines.length > MAX_EVENTS ? MAX_IN_AN_EXCERPT : MAX_EVENTS;
}

/** Leaves out probes, and the ends of calls that return nothing and take no time. */
function eventsToTell({ shownBy, about }: Focus, { check, testCase, seen }: CallContext): CallEvent[] {
  const own = new Set(ownCalls(testCase));
  const untoldFakes = new Set(check.untold);
  for (const call of testCase.calls) if (!own.has(call)) untoldFakes.add(call.name);
  const isTold = (index: number) => {
    const call = testCase.calls[index]!;
    return own.has(call) && (index === shownBy || !call.probe);
  };
  const beganAt: number[] = [];
  const isEndWorthTelling = (index: number, at: number) => {
    const ended = seen.calls[index]!;
    if (index === about || ended.kind === 'threw') return true;
    if (testCase.calls[index]!.description) return false;
    return ifReturned(ended)?.returned != null || at - beganAt[index]! >= 1;
  };
  let isInUntoldCall = false;
  return (seen.events ?? []).filter(([kind, what, at]) => {
    if (kind === 'print') return !isInUntoldCall && what.trim() !== '' && !STACK_FRAME.test(what);
    if (kind === 'timer') return true;
    if (kind === 'fake') return !untoldFakes.has(seen.fakes[what]!.name);
    beganAt[what] ??= at;
    isInUntoldCall = kind === 'begin' && !isTold(what);
    return isTold(what) && (kind === 'begin' || isEndWorthTelling(what, at));
  });
}

/** Ranks the events up to the violation. Later ones can't have caused it. See `StoryEvent.rank`. */
function rankEvents(
  events: readonly CallEvent[],
  { about, call, shownBy }: Focus,
  context: StoryContext,
): Line[] {
  const { testCase, seen } = context;
  const positionOf = (kind: CallEvent[0], index: number | undefined) =>
    events.findIndex((event) => event[0] === kind && event[1] === index);
  const isAboutFake = typeof about === 'object';
  const marked = isAboutFake ? positionOf('fake', seen.fakes.indexOf(about)) : positionOf('end', about);
  const violation = marked < 0 ? events.length - 1 : marked;
  const began = positionOf('begin', call);
  const related = relatedCalls(shownBy, testCase);
  const rankOf = (event: CallEvent, position: number) => {
    const [kind, what] = event;
    if (position === began) return 0;
    if (kind === 'begin') return related.has(what) ? 1 : Math.abs(what - call);
    return weightOf(event, context) * Math.abs(position - violation);
  };
  const last = violation + (isAboutFake ? AFTER_A_FAKE : 0);
  return events
    .slice(0, last + 1)
    .map((event, position) => ({ event, rank: rankOf(event, position), isMarked: position === marked }));
}

function weightOf([kind, what]: CallEvent, context: StoryContext): number {
  if (kind === 'print' || kind === 'timer') return WEIGHTS.printOrTimer;
  if (kind !== 'fake') return WEIGHTS.other;
  const { returns, throws } = answerTo(context.seen.fakes[what]!, context);
  const isTelling = throws || returns === false || holdsData(returns);
  return isTelling ? WEIGHTS.tellingAnswer : WEIGHTS.other;
}

/** The few calls that are about the same thing as this one, such as a key or an id. Many others can be in between. */
function relatedCalls(index: number, { calls }: TestCase): Set<number> {
  const texts = calls.map(({ args }) => JSON.stringify(args));
  const callsWith = (string: string) => texts.flatMap((text, other) => (text.includes(string) ? other : []));
  const groups = [...new Set(texts[index]?.match(SHORT_STRING))].map(callsWith);
  return new Set(groups.filter((group) => group.length <= MAX_RELATED).flat());
}

/** A call and its end share a line if nothing happens in between. */
function joinCallsWithEnds(lines: readonly Line[]): Line[] {
  const joined: Line[] = [];
  for (const line of lines) {
    const [kind, index, at] = line.event;
    const last = joined.at(-1);
    if (kind === 'end' && last?.event[0] === 'begin' && last.event[1] === index) {
      last.tookMs = at - last.event[2];
      last.rank = Math.min(last.rank, line.rank);
      last.isMarked = line.isMarked;
    } else joined.push({ ...line });
  }
  return joined;
}

/** Formats the lines whose rank is below the limit, and counts the others. */
function formatBelow(limit: number, lines: readonly Line[], context: StoryContext): StoryEvent[] {
  const events: StoryEvent[] = [];
  let skipped = 0;
  for (const line of lines) {
    const { event, rank, isMarked } = line;
    if (rank >= limit) {
      skipped += 1;
      continue;
    }
    const words = formatLine(line, context);
    events.push({
      at: event[2],
      ...words,
      rank,
      ...(isMarked && { isMarked }),
      ...(skipped > 0 && { skipped }),
    });
    skipped = 0;
  }
  return events;
}

/** Adds an event for `TestCase.setBackMs`. */
function withClockChange(events: StoryEvent[], { setBackMs }: TestCase): StoryEvent[] {
  if (!setBackMs) return events;
  const text = `somebody sets the wall clock back by ${setBackMs} ms`;
  const change = { at: SET_BACK_AT_MS, text, result: '', rank: 0 };
  const position = events.findLastIndex(({ at }) => at < change.at) + 1;
  return events.toSpliced(position, 0, change);
}
