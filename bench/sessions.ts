/** By default, one of the slowest sessions. */
const SESSIONS = (process.env.DSC_BENCH_SESSIONS ?? '9').split(',').map(Number);

/**
 * Measures the chosen sessions in both languages.
 * @returns the cells of a table, row by row, beginning with the session
 */
export async function eachSession(
  measure: (session: number, lang: 'ts' | 'py') => Promise<string[]>,
): Promise<string[][]> {
  const rows: string[][] = [];
  for (const session of SESSIONS) {
    for (const lang of ['ts', 'py'] as const) {
      rows.push([`${session}, ${lang}`, ...(await measure(session, lang))]);
      console.error(rows.at(-1)!.join(' | '));
    }
  }
  return rows;
}
