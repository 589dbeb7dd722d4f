import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  anchorNames,
  derive,
  exerciseIds,
  isExercise,
  snippet,
  type View,
} from '../../../../../src/course/derive/derive.ts';
import { deriveTree, solutionFiles } from '../../../../../src/course/derive/derive-tree.ts';
import { type ExerciseTexts, readExerciseTexts } from '../../../../../src/course/derive/exercise-texts.ts';
import { dropUnusedImports } from '../../../../../src/course/derive/imports.ts';
import { inLanguage, stubLines } from '../../../../../src/course/derive/stub.ts';
import { LANGUAGES } from '../../../../../src/course/lessons/languages.ts';
import { writeTree } from '../../../../../src/machine/files/files.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const SOURCE = `import { b, c } from './b.ts';

// ANCHOR: double
/** Twice the number. */
export function double(n: number): number {
  // @exercise 2 double
  return n * b;
}
// ANCHOR_END: double

// @since 3
export function half(n: number): number {
  // @exercise 3 half
  const result = n / c;
  // ~ if (n > 0) throw new Error('not implemented: half');
  // ~ const result = 0;
  // @end
  return result;
}
// ~ export const last = true;
// @end
`;

const TEXTS: ExerciseTexts = new Map([
  ['double', ['Multiply.']],
  ['half', ['Divide.']],
]);
const state = (session: number, kind: View['kind']) => derive(SOURCE, { session, kind }, 'a.ts', TEXTS);
const starter = (session: number) => state(session, 'starter');
const snapshot = (session: number) => state(session, 'snapshot');

/** The message of the error that occurs when these lines are derived. */
function complaint(...lines: string[]): string {
  try {
    derive(lines.join('\n'), { session: 1, kind: 'starter' }, 'dir/a.ts', TEXTS);
  } catch (error) {
    return (error as Error).message;
  }
  return 'none';
}

describe('derive', () => {
  it('puts a stub in place of the exercise, and keeps the imports that its solution needs', () => {
    expect(starter(2)).toBe(`import { b } from './b.ts';

/** Twice the number. */
export function double(n: number): number {
  // TODO(session 2): Multiply.
  throw new Error('not implemented: double');
}

