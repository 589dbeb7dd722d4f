import { readdirSync, readFileSync } from 'node:fs';
import { sep } from 'node:path';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { loadLessons } from '../../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../../src/machine/package-root.ts';
import { systemNamed } from '../../../../src/systems/systems.ts';

/** The code that works for any system. */
const GENERAL = ['observe', 'web', 'verify', 'book/clusters', 'cli/top'];

const names = [...new Set((await loadLessons()).map(({ system }) => system))];
const views = names.flatMap((name) => systemNamed(name).views);

const KNOWLEDGE = [
  // An import from a system's folder.
  String.raw`systems/\w+/`,
  // A system or one of its views, in a comparison or as a key.
  `(?:[=!]==|case) "(?:${[...names, ...views].join('|')})"`,
  String.raw`\b(?:${names.join('|')})"?:`,
  // Roles, messages, settings, and paths that only nodes use.
  '[Rr]aft\\b|[Bb]roker|[Ss]equencer|\\b[Cc]hat[A-Z]|RequestVote|AppendEntries|Heartbeat',
  '(?:ELECTION|LEASE|HEARTBEAT)_',
  '["`]/(?:_[a-z]+|lease|tasks?|rooms|inbox|kv)\\b',
].join('|');

/** What a module knows about a particular system. Comments can give examples, so they don't count. */
function knowledgeIn(source: string, file = ''): string[] {
  const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } };
  const withTypeImports = source.replaceAll(/^import type /gm, 'import ');
  const { code } = transformSync(withTypeImports, { loader: file.endsWith('x') ? 'tsx' : 'ts', tsconfigRaw });
  return code.replaceAll(/\/\*.*?\*\/|^\s*\/\/.*?$/gms, '').match(new RegExp(KNOWLEDGE, 'g')) ?? [];
}

test("only a system's own folder names it or knows its protocol", () => {
  const files = GENERAL.flatMap((folder) =>
    readdirSync(packagePath('src', folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.tsx?$/.test(file))
      // It only passes things on to the lessons, which are about particular systems.
      .filter((file) => file !== 'authoring.ts')
      .map((file) => `src/${folder}/${file.replaceAll(sep, '/')}`),
  );
  expect(files).toContain('src/observe/playback/observer.ts');
  const found = files.flatMap((file) =>
    knowledgeIn(readFileSync(packagePath(file), 'utf8'), file).map((words) => `${file}: ${words}`),
  );
  expect(found).toEqual([]);
});

test.each([
  "import type { RingView } from '../../../systems/store/ring.ts';",
  "if (about.system === 'consensus') draw();",
  "if (view?.kind !== 'ring') draw();",
  'const windows = { workqueue: 6_000 };',
  "if (node === 'broker') draw();",
  "ask(node, '/_local');",
])('this would be noticed: %s', (source) => {
  expect(knowledgeIn(source)).not.toEqual([]);
});

test('no two systems have views of the same kind', () => {
  expect(new Set(views).size).toBe(views.length);
});
