import { Instrumenter } from '@stryker-mutator/instrumenter';

/** Its first parameter is a logger. */
const silent = {
  ...Object.fromEntries(
    ['trace', 'debug', 'info', 'warn', 'error', 'fatal'].map((level) => [level, () => {}]),
  ),
  ...Object.fromEntries(
    ['Trace', 'Debug', 'Info', 'Warn', 'Error', 'Fatal'].map((level) => [`is${level}Enabled`, () => false]),
  ),
} as unknown as ConstructorParameters<typeof Instrumenter>[0];

/**
 * Applies Stryker's operators to TypeScript.
 * @param lines the lines that may change, from 1
 * @returns the whole source of each mutant
 */
export async function changeTypeScript(source: string, lines: ReadonlySet<number>): Promise<string[]> {
  const rows = source.split('\n');
  const mutate = [...lines].map((line) => ({
    start: { line: line - 1, column: 0 },
    end: { line: line - 1, column: rows[line - 1]!.length },
  }));
  const options = { plugins: null, ignorers: [], excludedMutations: [], legacyDecorators: false };
  const { mutants } = await new Instrumenter(silent).instrument(
    [{ name: 'file.ts', content: source, mutate }],
    options,
  );
  const offset = ({ line, column }: { line: number; column: number }) =>
    rows.slice(0, line).reduce((sum, row) => sum + row.length + 1, 0) + column;
  return mutants.map(({ location: { start, end }, replacement }) => {
    return source.slice(0, offset(start)) + replacement + source.slice(offset(end));
  });
}
