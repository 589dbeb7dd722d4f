import { type Definition, findDefinition } from '../../course/derive/our-versions.ts';
import type { Language } from '../../course/lessons/languages.ts';
import type { Span } from '../../course/source/declaration.ts';
import { lineAt, readOutline, scopesOf } from '../../course/source/outline.ts';
import { withoutComments } from '../../course/source/statements.ts';

/** Offsets in a text, from the start of a line to the end of one. */
export type Range = Span;

/** A declaration, or the import of a module. */
interface Neighbor extends Span {
  name: string;
}

/**
 * Finds a function with its comments, and with any helpers next to it: everything between its neighbors in the
 * starter. That also works while the function has syntax errors.
 * @returns undefined if the reader has renamed or deleted the function
 */
export function functionRange(
  text: string,
  starter: string,
  name: string,
  language: Language,
): Range | undefined {
  const given = findDefinition(starter, name, language);
  const own = findDefinition(text, name, language, given);
  if (!given || !own) return undefined;
  const { from, to } = gapAround(own, text, given, starter, language);

  const lines = text.split('\n');
  const code = withoutComments(text, language).split('\n');
  const isBlank = (n: number) => !lines[n]?.trim();
  const isComment = (n: number) => !isBlank(n) && !code[n]?.trim();
  const indexAt = (offset: number) => lineAt(text, offset) - 1;
  const ownFirst = indexAt(own.from);
  // What follows the neighbor above without a blank line, such as a docstring, belongs to it.
  let first = from === 0 ? 0 : Math.min(indexAt(from) + 1, ownFirst);
  while (first < ownFirst && (isBlank(first) || !isBlank(first - 1))) first++;
  let last = to === text.length ? lines.length - 1 : Math.max(indexAt(to) - 1, ownFirst);
  // A comment right above the neighbor below belongs to that one.
  while (last > ownFirst && to < text.length && isComment(last)) last--;
  while (last > ownFirst && isBlank(last)) last--;
  const startOf = (n: number) => lines.slice(0, n).reduce((sum, line) => sum + line.length + 1, 0);
  return { from: startOf(first), to: startOf(last + 1) - 1 };
}

/** From the end of the starter's code above the reader's function, to the beginning of its code below. */
function gapAround(
  own: Definition,
  text: string,
  given: Definition,
  starter: string,
  language: Language,
): Span {
  const provided = neighborsOf(given, starter, language);
  const neighbors = neighborsOf(own, text, language).filter(({ name }) =>
    provided.some((each) => each.name === name),
  );
  const above = neighbors.filter(({ to }) => to <= own.from).map(({ to }) => to);
  const below = neighbors.filter(({ from }) => from >= own.to).map(({ from }) => from);
  // While a brace is missing, the parser takes all that follows for a part of the function.
  const next = provided.find(({ from }) => from >= given.to);
  const firstLine =
    next && starter.slice(starter.lastIndexOf('\n', next.from), starter.indexOf('\n', next.from));
  const swallowed = firstLine && below.length === 0 ? text.indexOf(firstLine, own.from) : -1;
  if (swallowed >= 0) below.push(swallowed + 1);
  return { from: Math.max(0, ...above), to: Math.min(text.length, ...below) };
}

/** All that's around a function, in order. For a method, that includes both ends of its class. */
function neighborsOf(definition: Definition, source: string, language: Language): Neighbor[] {
  const outline = readOutline(source, language);
  const all: Neighbor[] = outline.imports.map((each) => ({ ...each, name: each.module }));
  for (const { owner, declarations } of scopesOf(outline)) {
    if (!owner || owner.name === definition.owner) all.push(...declarations);
    if (!owner || owner.name !== definition.owner) continue;
    all.push({ name: 'class', from: owner.from, to: owner.nameAt });
    if (language === 'typescript') all.push({ name: '}', from: owner.to - 1, to: owner.to });
  }
  return all.filter(({ name }) => name !== definition.name).sort((one, other) => one.from - other.from);
}
