import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { solutionOf } from '../../course/derive/derive-tree.ts';
import type { Sources } from '../../course/derive/our-versions.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { decodeText } from '../../machine/files/files.ts';
import { pythonEnvironment } from '../../machine/python.ts';
import { whyNodeCannotLoad } from '../../simulator/node/load-test.ts';
import { buildProgram } from '../../simulator/node/program.ts';
import type { ComposeModel } from '../../stack/compose/model.ts';
import { explainExit } from '../../stack/startup/explain-failure.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import type { Code } from './code.ts';
import type { NodeProgram, Setup } from './jobs.ts';
import { readLaunch } from './launch.ts';

/**
 * Reads everything that workers need to judge checks.
 * @throws NodeDidNotStart if Node can't load the code
 */
export async function prepare(code: Code, signal?: AbortSignal): Promise<Setup> {
  return { ...(await prepareCode(code)), cluster: await prepareCluster(code, signal) };
}

/** Like `prepare`, for the course's own code. It's known to load, and asking Node takes longer than most checks. */
export async function prepareOurs(source: Code): Promise<Setup> {
  const { model, mains } = await readLaunch(source);
  const main = mains.typescript;
  const program = main
    ? await buildProgram(source.code.typescript, source.lesson.system, { main })
    : undefined;
  return { ...(await prepareCode(source)), cluster: { model, mains, program } };
}

/** Finds what workers need for both functions and checks. */
export async function prepareCode(source: Code): Promise<Setup> {
  const { lesson, languages, code } = source;
  const read = async (language: Language) =>
    languages.includes(language) ? readTexts(source, language) : new Map();
  const python = languages.includes('python') ? await pythonEnvironment(() => {}, code.python) : undefined;
  const texts = { typescript: await read('typescript'), python: await read('python') };
  return { lesson, languages, code, texts, python };
}

/** The learner's version of each file that our solution has. */
async function readTexts({ lesson, code }: Code, language: Language): Promise<Sources> {
  // If nodes need a file that can't be read, they say so when they start.
  const read = (path: string) =>
    readFile(join(code[language], path)).then(
      (content) => [[path, decodeText(content)] as const],
      () => [],
    );
  const paths = [...(await solutionOf(language, lesson.number)).keys()];
  return new Map((await Promise.all(paths.map(read))).flat());
}

/**
 * Finds out what the nodes start, and bundles that program.
 * @throws NodeDidNotStart if Node can't load the code; what `readLaunch` throws
 */
export async function prepareCluster(source: Code, signal?: AbortSignal): Promise<NodeProgram> {
  const { model, mains } = await readLaunch(source);
  if (!mains.typescript) return { model, mains, program: undefined };
  const { code, lesson } = source;
  const [printed, program] = await Promise.all([
    whyNodeCannotLoad(code.typescript, lesson.system, signal, mains.typescript),
    buildProgram(code.typescript, lesson.system, { main: mains.typescript }),
  ]);
  if (printed !== undefined) throw await didNotStart(printed, model, code.typescript);
  return { model, mains, program };
}

/** Reports the error in the same way as for a live node that exits right after it starts. */
async function didNotStart(printed: string, model: ComposeModel, folder: string): Promise<NodeDidNotStart> {
  const broken = model.services.filter(({ build }) => build?.context === folder);
  const output = async () => printed.split(/\r?\n/);
  const exit = { status: 'exited', exitCode: 1, signal: null } as const;
  return new NodeDidNotStart(
    await Promise.all(broken.map((service) => explainExit({ service, output }, exit))),
  );
}
