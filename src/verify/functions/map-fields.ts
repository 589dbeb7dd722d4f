/**
 * Copies an object, and converts the value of each field. Scenarios have so many objects that
 * `Object.fromEntries` would noticeably delay the verdict.
 */
export function mapFields(object: object, convert: (value: unknown) => unknown): Record<string, unknown> {
  const copy: Record<string, unknown> = { ...object };
  for (const key of Object.keys(copy)) copy[key] = convert(copy[key]);
  return copy;
}
