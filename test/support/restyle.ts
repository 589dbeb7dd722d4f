/** Changes that people make to code without changing what it does. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createFromBuffer, type Formatter } from '@dprint/formatter';
import { getPath } from '@dprint/typescript';
import { execa } from 'execa';
import { format } from 'prettier';
import type { Sources } from '../../src/course/derive/our-versions.ts';
import type { Language } from '../../src/course/lessons/languages.ts';
import { writeTree } from '../../src/machine/files/files.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** Everything in it looks like a common mistake, unless it's read as text. */
const DECOY = 'voted_for=2^3 votedFor sleep(pause_ms) Date.now()';

/** Another layout: a real formatter with unusual settings for TypeScript, and tabs and other quotes for Python. */
export async function reformatted(source: string, language: Language): Promise<string> {
  if (language === 'typescript') {
    return format(source, {
      parser: 'typescript',
      useTabs: true,
      semi: false,
      printWidth: 60,
      arrowParens: 'avoid',
    });
  }
  return source
    .replace(/^( {4})+/gm, (indent) => '\t'.repeat(indent.length / 4))
    .replace(/^(\t+\w+ = )"(\w+)"$/gm, "$1'$2'");
}

/** Adds a comment and a print before each `return`, and in TypeScript, an old attempt in a comment before each function. */
export function withNoise(source: string, language: Language): string {
  if (language === 'python')
    return source.replace(/^( +)return\b/gm, `# ${DECOY}\n$1print(f"${DECOY} {1}")\n$&`);
  return source
    .replace(/(?<=[;{}]\n) +return\b/g, `/*\n${DECOY}\n*/\nconsole.log(\`${DECOY} \${1}\`);\n$&`)
    .replace(/^export (async )?function \w+/gm, '/*\n$&() {\n}\n*/\n$&');
}

/** A real formatter with unusual settings. */
export interface Style {
  name: string;
  language: Language;
  /** Files that aren't code stay as they are. */
  apply(files: Sources): Promise<Sources>;
}

function eachFile(change: (source: string) => Promise<string> | string): Style['apply'] {
  return async (files) => {
    const changed = new Map(files);
    for (const [path, source] of files) if (path.endsWith('.ts')) changed.set(path, await change(source));
    return changed;
  };
}

let dprintPlugin: Formatter | undefined;

function dprint(settings: Record<string, unknown>): Style['apply'] {
  return eachFile((fileText) => {
    dprintPlugin ??= createFromBuffer(readFileSync(getPath()));
    dprintPlugin.setConfig({}, settings);
    return dprintPlugin.formatText({ filePath: 'code.ts', fileText });
  });
}

function ruff(...settings: string[]): Style['apply'] {
  return async (files) => {
    const folder = await temporaryFolder();
    await writeTree(folder, files);
    const all = ['target-version="py315"', ...settings].flatMap((setting) => ['--config', setting]);
    await execa('ruff', ['format', '--isolated', '--no-cache', ...all], { cwd: folder });
    return new Map([...files.keys()].map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
  };
}

export const STYLES = {
  prettier: {
    name: 'Prettier with tabs, short lines, and no semicolons',
    language: 'typescript',
    apply: eachFile(async (source) => (await reformatted(source, 'typescript')).replaceAll('\n', '\r\n')),
  },
  nextLine: {
    name: 'dprint with braces everywhere, on the next line',
    language: 'typescript',
    apply: dprint({
      lineWidth: 50,
      useTabs: true,
      newLineKind: 'crlf',
      bracePosition: 'nextLine',
      nextControlFlowPosition: 'nextLine',
      useBraces: 'always',
      operatorPosition: 'nextLine',
      'method.spaceBeforeParentheses': true,
      'functionDeclaration.spaceBeforeParentheses': true,
    }),
  },
  fewBraces: {
    name: 'dprint with long lines, and few braces',
    language: 'typescript',
    apply: dprint({ lineWidth: 400, preferSingleLine: true, useBraces: 'preferNone', semiColons: 'asi' }),
  },
  shortLines: {
    name: 'Ruff with tabs and short lines',
    language: 'python',
    apply: ruff(
      'line-length=30',
      'format.indent-style="tab"',
      'format.quote-style="single"',
      'format.line-ending="cr-lf"',
    ),
  },
  longLines: {
    name: 'Ruff with long lines',
    language: 'python',
    apply: ruff('line-length=320', 'indent-width=2', 'format.skip-magic-trailing-comma=true'),
  },
} satisfies Record<string, Style>;

/** Reformats all code in a folder, after adding noise to one file. */
export async function restyle(folder: string, noisyFile: string, { language, apply }: Style): Promise<void> {
  const files = new Map<string, string>();
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!/\.(ts|py)$/.test(name)) continue;
    const path = join(folder, name);
    const source = readFileSync(path, 'utf8');
    files.set(name, path === join(folder, noisyFile) ? withNoise(source, language) : source);
  }
  for (const [name, text] of await apply(files)) writeFileSync(join(folder, name), text);
}
