/** How much of a long text is kept at its beginning, and at its end. */
const HEAD = { characters: 400, lines: 6 };
const TAIL = { characters: 150, lines: 2 };

/** Fields that are of no use unless they're whole: paths, drawings, and a function's input. */
const KEPT_WHOLE = ['place', 'timeline', 'history', 'facts'];

/** A copy of some JSON in which each long text lacks its middle. Any text in a report can come from a learner's program. */
export function shortened<Json>(value: Json): Json {
  if (typeof value === 'string') return withoutMiddle(value) as Json;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(shortened) as Json;
  const fields = Object.entries(value).map(([key, item]) => [
    key,
    KEPT_WHOLE.includes(key) ? item : shortened(item),
  ]);
  return Object.fromEntries(fields);
}

function withoutMiddle(text: string): string {
  const head = text.slice(0, HEAD.characters).split('\n').slice(0, HEAD.lines).join('\n');
  const tail = text.slice(-TAIL.characters).split('\n').slice(-TAIL.lines).join('\n');
  const left = text.length - head.length - tail.length;
  // That also leaves a text alone that has been shortened already.
  return left < TAIL.characters ? text : `${head} ... (${left} more characters) ... ${tail}`.toWellFormed();
}
