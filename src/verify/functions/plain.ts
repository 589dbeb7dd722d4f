/**
 * A value as it would be in JSON. Sets become sorted lists, Maps become objects, and functions are left out.
 * @param nameOf returns the name to show in place of an object, if it has one
 */
export function plain(value: unknown, nameOf: (object: object) => string | undefined = () => undefined): any {
  if (typeof value === 'function') return undefined;
  if (typeof value !== 'object' || value === null) return value;
  const name = nameOf(value);
  if (name !== undefined) return name;
  if (Array.isArray(value)) return value.map((item) => plain(item, nameOf));
  if (value instanceof Promise) return 'a promise that was never awaited';
  if (value instanceof Set) return [...value].map((item) => plain(item, nameOf)).sort();
  const fields: Record<string, unknown> = {};
  for (const [key, item] of value instanceof Map ? value : Object.entries(value)) {
    const shown = plain(item, nameOf);
    if (shown !== undefined) fields[key] = shown;
  }
  return fields;
}