export const last = true;
`);
  });

  it("puts an exercise's ~ lines where the throw would be", () => {
    expect(starter(3)).toContain(`  // TODO(session 3): Divide.
  if (n > 0) throw new Error('not implemented: half');
  const result = 0;
  return result;
}
`);
  });

  it('keeps the solution in the snapshot of the session', () => {
    expect(snapshot(2)).toContain('return n * b;');
    expect(snapshot(2)).not.toContain('not implemented');
  });

  it('has the exercises of earlier sessions done and those of later ones not', () => {
    expect(starter(1)).toContain('not implemented: double');
    expect(snapshot(1)).toContain('not implemented: double');
    expect(starter(3)).toContain('return n * b;');
    expect(starter(3)).toContain('not implemented: half');
  });

  it('shows @since from its session on, and its ~ lines before', () => {
    expect(snapshot(2)).not.toContain('half');
    expect(snapshot(2)).toContain('last');
    expect(snapshot(3)).toContain('const result = n / c;');
    expect(snapshot(3)).not.toContain('last');
  });

  it('shows a line with its own @since from that session on', () => {
    const source = 'a();\nb(); // @since 2\nc();\n';
    const text = (session: number) => derive(source, { session, kind: 'snapshot' }, 'a.ts', TEXTS);
    expect([text(1), text(2)]).toEqual(['a();\nc();\n', 'a();\nb();\nc();\n']);
  });

  it('leaves no marker', () => {
    for (const text of [starter(1), starter(2), snapshot(3)]) expect(text).not.toMatch(/@|~|ANCHOR/);
  });

  it('keeps the indentation and the blank lines of Python', () => {
    const source = [
      '# ANCHOR: one',
      'def one() -> int:',
      '    # @exercise 1 double',
      '    return 1',
      '',
      '',
      '# ANCHOR_END: one',
      '',
      '',
      'def two() -> int:',
      '    return 2',
      '',
    ].join('\n');
    const text = derive(source, { session: 1, kind: 'starter' }, 'a.py', TEXTS);
    expect(text).toBe(
      [
        'def one() -> int:',
        '    # TODO(session 1): Multiply.',
        '    raise NotImplementedError("not implemented: double")',
        '',
        '',
        'def two() -> int:',
        '    return 2',
        '',
      ].join('\n'),
    );
  });

  it('leaves code that only looks like a marker as it is', () => {
    const source = "const a = ['// @end'];\n// @ts-expect-error no types\n// see ANCHOR below\n";
    expect(derive(source, { session: 1, kind: 'starter' }, 'a.ts', TEXTS)).toBe(source);
  });

  it.each([
    [['// @since 1', 'a();'], 'dir/a.ts:1: @since is never closed'],
    [['a();', '// @end'], 'dir/a.ts:2: @end without a region'],
    [['// ~ a();'], 'dir/a.ts:1: "~" outside a region'],
    [['// @since x', '// @end'], 'dir/a.ts:1: @since needs a session number, not "x"'],
    [['// @exercise 0 one', '// @end'], 'dir/a.ts:1: @exercise needs a session number, not "0"'],
    [['// @exercise one', '// @end'], 'dir/a.ts:1: @exercise needs a session number, not "one"'],
    [['// @exercise 1', '// @end'], 'dir/a.ts:1: it must read "@exercise 1 the-id"'],
    [['// @exercise 1 One', '// @end'], 'dir/a.ts:1: it must read "@exercise 1 the-id"'],
    [['// @since 2 one', '// @end'], 'dir/a.ts:1: it must read "@since 2"'],
    [['a();', '// @exercise 1 one'], "dir/a.ts:2: session 1's exercises.md has no text for this part of one"],
    [
      ['// @exercise 1 half', '// @end', '// @exercise 1 half'],
      "dir/a.ts:3: session 1's exercises.md has no text for this part of half",
    ],
    [['a();', '// ANCHOR: x'], 'dir/a.ts:2: ANCHOR: x is never closed'],
    [['// ANCHOR_END: x'], 'dir/a.ts:1: ANCHOR_END: x without its ANCHOR'],
    [['// ANCHOR: x', '// ANCHOR: x', '// ANCHOR_END: x'], 'dir/a.ts:2: ANCHOR: x is already open'],
  ])('names file and line of a wrong marker: %j', (lines, message) => {
    expect(complaint(...lines)).toBe(message);
  });
});

describe('deriveTree', () => {
  it.each(LANGUAGES)('uses main-until-4 in place of main before session 4, in %s', async (language) => {
    const main = language === 'python' ? 'store/main.py' : 'store/main.ts';
    const trees = [3, 4].map((session) => deriveTree(language, { session, kind: 'snapshot' }));
    const [before, after] = await Promise.all(trees);
    expect(before!.get(main)).toContain('partitioned');
    expect(after!.get(main)).toContain('replicated');
    expect([...before!.keys(), ...after!.keys()].filter((path) => path.includes('until'))).toEqual([]);
  });

  it('refuses to make a starter without a stub, as from solutions with CRLF', async () => {
    const root = await temporaryFolder();
    const files = [...(await solutionFiles('typescript'))];
    await writeTree(
      join(root, 'solutions'),
      new Map(files.map(([path, text]) => [path, text.replaceAll('\n', '\r\n')])),
    );
    await expect(deriveTree('typescript', { session: 1, kind: 'starter' }, root)).rejects.toThrow(
      'has no stub',
    );
  });
});

describe('imports', () => {
  const typescript = (source: string, complete = source) =>
    dropUnusedImports(source, complete, 'typescript').split('\n');
  const python = (source: string, complete = source) =>
    dropUnusedImports(source, complete, 'python').split('\n');

  it('keeps the names that code uses, but not those that are only members, or in a comment or string', () => {
    const source = "import { a, b, c, d, e, f } from './x.ts';\n";
    expect(typescript(`${source}a(x.b, 'c', [...e]); // d\n\`f \${f} b\`;`)[0]).toBe(
      "import { a, e, f } from './x.ts';",
    );
    expect(python('from x import a, b, c, d, e\n"""c"""\na(x.b, "d", f"e {e}")  # d')[0]).toBe(
      'from x import a, e',
    );
  });

  it('drops a statement without names, and imports only types as such', () => {
    const source = "import { a } from './a.ts';\nimport { b, type C } from './b.ts';\nlet c: C;";
    expect(typescript(source)).toEqual(["import type { C } from './b.ts';", 'let c: C;']);
    const module = 'import os\nimport sys\n\nfrom a import b\n\nfrom c import d\n\nsys.exit(d)';
    expect(python(module)).toEqual(['import sys', '', 'from c import d', '', 'sys.exit(d)']);
  });

  it("breaks a line that's too long as the formatters do, and joins one that fits again", () => {
    const names = Array.from({ length: 12 }, (_, index) => `longName${index}`);
    const broken = `import {\n${names.map((name) => `  ${name},\n`).join('')}} from './a.ts';\n`;
    expect(typescript(broken, names.slice(1).join('+'))).toHaveLength(11 + 3);
    expect(typescript(broken, 'longName1 + longName3')[0]).toBe(
      "import { longName1, longName3 } from './a.ts';",
    );
    const parentheses = `from a import (\n${names.map((name) => `    ${name},\n`).join('')})\n`;
    expect(python(parentheses, names.slice(1).join('+'))).toHaveLength(11 + 3);
    expect(python(parentheses, 'longName1 + longName3')[0]).toBe('from a import longName1, longName3');
  });
});

