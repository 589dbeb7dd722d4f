import { glob, readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/machine/package-root.ts';

/** What only works on some operating systems, or asks which one this is. */
const NOT_PORTABLE =
  /process\.platform|process\.kill\(|\bis(Windows|Linux)\b|\btmpdir\(|await rename\(|\bloadavg\(|['`]\/(proc\/|dev\/null)/;

test('only src/machine knows how operating systems differ', async () => {
  const places: string[] = [];
  for await (const file of glob('{src,lessons}/**/*.{ts,tsx}', {
    cwd: packagePath(),
    exclude: ['src/machine/**'],
  })) {
    const lines = (await readFile(packagePath(file), 'utf8')).split('\n');
    places.push(...lines.flatMap((line, index) => (NOT_PORTABLE.test(line) ? `${file}:${index + 1}` : [])));
  }
  expect(places).toEqual([]);
});
