import { existsSync, lstatSync } from 'node:fs';
import { cp, readFile, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { solutionOf } from '../../course/derive/derive-tree.ts';
import { writeSolution } from '../../course/derive/write-solution.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { installNodePackages } from '../../course/workspace/node-packages.ts';
import { createCodeFolder } from '../../machine/files/cache-folder.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import { pythonEnvironment } from '../../machine/python.ts';
import { whyNodeCannotLoad } from '../../simulator/node/load-test.ts';
import { buildLibrary, buildProgram } from '../../simulator/node/program.ts';
import type { Code, Copies, Swap, Tools } from '../pool/platform.ts';
import { readLaunch } from './launch.ts';

/** Folders that can be huge, such as a virtual environment. */
const NOT_CODE = /^(\..+|node_modules|venv|__pycache__)$/;

export const tools: Tools = {
  async readTexts({ lesson, code }, language) {
    // If nodes need a file that can't be read, they say so when they start.
    const read = (path: string) =>
      readFile(join(code[language], path), 'utf8').then(
        (text) => [[path, text] as const],
        () => [],
      );
    const paths = [...(await solutionOf(language, lesson.number)).keys()];
    return new Map((await Promise.all(paths.map(read))).flat());
  },
  findPython: (folder) => pythonEnvironment(() => {}, folder),
  readLaunch,
  async buildProgram({ lesson, code }, main, signal) {
    const [printed, program] = await Promise.all([
      whyNodeCannotLoad(code.typescript, lesson.system, signal, main),
      buildProgram(code.typescript, lesson.system, [], main),
    ]);
    return printed ?? program;
  },
  buildLibrary,
  openCopies,
};

function openCopies(): Copies {
  const parent = createCodeFolder('copies');
  let count = 0;
  const create = async (write: (folder: string) => Promise<void>) => {
    const folder = join(parent, String(++count));
    await write(folder);
    return { typescript: join(folder, 'typescript'), python: join(folder, 'python') };
  };
  return {
    of: async (theirs, swaps) => ({ ...theirs, code: await create((to) => copyCode(theirs, swaps, to)) }),
    ofSolution: async (lesson) => ({
      lesson,
      languages: ['typescript'],
      code: await create((folder) => writeSolution(folder, lesson.number)),
      composeFile: composeFile(packagePath(), lesson),
    }),
    remove: () => removeFolder(parent),
  };
}

async function copyCode(theirs: Code, swaps: readonly Swap[], folder: string): Promise<void> {
  const filter = (path: string) => !NOT_CODE.test(basename(path)) || lstatSync(path).isFile();
  for (const each of new Set(theirs.languages))
    await cp(theirs.code[each], join(folder, each), { recursive: true, dereference: true, filter });
  for (const { language, file, text } of swaps) await writeFile(join(folder, language, file), text);
  await installNodePackages(folder);
  const packages = join(theirs.code.typescript, 'node_modules');
  if (theirs.languages.includes('typescript') && existsSync(packages)) {
    await symlink(packages, join(folder, 'typescript', 'node_modules'), 'junction');
  }
}
