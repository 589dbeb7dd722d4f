import { type Language, languageOf } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { codeVariable, serviceNames } from '../../course/workspace/compose-folder.ts';
import { pythonEnvironment } from '../../machine/python.ts';
import { whyNodeCannotLoad } from '../../simulator/node/load-test.ts';
import { buildProgram } from '../../simulator/node/program.ts';
import type { ComposeModel } from '../../stack/compose/model.ts';
import { readCompose } from '../../stack/compose/read-compose.ts';
import { explainExit } from '../../stack/startup/explain-failure.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import type { NodeProgram, Setup } from './jobs.ts';

export interface Code {
  lesson: Lesson;
  /** The nodes' languages, in order. The last one applies to all remaining nodes. */
  languages: readonly Language[];
  /** Absolute path of each language's code. */
  code: Readonly<Record<Language, string>>;
  composeFile: string;
}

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
 * Reads the Compose file, and bundles the program.
 * @throws NodeDidNotStart if Node can't load the code
 */
export async function prepareCluster(
  { lesson, languages, code, composeFile }: Code,
  signal?: AbortSignal,
): Promise<NodeProgram> {
  const services = await serviceNames(composeFile);
  const folders = services.map((name, index) => [codeVariable(name), code[languageOf(languages, index)]]);
  const environment = { ...process.env, COMPOSE_PROJECT_NAME: 'simulated', ...Object.fromEntries(folders) };
  const model = await readCompose(composeFile, { environment });
  if (!languages.includes('typescript')) return { model, program: undefined };
  const [printed, program] = await Promise.all([
    whyNodeCannotLoad(code.typescript, lesson.system, signal),
    buildProgram(code.typescript, lesson.system),
  ]);
  if (printed !== undefined) throw await didNotStart(printed, model, code.typescript);
  return { model, program };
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
