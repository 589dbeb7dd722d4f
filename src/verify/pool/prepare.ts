import { pythonEnvironment } from '../../machine/python.ts';
import { whyNodeCannotLoad } from '../../simulator/node/load-test.ts';
import { buildProgram } from '../../simulator/node/program.ts';
import type { ComposeModel } from '../../stack/compose/model.ts';
import { explainExit } from '../../stack/startup/explain-failure.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import type { NodeProgram, Setup } from './jobs.ts';
import { type Code, readLaunch } from './launch.ts';

export type { Code };

/**
 * Reads everything that workers need to judge checks.
 * @throws NodeDidNotStart if Node can't load the code
 */
export async function prepare(code: Code, signal?: AbortSignal): Promise<Setup> {
  return { ...(await prepareCode(code)), cluster: await prepareCluster(code, signal) };
}

/** Finds what workers need for both functions and checks. */
export async function prepareCode({ lesson, languages, code }: Code): Promise<Setup> {
  const python = languages.includes('python') ? await pythonEnvironment(() => {}) : undefined;
  return { lesson, languages, code, python };
}

/**
 * Finds out what the nodes start, and bundles that program.
 * @throws NodeDidNotStart if Node can't load the code; what `readLaunch` throws
 */
export async function prepareCluster(source: Code, signal?: AbortSignal): Promise<NodeProgram> {
  const { lesson, code } = source;
  const { model, mains } = await readLaunch(source);
  if (!mains.typescript) return { model, mains, program: undefined };
  const [printed, program] = await Promise.all([
    whyNodeCannotLoad(code.typescript, lesson.system, signal, mains.typescript),
    buildProgram(code.typescript, lesson.system, [], mains.typescript),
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
