/** The words for each event in a failure's story. */
import { inLanguage } from '../../../course/derive/stub.ts';
import type { StoryEvent } from '../../outcome.ts';
import type { Violation } from '../function-check.ts';
import { formatName } from '../names.ts';
import {
  type Answer,
  CATCH_UP_MS,
  type CallEvent,
  type FakeCall,
  ifReturned,
  isSpecial,
  plain,
  type TimerCall,
} from '../test-case.ts';
import { type ArgumentRow, type CallContext, countedCall, formatCall } from './call-text.ts';
import { formatBriefly, formatError, formatValue, inFull, throwVerb } from './format-value.ts';

/** How many characters are shown of a printed line. */
const MAX_PRINTED = 200;

export interface StoryContext extends CallContext {
  about: Violation['about'];
  argumentRows: readonly ArgumentRow[];
  /** See `answersIn`. */
  answers: ReadonlyMap<number, Answer[]>;
}

/** A line of a story, before it's put into words. */
export interface Line {
  event: CallEvent;
  rank: number;
  /** Whether it shows the violation. */
  isMarked: boolean;
  /** Set if it has both the beginning and the end of a call. */
  tookMs?: number;
}

type Words = Pick<StoryEvent, 'text' | 'result'>;

export function formatLine({ event, tookMs }: Line, context: StoryContext): Words {
  const [kind, what] = event;
  if (kind === 'print') return { text: `it prints: ${what.slice(0, MAX_PRINTED)}`, result: '' };
  if (kind === 'timer') return formatTimer(what, context);
  if (kind === 'fake') return formatFake(context.seen.fakes[what]!, context);
  const hasEnded = kind === 'end' || tookMs !== undefined;
  const result = hasEnded ? ` ${formatEnd(what, context)}${formatDuration(tookMs ?? 0)}` : '';
  const { description } = context.testCase.calls[what]!;
  if (description)
    return { text: inLanguage(description, context.language), result: result && `, which${result}` };
  if (kind === 'end') return { text: countedCall(what, context), result };
  return { text: formatCall(what, context, context.argumentRows).text, result };
}

/** Says how a call ended: `returns 3`. */
function formatEnd(index: number, context: StoryContext): string {
  const call = context.seen.calls[index]!;
  if (call.kind === 'threw') return `${throwVerb(context)}s ${formatError(call.threw, context)}`;
  const returned = ifReturned(call)?.returned;
  if (returned === undefined && context.language === 'typescript') return 'returns nothing';
  const options = { ...context, holder: context.testCase.calls[index]!.name };
  if (index !== context.about) return `returns ${formatOutput(returned, options)}`;
  // Of a wrong result, the fields that differ are enough.
  return `returns ${formatBriefly(returned, { ...options, fields: new Set(context.path) })}`;
}

function formatDuration(ms: number): string {
  return ms < 1 ? '' : ` after ${Math.round(ms)} ms`;
}

function formatTimer({ name, args, ms }: TimerCall, context: StoryContext): Words {
  const texts = args.map((arg) => (arg === null ? '...' : formatValue(arg, context)));
  // A fraction of a ms isn't rounded, because it's probably a mix-up with seconds.
  const shownMs = ms < 1 ? ms : Math.round(ms);
  return {
    text: `it calls ${name}(${texts.join(', ')})`,
    result: `, which sets a timer for ${formatValue(shownMs, context)} ms`,
  };
}

function formatFake(call: FakeCall, context: StoryContext): Words {
  const args = call.args.map((arg) => formatOutput(arg, { ...context, holder: call.name }));
  const text = `it calls ${formatName(call.name, context.language)}(${args.join(', ')})`;
  if (call.isNeverAwaited) return { text, result: ', but never awaits it' };
  const parts = [formatAnswer(call, context), formatCallback(call, context)].filter(Boolean);
  return { text, result: parts.length > 0 ? `, which ${parts.join(', and ')}` : '' };
}

/** `returns 3 after 20 ms`. @returns undefined if the fake returns nothing, at once */
function formatAnswer(call: FakeCall, context: StoryContext): string | undefined {
  const { throws, returns, after } = answerTo(call, context);
  const ms = after === 'timeout' ? Math.max(0, call.args.at(-1)) : after;
  const [, , lastEventAt = 0] = context.seen.events?.at(-1) ?? [];
  // The learner's code can be done, or have canceled the call, before its answer is due.
  const hasAnswered = call.at + (ms ?? 0) <= lastEventAt + CATCH_UP_MS;
  const inTense = (verb: string) => (hasAnswered ? `${verb}s` : `would ${verb}`);
  const duration = ms === undefined ? undefined : `${Math.round(ms)} ms`;
  const later = duration ? ` after ${duration}` : '';
  if (throws) return `${inTense(throwVerb(context))} ${formatValue(throws, context)}${later}`;
  if (returns !== undefined) return `${inTense('return')} ${formatBriefly(returns, context)}${later}`;
  return duration && `${inTense('take')} ${duration}`;
}

/** See `Answer.does`. */
function formatCallback(call: FakeCall, context: StoryContext): string | undefined {
  const { does } = answerTo(call, context);
  if (!does) return undefined;
  const args = does.args.map((arg) => formatBriefly(arg, context));
  return `calls ${formatName(does.name, context.language)}(${args.join(', ')})`;
}

/** Formats a value from the learner's code, with all its fields. An argument that it passes on is shown by name. */
function formatOutput(value: unknown, context: StoryContext): string {
  const json = JSON.stringify(value);
  const argument = context.argumentRows.find((row) => JSON.stringify(plain(row.value)) === json);
  return argument?.label ?? formatValue(value, inFull(context));
}

/** The answer that a call of a fake got. It's empty if the fake has none. */
export function answerTo({ serial, answer = -1 }: FakeCall, { answers }: StoryContext): Answer {
  return answers.get(serial)?.[answer] ?? {};
}

/** The answers of each fake in a test case, by its serial number. */
export function answersIn(value: unknown, found = new Map<number, Answer[]>()): Map<number, Answer[]> {
  if (typeof value !== 'object' || value === null) return found;
  if (isSpecial(value) && value.$ === 'fake') found.set(value.serial, value.answers);
  for (const item of value instanceof Map ? value.values() : Object.values(value)) answersIn(item, found);
  return found;
}