describe('stubs', () => {
  it("follow Python's names, except for quoted words and stated alternatives", () => {
    const text =
      'Throw {noQuorum|_no_quorum} or throw tooLate if this.#keyValues.lastIndex is undefined: "clientId".';
    expect(inLanguage(text, 'typescript')).toBe(text.replace('{noQuorum|_no_quorum}', 'noQuorum'));
    expect(inLanguage(text, 'python')).toBe(
      'Throw _no_quorum or raise too_late if self._key_values.last_index is None: "clientId".',
    );
  });

  it('wrap their text, and keep steps apart', () => {
    const text = `1. One.\n2. ${'word '.repeat(25).trim()}.`;
    const lines = stubLines({ session: 9, id: 'one', text, code: [], indent: '  ' }, 'typescript');
    expect(lines).toEqual([
      '  // TODO(session 9):',
      '  // 1. One.',
      `  // 2. ${'word '.repeat(20).trim()}`,
      `  //    ${'word '.repeat(5).trim()}.`,
      "  throw new Error('not implemented: one');",
    ]);
  });

  it('give each item of a list its own line', () => {
    const text = `Goal:\n\n- One.\n- ${'word '.repeat(25).trim()}.\n\nHelper: \`termAt\`.`;
    expect(stubLines({ session: 9, id: 'one', text, code: ['pass'], indent: '' }, 'python')).toEqual([
      '# TODO(session 9): Goal:',
      '# - One.',
      `# - ${'word '.repeat(21).trim()}`,
      `#   ${'word '.repeat(4).trim()}.`,
      '# Helper: term_at.',
      'pass',
    ]);
  });

  it('have a text for each gap', () => {
    const texts = readExerciseTexts('# To write\n\n## one\n\nFirst.\n\n---\n\nSecond.\n\n## two\n\nThird.\n');
    expect(texts).toEqual(
      new Map([
        ['one', ['First.', 'Second.']],
        ['two', ['Third.']],
      ]),
    );
  });
});

describe('snippet', () => {
  it('is the solution between the anchor lines, without their indentation', () => {
    const source = [
      'class A {',
      '  // ANCHOR: x',
      '  a() {',
      '    // @exercise 1 x',
      '    b();',
      '    // ~ c();',
    ]
      .concat(['    // @end', '  }', '  // ANCHOR_END: x', '}'])
      .join('\n');
    expect(snippet(source, 'x', 'a.ts')).toBe('a() {\n  b();\n}\n');
  });

  it('knows whether learners write a part of it', () => {
    const source = [
      '// ANCHOR: x',
      'x() {',
      '  // @exercise 1 x',
      '}',
      '// ANCHOR_END: x',
      '// ANCHOR: y',
      '// ANCHOR_END: y',
    ].join('\n');
    expect(isExercise(source, 'x', 'a.ts')).toBe(true);
    expect(isExercise(source, 'y', 'a.ts')).toBe(false);
  });

  it("can't be inside an exercise, where it would pass for provided code", () => {
    const source = '// @exercise 1 x\n// ANCHOR: y\n// ANCHOR_END: y\n// @end';
    const texts = new Map([['x', ['Do it.']]]);
    expect(() => derive(source, { session: 1, kind: 'starter' }, 'a.ts', texts)).toThrow(
      /^a.ts:2: ANCHOR: y/,
    );
  });

  it('says when there is no such anchor', () => {
    expect(() => snippet(SOURCE, 'triple', 'a.ts')).toThrow('a.ts: there is no ANCHOR: triple');
  });
});

describe('names in a source', () => {
  it('lists anchors and exercises', () => {
    expect(anchorNames(SOURCE)).toEqual(['double']);
    expect(exerciseIds(SOURCE)).toEqual(['double', 'half']);
  });
});
