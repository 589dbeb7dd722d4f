/** What `console.log` prints, without Node's colors and line breaks. */
export function format(...values: unknown[]): string {
  return values.map(textOf).join(' ');
}

function textOf(value: unknown): string {
  if (value instanceof Error) return value.stack ?? String(value);
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
