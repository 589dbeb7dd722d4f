import { inLanguage } from '../../../course/derive/stub.ts';
import type { Place } from '../../../simulator/index.ts';
import type { CallReport, Fact } from '../../outcome.ts';
import type { Facts, Violation } from '../function-check.ts';
import { type CallContext, formatCall, titleOf } from './call-text.ts';
import { type FormatOptions, formatBriefly } from './format-value.ts';
import { focusOf, storyOf } from './story.ts';

/** A fact with up to this many characters shares a row with others. */
const SHORT_FACT = 32;

/** Everything that's shown below the rows "Expected" and "Yours": the values that matter, and the story. */
export function accountOf(violation: Violation & { title?: string }, context: CallContext): CallReport {
  const focus = focusOf(violation.about, context);
  const argumentRows = focus.call < 0 ? [] : formatCall(focus.call, context).rows;
  const facts = [
    ...rowsOf(violation.facts ?? {}, context),
    ...argumentRows.map(({ label, text }) => ({ label, text })),
    ...rowsOfStateBefore(context),
  ];
  const story = storyOf(focus, argumentRows, context);
  const isOneImmediateCall = story.length === 1 && story.every(({ at }) => at < 1);
  const headline = violation.title ?? violation.expected;
  const saysNothingNew = isOneImmediateCall && headline.includes(titleOf(focus.shownBy, context));
  return { facts, story: saysNothingNew ? [] : story };
}

/** A row with the file and line where an error was thrown. */
export function thrownAtRow({ file, line }: Place, { language }: FormatOptions): Fact {
  return { label: language === 'python' ? 'Raised at' : 'Thrown at', text: `${file}:${line}` };
}

function rowsOf(facts: Facts, options: FormatOptions): Fact[] {
  return Object.entries(facts).flatMap(([label, value]) => {
    if (value === undefined) return [];
    const text =
      typeof value === 'string' ? inLanguage(value, options.language) : formatBriefly(value, options);
    return { label: inLanguage(label, options.language), text };
  });
}

/** See `FunctionDescription.facts`. */
function rowsOfStateBefore(context: CallContext): Fact[] {
  const { check, testCase } = context;
  const rows = rowsOf(check.facts?.(testCase) ?? {}, context);
  const short = rows.filter(({ label, text }) => label.length + text.length <= SHORT_FACT);
  if (short.length <= 1) return rows;
  const joined = short.map(({ label, text }) => `${label}: ${text}`).join(', ');
  return [{ label: 'Given', text: joined }, ...rows.filter((row) => !short.includes(row))];
}
