import { describe, expect, test } from 'vitest';
import { deriveTree } from '../../../src/course/derive/derive-tree.ts';
import { missingImports } from '../../../src/course/derive/imports.ts';
import { findFunction, withOurVersions } from '../../../src/course/derive/our-versions.ts';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { availableSessions } from '../../../src/course/lessons/sessions.ts';
import { findCulprit } from '../../../src/verify/functions/culprit.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { TwoVersions } from '../../../src/verify/source/versions.ts';

const sessions = await availableSessions();

describe.each(LANGUAGES)('in %s', (language) => {
  test.each(sessions)("session %d's functions have everything that its starter lacks", async (session) => {
    const functions = await loadFunctions(session, language);
    const ours = await deriveTree(language, { session, kind: 'snapshot' });
    const starter = await deriveTree(language, { session, kind: 'starter' });
    const rest = (tree: ReadonlyMap<string, string>) =>
      functions.reduce(
        (all, each) => all.replace(findFunction(tree, each, language)!.text, ''),
        [...tree.values()].join(''),
      );
    expect(rest(starter)).toBe(rest(ours));
    const changed = withOurVersions(starter, ours, functions, language)!;
    for (const each of functions)
      expect(findFunction(changed, each, language)!.text).toBe(findFunction(ours, each, language)!.text);
  });
});

test.each([
  ['typescript', 'export const f = (a) => {\n  return a\n}'],
  ['typescript', 'export async function f<T>({\n  a,\n}: T): Promise<T> {\n// Left.\n  f(\n    a);\n}'],
  ['typescript', '\tasync f(a) { // Mine.\n\t\treturn a;\n\t}'],
  ['python', '\tdef f(\n\t\tself,\n\t) -> int:\n# Left.\n\t\treturn 1'],
] as const)('a function in %s is found in the style %j', (language, text) => {
  const source = `\n${text}\n\nother()\n`.replaceAll('\n', '\r\n');
  const found = findFunction(
    new Map([
      ['a.ts', source],
      ['a.py', source],
    ]),
    { id: 'f', file: 'a' },
    language,
  );
  expect(found).toMatchObject({ line: 2, text });
});

test.each([
  [
    'typescript',
    'import { a } from "./b.ts"\r\n',
    "import { a, b } from './b.ts';\n",
    "import { b } from './b.ts';\n",
  ],
  ['python', 'from a import b as c\n', 'from a import b\n', 'from a import b\n'],
  ['python', 'from time import sleep\nimport os\n', 'import os\nimport time\n', 'import time\n'],
] as const)(
  'in %s, our version gets the imports that the learner has removed',
  (language, theirs, ours, missing) => {
    expect(missingImports(theirs, ours, language)).toBe(missing);
  },
);

test.each([
  ['b is wrong', (their: string) => (their.includes('b') ? 'fail' : 'pass'), 'b'],
  ['c is wrong', (their: string) => (their.includes('c') ? 'fail' : 'pass'), 'c'],
  ['a itself is wrong', (their: string) => (their.includes('a') ? 'fail' : 'pass'), undefined],
  ['a and b only fail together', (their: string) => (their.includes('ab') ? 'fail' : 'pass'), undefined],
  ["c is wrong, and b can't do without it", (their: string) => (their === 'a' ? 'pass' : 'fail'), undefined],
  ["the failure doesn't repeat", () => 'pass', undefined],
  ['nothing loads', () => undefined, undefined],
] as const)('if a fails and %s, the blame is right or absent', async (_, verdict, culprit) => {
  const functions = [...'abc'].map((id) => ({ id, file: id }));
  const code = (body: string) =>
    new Map(functions.map(({ id }) => [`${id}.py`, `def ${id}():\n    ${body}`]));
  const versions = new TwoVersions(code('1'), code('2'), functions, 'python');
  const found = await findCulprit(
    functions[0]!,
    versions,
    async (changed) =>
      verdict([...'abc'].filter((id) => !changed.has(`${id}.py`)).join('')) as 'pass' | 'fail' | undefined,
  );
  expect(found?.id).toBe(culprit);
});
