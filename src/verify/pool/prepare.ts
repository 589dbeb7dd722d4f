import type { Language } from '../../course/lessons/languages.ts';
import type { ComposeModel } from '../../stack/compose/model.ts';
import { explainExit } from '../../stack/startup/explain-failure.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import type { NodeProgram, Setup } from './jobs.ts';
import type { Code, Platform } from './platform.ts';

export type { Code };

/**
 * Reads everything that workers need to judge checks.
 * @throws NodeDidNotStart if Node can't load the code
 */
export async function prepare(code: Code, platform: Platform, signal?: AbortSignal): Promise<Setup> {
  return { ...(await prepareCode(code, platform)), cluster: await prepareCluster(code, platform, signal) };
}

/** Finds what workers need for both functions and checks. */
export async function prepareCode(source: Code, platform: Platform): Promise<Setup> {
  const { lesson, languages, code } = source;
  const { findPython, readTexts } = await platform.tools();
  const read = async (language: Language) =>
    languages.includes(language) ? readTexts(source, language) : new Map();
  const python = languages.includes('python') ? await findPython(code.python) : undefined;
  const texts = { typescript: await read('typescript'), python: await read('python') };
  return { lesson, languages, code, texts, python };
}

/**
 * Finds out what the nodes start, and bundles that program.
 * @throws NodeDidNotStart if Node can't load the code; what `readLaunch` throws
 */
export async function prepareCluster(
  source: Code,
  platform: Platform,
  signal?: AbortSignal,
): Promise<NodeProgram> {
  const { readLaunch, buildProgram } = await platform.tools();
  const { model, mains } = await readLaunch(source);
  if (!mains.typescript) return { model, mains, program: undefined };
  const program = await buildProgram(source, mains.typescript, signal);
  if (typeof program === 'string') throw await didNotStart(program, model, source.code.typescript);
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
