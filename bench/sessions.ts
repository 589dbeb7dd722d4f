import { type Figure, table } from './table.ts';

/** By default, one of the slowest sessions. */
const SESSIONS = (process.env.DSC_BENCH_SESSIONS ?? '9').split(',').map(Number);

/**
 * Measures the chosen sessions in both languages.
 * @param measure returns the same figures in both languages, in the same order
 * @returns the lines of a table for each session, each after an empty line
 */
export async function eachSession(
  measure: (session: number, lang: 'ts' | 'py') => Promise<Figure[]>,
): Promise<string[]> {
  const lines: string[] = [];
  for (const session of SESSIONS) {
    console.error(`  session ${session} ...`);
    const typescript = await measure(session, 'ts');
    const python = await measure(session, 'py');
    const rows = typescript.map((figure, index) => [...figure, python[index]![1]]);
    lines.push('', ...table([`session ${session}`, 'TypeScript', 'Python'], rows));
  }
  return lines;
}
