import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { checkImports } from '../../../../scripts/check-layers.ts';

/** @param target a path from the repository's root, or the name of a module */
async function isAllowed(file: string, target: string): Promise<boolean> {
  const specifier = target.endsWith('.ts') ? `./${posix.relative(posix.dirname(file), target)}` : target;
  return (await checkImports(file, `import '${specifier}';`)).length === 0;
}

test.each([
  ['src/cli/a.ts', 'src/machine/b.ts'],
  ['src/cli/a.ts', 'chalk'],
  ['src/book/a.ts', 'src/web/b.ts'],
  ['src/stack/a.ts', 'dockerode'],
  ['src/verify/a.ts', 'src/verify/scenario/b.ts'],
  ['src/verify/a.ts', 'src/simulator/index.ts'],
  ['src/verify/a.ts', 'src/simulator/node/program.ts'],
  ['src/simulator/world/a.ts', 'src/simulator/world/b.ts'],
  ['src/simulator/world/a.ts', 'src/stack/proxy/random.ts'],
  ['src/simulator/world/a.ts', 'events'],
  ['lessons/session-01/a.ts', 'src/verify/authoring.ts'],
  ['solutions/chat/a.ts', 'solutions/shared/b.ts'],
])('%s may import %s', async (file, target) => {
  expect(await isAllowed(file, target)).toBe(true);
});

test.each([
  ['src/machine/a.ts', 'src/course/b.ts'],
  ['src/cli/a.ts', 'lessons/shared/b.ts'],
  ['src/book/a.ts', 'src/grade/b.ts'],
  ['src/grade/a.ts', 'src/book/b.ts'],
  ['src/grade/a.ts', 'src/web/b.ts'],
  ['src/web/a.ts', 'src/grade/b.ts'],
  ['src/session/a.ts', 'src/web/b.ts'],
  ['src/session/a.ts', 'src/on-call/b.ts'],
  ['src/web/a.ts', 'src/session/b.ts'],
  ['src/book/a.ts', 'chalk'],
  ['src/verify/a.ts', 'dockerode/lib/docker.js'],
  ['src/verify/a.ts', 'src/simulator/world/clock.ts'],
  ['src/systems/a.ts', 'node:fs/promises'],
  ['src/simulator/world/a.ts', 'node:events'],
  ['src/simulator/world/a.ts', 'src/machine/b.ts'],
  ['lessons/session-01/a.ts', 'src/verify/check.ts'],
  ['solutions/chat/a.ts', 'src/verify/authoring.ts'],
  ['solutions/chat/a.ts', 'lessons/shared/b.ts'],
])('%s may not import %s', async (file, target) => {
  expect(await isAllowed(file, target)).toBe(false);
});

test.each([
  "import { a } from '../cli/a.ts';",
  "import type { A } from '../cli/a.ts';",
  "export { type A, b } from '../cli/a.ts';",
  "export * from '../cli/a.ts';",
  "export type * from '../cli/a.ts';",
  "export const load = () => import('../cli/a.ts');",
  'await import(`../cli/a.ts`);',
  "type A = typeof import('../cli/a.ts');",
  "const a = require('../cli/a.ts');",
  "import a = require('../cli/a.ts');",
])('%s counts as an import', async (code) => {
  expect(await checkImports('src/machine/a.ts', `// A comment.\n${code}`)).toEqual([
    { line: 2, problem: '"../cli/a.ts": cli/ is above machine/' },
  ]);
});

test("comments and strings don't count", async () => {
  const code = `// import 'chalk';\nexport const text = "import 'chalk';";`;
  expect(await checkImports('src/machine/a.ts', code)).toEqual([]);
});

test.each(['src/new/a.ts', 'src/a.ts'])("%s is an error, because it isn't in a layer", async (file) => {
  expect(await checkImports(file, '')).toEqual([{ line: 1, problem: expect.stringContaining('LAYERS') }]);
});
