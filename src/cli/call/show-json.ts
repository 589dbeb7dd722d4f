/**
 * JSON for people. An object or list stays on one line if it fits.
 * @param width columns
 * @param name what goes before the value on its first line
 */
export function showJson(value: unknown, width: number, name = ''): string {
  const line = name + JSON.stringify(value, null, 1).replace(/\n */g, ' ');
  if (line.length < width || typeof value !== 'object' || value === null) return line;
  const isList = Array.isArray(value);
  const parts = Object.entries(value).map(([key, inner]) =>
    showJson(inner, width - 2, isList ? '' : `${JSON.stringify(key)}: `),
  );
  const inside = parts.join(',\n').replaceAll('\n', '\n  ');
  return isList ? `${name}[\n  ${inside}\n]` : `${name}{\n  ${inside}\n}`;
}

/**
 * The fields with these names, at any depth, in the objects and lists that contain them.
 * @returns undefined if there are none
 */
export function onlyFields(value: unknown, names: readonly string[]): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  const kept = Object.entries(value)
    .map(([key, inner]) => [key, names.includes(key) ? inner : onlyFields(inner, names)])
    .filter(([, inner]) => inner !== undefined);
  if (kept.length === 0) return undefined;
  return Array.isArray(value) ? kept.map(([, inner]) => inner) : Object.fromEntries(kept);
}
