import { expect, test } from 'vitest';
import { solutionFiles } from '../../../../src/course/derive/derive-tree.ts';

/** Finds the modules that import each other, as `a -> b -> a`. @param imports the imports of each module */
function findCircle(imports: ReadonlyMap<string, readonly string[]>): string | undefined {
  const done = new Set<string>();
  const visit = (module: string, path: readonly string[]): string | undefined => {
    if (path.includes(module)) return [...path.slice(path.indexOf(module)), module].join(' -> ');
    if (done.has(module)) return undefined;
    for (const next of imports.get(module) ?? []) {
      const circle = visit(next, [...path, module]);
      if (circle) return circle;
    }
    done.add(module);
    return undefined;
  };
  for (const module of imports.keys()) {
    const circle = visit(module, []);
    if (circle) return circle;
  }
  return undefined;
}

/** In TypeScript, Biome's noImportCycles finds such circles. */
test('no modules of the Python solutions import each other in a circle', async () => {
  const files = [...(await solutionFiles('python'))].filter(([path]) => path.endsWith('.py'));
  const imports = new Map(
    files.map(([path, source]) => [
      path.replace(/\.py$/, '').replaceAll('/', '.'),
      [...source.matchAll(/^\s*(?:from|import) ([\w.]+)/gm)].map(([, module]) => module!),
    ]),
  );
  expect(imports.get('messaging.node')).toContain('messaging.retry');
  expect(findCircle(imports)).toBeUndefined();
});

test('a circle is named', () => {
  const imports = new Map([
    ['main', ['a']],
    ['a', ['b', 'sys']],
    ['b', ['c']],
    ['c', ['a']],
  ]);
  expect(findCircle(imports)).toBe('a -> b -> c -> a');
});
