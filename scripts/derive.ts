/**
 * Writes the files that are derived from the solutions: the files in each starter that learners edit, and the
 * web pages that servers in both languages use. Also writes how many minutes each chapter takes, estimated
 * from its page, the figures in accuracy/README.md, the sample chapter, and the commands' names. With `--check`,
 * writes nothing, and fails if a file is outdated.
 */

import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join, sep } from 'node:path';
import { FIGURES_PAGE, withCurrentFigures } from '../accuracy/figures.ts';
import { buildProgram } from '../src/cli/program/program.ts';
import { deriveTree, solutionFiles } from '../src/course/derive/derive-tree.ts';
import { LANGUAGES } from '../src/course/lessons/languages.ts';
import { availableSessions, sessionFolder } from '../src/course/lessons/sessions.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { withMeasuredMinutes } from './course/minutes.ts';
import { SAMPLE_FILE, sampleChapter } from './markdown-edition.ts';

/** Folders that contain only derived files, and perhaps a README. */
const FOLDERS = ['starters', 'python/starters', 'python/solutions/chat/page'];
/** Web pages in the solutions. */
const PAGE = /^[a-z]+\/page\//;
const LEFTOVERS = /(^|\/)(node_modules|__pycache__|\.(mypy|ruff|pytest)_cache)(\/|$)/;

/** Returns the text of every derived file, by its path in the project. */
async function wanted(): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  for (const [path, content] of await solutionFiles('typescript')) {
    if (PAGE.test(path)) files.set(`python/solutions/${path}`, content);
  }
  for (const language of LANGUAGES) {
    const starters = language === 'python' ? 'python/starters' : 'starters';
    for (const session of await availableSessions()) {
      const [starter, solution] = await Promise.all([
        deriveTree(language, { session, kind: 'starter' }),
        deriveTree(language, { session, kind: 'snapshot' }),
      ]);
      for (const [path, content] of starter) {
        if (content === solution.get(path)) continue;
        files.set(`${starters}/${sessionFolder(session)}/${path}`, content);
      }
    }
  }
  return files;
}

async function present(): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  for (const folder of FOLDERS) {
    const root = packagePath(folder);
    const entries = await readdir(root, { recursive: true, withFileTypes: true }).catch(() => []);
    for (const entry of entries.filter((each) => each.isFile())) {
      const inside = join(entry.parentPath, entry.name)
        .slice(root.length + 1)
        .split(sep)
        .join('/');
      if (LEFTOVERS.test(inside) || inside === 'README.md') continue;
      files.set(`${folder}/${inside}`, await readFile(join(root, inside), 'utf8'));
    }
  }
  return files;
}

/** The book and the panel need these names, but can't import the CLI. */
function commandNames(): string {
  const names = buildProgram(async () => {}).commands.map((command) => `  '${command.name()}',\n`);
  return `/** Derived from src/cli/program/program.ts by \`npm run derive\`. */\nexport const COMMAND_NAMES = [\n${names.sort().join('')}];\n`;
}

const [want, have] = [await wanted(), await present()];
const partlyDerived = new Map(await withMeasuredMinutes())
  .set(FIGURES_PAGE, await withCurrentFigures())
  .set(SAMPLE_FILE, await sampleChapter())
  .set('src/observe/model/command-names.ts', commandNames());
for (const [path, content] of partlyDerived) {
  want.set(path, content);
  have.set(path, await readFile(packagePath(path), 'utf8'));
}
const stale = [...want].filter(([path, content]) => have.get(path) !== content).map(([path]) => path);
const stray = [...have.keys()].filter((path) => !want.has(path));

if (process.argv.includes('--check')) {
  for (const path of stale) console.error(`${path} is stale: run npm run derive`);
  for (const path of stray) console.error(`${path} isn't derived from anything: run npm run derive`);
  console.log(`${want.size} derived files, ${stale.length} stale, ${stray.length} stray`);
  process.exitCode = stale.length + stray.length > 0 ? 1 : 0;
} else {
  for (const path of stale) {
    await mkdir(dirname(packagePath(path)), { recursive: true });
    await writeFile(packagePath(path), want.get(path)!);
  }
  for (const path of stray) await rm(packagePath(path));
  console.log(`${want.size} derived files, ${stale.length} written, ${stray.length} removed`);
}
