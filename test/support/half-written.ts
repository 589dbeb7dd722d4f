/** Writes code halfway, and shows its verdict as the loop would, in a terminal of 80x24. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Chalk } from 'chalk';
import { expect } from 'vitest';
import { explainResult, plainPage } from '../../src/cli/verify/verdict-text.ts';
import { loadLesson } from '../../src/course/lessons/sessions.ts';
import { firstToExplain } from '../../src/verify/result.ts';
import { replaceIn } from './checkout.ts';
import { writeTree } from './course-fixture.ts';
import { verifyOnOneEngine } from './one-engine.ts';
import type { VerifyOutput } from './outputs.ts';

/** What the loop has left for a report, in lines. */
const ROOM = 18;

export const verifyIn = verifyOnOneEngine();

/** @param words what follows `dsc verify` */
export async function judge(folder: string, ...words: string[]) {
  return shownIn(folder, await verifyIn(folder, ...words));
}

/** @returns the result, and what the loop would show of it without scrolling, with single spaces */
export async function shownIn(folder: string, result: VerifyOutput) {
  const page = plainPage({ paint: new Chalk({ level: 0 }), width: 80, shellFolder: folder });
  const options = { ...page, command: 'dsc verify', height: ROOM, hasKeys: true };
  const lines = explainResult(result, await loadLesson(result.session), options)
    .join('\n')
    .split('\n');
  // An incident's screen shows the end of its steps.
  const inView = result.incident?.text ? lines.slice(-ROOM) : lines.slice(0, ROOM);
  return { result, first: firstToExplain(result.results), screen: inView.join(' ').replace(/\s+/g, ' ') };
}

/** Replaces a stub. In the new lines, STUB stands for it. */
export async function write(file: string, id: string, ...lines: string[]): Promise<void> {
  const [stub, indent] = new RegExp(`^( *)\\S.*not implemented: ${id}\\b.*$`, 'm').exec(
    await readFile(file, 'utf8'),
  )!;
  await replaceIn(file, stub, lines.map((line) => indent + line.replace('STUB', stub.trim())).join('\n'));
}

/** `retry.ts:44`, for the first line with this text. */
export async function placeOf(file: string, text: string): Promise<string> {
  const line = (await readFile(file, 'utf8')).split('\n').findIndex((each) => each.includes(text)) + 1;
  return `${file.split(/[\\/]/).at(-1)}:${line}`;
}

export function expectLoadFailure({ first, screen }: Awaited<ReturnType<typeof judge>>): void {
  expect(first?.property).toBe("Your code doesn't load.");
  expect(screen).toContain("✖ Your code doesn't load.");
  expect(screen).not.toMatch(/node1|broker |Stage|Hint|install|requirements/);
}

const LANGUAGES = {
  ts: {
    language: 'typescript',
    print: (what: string) => `console.log('mine', ${what});`,
    helper: 'export function find(value) {\n  return value.no.such;\n}\n',
    importOf: (path: string) => `import { find } from '${path}';\n`,
  },
  py: {
    language: 'python',
    print: (what: string) => `print("mine", ${what})`,
    helper: 'def find(value):\n    return value.no.such\n',
    importOf: (path: string) => `from ${path} import find\n`,
  },
} as const;

/** The means to write code in one language. */
export function writingIn(lang: keyof typeof LANGUAGES) {
  const { language, print, helper, importOf } = LANGUAGES[lang];
  const pick = <Value>(ts: Value, py: Value) => (lang === 'ts' ? ts : py);

  /** Adds a file with a helper that crashes, and imports it. */
  async function addHelper(file: string, imported: string): Promise<void> {
    await writeTree(join(file, '..'), { [`helpers.${lang}`]: helper });
    await replaceIn(file, /^(import|from) /m, `${importOf(imported)}$1 `);
  }

  return { language, print, pick, addHelper };
}
