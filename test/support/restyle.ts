/** Changes that people make to code without changing what it does. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'prettier';
import type { Language } from '../../src/course/lessons/languages.ts';

/** Everything in it looks like a slip, unless it's read as text. */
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

/** Reformats all code in a folder, with Windows' line endings, after adding noise to one file. */
export async function restyle(folder: string, noisyFile: string, language: Language): Promise<void> {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!/\.(ts|py)$/.test(name)) continue;
    const path = join(folder, name);
    const source = readFileSync(path, 'utf8');
    const text = await reformatted(
      path === join(folder, noisyFile) ? withNoise(source, language) : source,
      language,
    );
    writeFileSync(path, text.replaceAll('\n', '\r\n'));
  }
}
