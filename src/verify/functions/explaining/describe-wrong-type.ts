/** Words for a result of the wrong type. */
import type { Mismatch } from '../../outcome.ts';
import type { WrongType } from '../comparing/wrong-type.ts';
import { ifReturned } from '../test-case.ts';
import type { CallContext } from './call-text.ts';
import { collectionIn, type FormatOptions, formatField, formatType, formatValue } from './format-value.ts';

const CONTAINERS = { set: 'a set', iterator: 'an iterator' };

/** The rows "Expected" and "Yours": `returns a Grant`, or for a part of the result, `result[0] is a Task`. */
export function describeWrongType({ about, path, ours, theirs }: WrongType, context: CallContext): Mismatch {
  const { testCase, seen, language } = context;
  const { name, returnsTuple } = testCase.calls[about]!;
  const isWhole = path.length === 0;
  const place = path.map((key) => (typeof key === 'number' ? `[${key}]` : `.${formatField(key, language)}`));
  const lead = isWhole ? 'returns' : `result${place.join('')} is`;
  const holder = path.reduce<string>((outer, key) => (typeof key === 'number' ? `${outer}[]` : key), name);
  const options = { ...context, holder };
  const isTuple = isWhole && returnsTuple && language === 'python';
  const ourType = isTuple ? `a tuple (${Object.keys(ours).join(', ')})` : formatType(ours, options);
  const container = ifReturned(seen.calls[about])?.container;
  return {
    expected: `${lead} ${ourType}`,
    seen: `${lead} ${container ? CONTAINERS[container] : formatTheirs(theirs, options)}`,
  };
}

/** A simple value speaks for itself. Python says which of its collections any other is. */
function formatTheirs(value: unknown, options: FormatOptions): string {
  if (typeof value !== 'object' || value === null) return formatValue(value, options);
  const collection = collectionIn(options.holder, options);
  if (!Array.isArray(value)) return collection === 'dict' ? 'a dict' : formatType(value, options);
  if (collection === 'tuple') return `a tuple of ${value.length} ${value.length === 1 ? 'item' : 'items'}`;
  return collection === 'set' ? 'a set' : formatType(value, options);
}
