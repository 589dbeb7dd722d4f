/** By default, one of the slowest sessions. */
const SESSIONS = (process.env.DSC_BENCH_SESSIONS ?? '9').split(',').map(Number);

/**
 * Measures the chosen sessions in both languages.
 * @returns the cells of a table, row by row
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

/** The lines of a table whose first column is the session. */
export function table(columns: readonly string[], rows: readonly string[][]): string[] {
  const header = ['session', ...columns];
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`);
}

/** A duration, in bold if it's over its budget. */
export function seconds(ms: number, budgetMs = Number.POSITIVE_INFINITY): string {
  const text = `${(ms / 1_000).toFixed(ms < 1_000 ? 2 : 1)} s`;
  return ms > budgetMs ? `**${text}**` : text;
}
