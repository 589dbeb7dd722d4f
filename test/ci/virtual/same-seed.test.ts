import { readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { filesBelow } from '../../support/files-below.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { simulatedSolution } from '../../support/virtual-time.ts';

const ELSEWHERE = {
  NODE_OPTIONS: `--require ${JSON.stringify(packagePath('test', 'support', 'other-engine.cjs'))}`,
  LC_ALL: 'et_EE.UTF-8',
  TZ: 'Pacific/Chatham',
};

test.each([3, 8])(
  'a seed of session %d means the same with another sort, language, and time zone',
  async (session) => {
    const file = join(await temporaryFolder(), 'setup.json');
    await writeFile(file, JSON.stringify(await simulatedSolution(session)));
    const command = [packagePath('test', 'support', 'print-bad-days.ts'), file, '1', '2', '3'];
    const [here, elsewhere] = await Promise.all(
      [{}, ELSEWHERE].map(async (env) => (await execa(process.execPath, command, { env })).stdout),
    );
    expect(here).toMatch(/^1 pass \w+\n2 pass \w+\n3 pass \w+$/);
    expect(elsewhere).toBe(here);
  },
);

/** What depends on the engine or on the user's language, even in code that no bad day reaches. */
const UNREPEATABLE = [
  /\.(sort|toSorted)\((\(\) =>|.*\brandom\()/,
  /\.localeCompare\((?!.*, 'en')|\.toLocale\w+\(\)|Intl\.\w+\(\)/,
];

test("no code sorts at random, or by the user's language", async () => {
  const files = await Promise.all(
    ['src', 'lessons', 'solutions'].map((name) => filesBelow(packagePath(name))),
  );
  const found: string[] = [];
  for (const file of files.flat().filter((name) => name.endsWith('.ts'))) {
    const lines = (await readFile(file, 'utf8')).split('\n');
    const bad = lines.filter((line) => UNREPEATABLE.some((pattern) => pattern.test(line)));
    found.push(...bad.map((line) => `${relative(packagePath(), file)}: ${line.trim()}`));
  }
  expect(found).toEqual([]);
});
