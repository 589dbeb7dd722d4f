/** How reports write the calls of a test case. */
import type { Fact } from '../../outcome.ts';
import type { FunctionDescription } from '../function-check.ts';
import { formatName, sameName } from '../names.ts';
import { type CallResults, isSpecial, mapFields, ownCalls, type TestCase } from '../test-case.ts';
import { type FormatOptions, formatBriefly, formatValue, inFull } from './format-value.ts';

/** A call's arguments get rows of their own, longest first, until the rest fit in this many characters. */
const ARGUMENTS_ROOM = 44;

/** An argument is replaced by its name only if that saves more than this many characters. */
const LEAST_SAVING = 8;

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

/** A row that shows an argument. In the call, its label takes its place. */
export interface ArgumentRow extends Fact {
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
  const { text } = formatCall(index, context);
  const isAlike = (other: number) => other !== index && formatCall(other, context).text === text;
  const isAmbiguous = !context.testCase.calls[index]?.probe && namesakesOf(index, context).some(isAlike);
  return isAmbiguous ? countedCall(index, context) : text;
}

/** `the 2nd call of lease`, or just `lease` if there's only one. */
export function countedCall(index: number, context: CallContext): string {
  const all = namesakesOf(index, context);
  const name = formatName(context.testCase.calls[index]!.name, context.language);
  if (all.length === 1 || !all.includes(index)) return name;
  return `the ${ordinal(all.indexOf(index) + 1)} call of ${name}`;
}

/** The indexes of all calls of the same function, except for probes. */
function namesakesOf(index: number, { testCase: { calls } }: CallContext): number[] {
  return calls.flatMap(({ name, probe }, other) => (name === calls[index]?.name && !probe ? other : []));
}

function ordinal(n: number): string {
  const isTeen = Math.floor(n / 10) % 10 === 1;
  const suffix = ['th', 'st', 'nd', 'rd'][n % 10] ?? 'th';
  return n + (isTeen ? 'th' : suffix);
}

/**
 * A call with the names of its parameters in place of long arguments, and rows for those arguments.
 * @param existing if it's given, the report gets no further rows, so only these can be referred to
 */
export function formatCall(
  index: number,
  context: CallContext,
  existing?: readonly Fact[],
): { text: string; rows: ArgumentRow[] } {
  const { of, name, args } = context.testCase.calls[index]!;
  const texts = args.map((arg) => formatBriefly(arg, context));
  const rows = args.map((arg) => rowOfGiven(arg, context));
  const longestFirst = [...texts.entries()].sort(([, one], [, other]) => other.length - one.length);
  for (const [position, text] of longestFirst) {
    const value = args[position];
    const label = parameterName(index, position, context);
    const isLong = texts.join(', ').length > ARGUMENTS_ROOM && text.length > label.length + LEAST_SAVING;
    const isShortened = text !== formatValue(value, inFull(context));
    if (!isLong && !isShortened) continue;
    if (holdsData(value)) {
      if (existing?.every((row) => row.text !== text)) continue;
      rows[position] = { label, text, value };
    }
    texts[position] = label;
  }
  // Without arguments, only its object says what a call is about: `bob1.silent_ms()`.
  const isFile = of.includes('/');
  const callee = args.length === 0 && !isFile ? `${of}.${name}` : name;
  return {
    text: `${formatName(callee, context.language)}(${texts.join(', ')})`,
    rows: rows.filter((row) => row !== undefined),
  };
}

/** A call only has a given object's name, so its data needs a row. */
function rowOfGiven(arg: unknown, context: CallContext): ArgumentRow | undefined {
  if (!isSpecial(arg) || arg.$ !== 'given') return undefined;
  const value = context.testCase.given?.[arg.name];
  if (!holdsData(value)) return undefined;
  return { label: formatBriefly(arg, context), text: formatBriefly(value, context), value };
}

/** What a parameter of one of the test case's calls is called. */
export function parameterName(
  call: number,
  position: number,
  { parameters, check, language }: CallContext,
): string {
  const name = parameters?.[call]?.[position] || check.parameters?.[position] || `arg${position + 1}`;
  return formatName(name, language);
}

/** Whether a value is worth showing. Fakes, empty collections, and records with only such fields aren't. */
export function holdsData(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value) || value === 0;
  if (isSpecial(value)) return false;
  if (Array.isArray(value)) return value.length > 0;
  if (value instanceof Map || value instanceof Set) return value.size > 0;
  return Object.values(mapFields(value)).some(holdsData);
}
