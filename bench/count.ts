/** A rounded number for a report: `12,345`. */
export function count(value: number): string {
  return Math.round(value).toLocaleString('en');
}
