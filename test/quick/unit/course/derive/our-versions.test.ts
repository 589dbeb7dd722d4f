import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { deriveTree } from '../../../../../src/course/derive/derive-tree.ts';
import { missingImports } from '../../../../../src/course/derive/imports.ts';
import {
  findDefinition,
  findFunction,
  type Sources,
  withOurVersions,
} from '../../../../../src/course/derive/our-versions.ts';
import { LANGUAGES } from '../../../../../src/course/lessons/languages.ts';
import { availableSessions } from '../../../../../src/course/lessons/sessions.ts';
import { writeTree } from '../../../../../src/machine/files/files.ts';
import { findPython } from '../../../../../src/machine/python.ts';
import { findCulprit } from '../../../../../src/verify/functions/explaining/culprit.ts';
import { TwoVersions } from '../../../../../src/verify/functions/explaining/two-versions.ts';
import { loadFunctions } from '../../../../../src/verify/functions/load-functions.ts';
import { needs } from '../../../../support/needs.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const sessions = await availableSessions();

function swapped(...versions: Parameters<typeof withOurVersions>): Sources {
  const result = withOurVersions(...versions);
  if (!result.ok) throw new Error(`${result.missing.id} wasn't found`);
  return result.changed;
}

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
    expect(rest(starter).replace(/^.*@dsc-stand-in.*\n.*\n\n/gm, '')).toBe(rest(ours));
    const changed = swapped(starter, ours, functions, language);
    for (const each of functions)
      expect(findFunction(changed, each, language)!.text).toBe(findFunction(ours, each, language)!.text);
  });
});

test.each([
  ['export const f = (a) => {\n  return a\n}'],
  ['export const f = async <T>(a: T): Promise<T> => {\n  return a\n}'],
  ['export const f = logged(function (a) { return a })'],
  ['export async function f<T>({\n  a,\n}: T): Promise<T> {\n// Left.\n  f(\n    a);\n}'],
  ['    export function f(a) { /* note */\n    return a }'],
  ['export function f(a)\n{\n  return `\n}\n`\n}'],
  ['\tasync f(a) { // Mine.\n\t\treturn a;\n\t}', 'class A {', '}'],
  ['  @logged() public f(a) { return a; }', 'class A {', '  g() {} }'],
  ['  readonly f = (a) => a;', 'class A {', '}'],
  ['export function f(a) {}', '/* export function f() {} */ function f(a: 1): 1;'],
])('a function in TypeScript is found in the style %j', (text, above = '', below = '') => {
  const source = `${above}\n${text}\n${below}\nother()\n`.replaceAll('\n', '\r\n');
  expect(findDefinition(source, 'f', 'typescript')).toMatchObject({ line: 2, text });
});

test.each([
  ['\tdef f(\n\t\tself,\n\t) -> int:\n# Left.\n\t\treturn 1', 'class A:', 2],
  ['def f(): return """\ndef g():\n"""', '"""def f(): pass"""', 2],
  ['@logged(\n  1)\ndef \\\n  f(a):\n  return a', '', 5],
  ['f = lambda a: a', '', 2],
  ['    def f(): pass', 'if True:', 2],
  ['def f():\n  return 1', 'def e(): return (', 2],
])('a function in Python is found in the style %j', (text, above, line) => {
  const source = `${above}\n${text}\n\nother()\n`.replaceAll('\n', '\r\n');
  expect(findDefinition(source, 'f', 'python')).toMatchObject({ line, text });
});

const OURS = new Map([
  ['a.ts', "import { sep } from 'node:path';\nexport function f() {\n  return sep && 'ours';\n}\n"],
  ['b.ts', "export class B {\n  f() {\n    return 'ours';\n  }\n}\n"],
  ['a.py', 'import os\ndef f():\n    return os and "ours"\n'],
  ['b.py', 'class B:\n    def f(self):\n        return "ours"\n'],
]);

for (const [path, theirs] of [
  ['a.ts', 'function f() { return 1 }\nexport { f }'],
  ['a.ts', '#!/usr/bin/env node\nexport const e = 1, f = () => 1'],
  ['a.ts', 'const sep = 1\nexport function f(): 1\nexport function f() { return 1 }'],
  ['b.ts', 'function f() {}\nclass C { f() {} }\nexport class B { e = 1; f = () => 1 }'],
  ['a.py', '"""Mine."""\nfrom __future__ import annotations\ndef f(): return 1\ndef f(): return 2'],
  ['a.py', '\ufeffdef e():\n  import os\n@(lambda _: lambda: 1)\ndef f():\n  pass'],
  ['b.py', 'def f(): pass\nclass B:\r\n\tdef f(self):\r\n\t\treturn 1\r\nclass C:\n def f(self): pass'],
] as const) {
  const language = path.endsWith('.py') ? 'python' : 'typescript';
  test(
    `after a swap in ${path}, a call of ${JSON.stringify(theirs)} runs our version`,
    needs(language),
    async () => {
      const file = path.slice(0, 1);
      const folder = await temporaryFolder();
      await writeTree(folder, swapped(new Map([[path, theirs]]), OURS, [{ id: 'f', file }], language));
      const commands = {
        'a.ts': ['-e', "import('./a.ts').then(({ f }) => console.log(f()))"],
        'b.ts': ['-e', "import('./b.ts').then(({ B }) => console.log(new B().f()))"],
        'a.py': ['-c', 'import a; print(a.f())'],
        'b.py': ['-c', 'import b; print(b.B().f())'],
      } as const;
      const program = language === 'python' ? (await findPython()).path : process.execPath;
      expect((await execa(program, commands[path], { cwd: folder })).stdout).toBe('ours');
    },
  );
}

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
  ['a and b only fail together', (their: string) => (their.includes('ab') ? 'fail' : 'pass'), 'others'],
  ["c is wrong, and b can't do without it", (their: string) => (their === 'a' ? 'pass' : 'fail'), 'others'],
  ["the failure doesn't repeat", () => 'pass', 'others'],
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
  expect(typeof found === 'object' ? found.id : found).toBe(culprit);
});
