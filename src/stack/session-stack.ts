import { type Language, languageOf } from '../course/lessons/languages.ts';
import type { Lesson } from '../course/lessons/lesson.ts';
import { codeVariable, composeFile, portVariable, serviceNames } from '../course/workspace/compose-folder.ts';
import { packagePath } from '../machine/package-root.ts';
import { chooseRuntime, type RuntimeChoice } from './choose-runtime.ts';
import type { Guest } from './process/runtime.ts';
import type { Report, RuntimeName } from './runtime.ts';
import { Stack } from './stack.ts';

export interface SessionStackOptions {
  lesson: Lesson;
  /** The services' languages, in order. The last one applies to all remaining services. */
  languages: readonly Language[];
  /** Absolute path of each language's code. */
  code: Readonly<Record<Language, string>>;
  /** Default: the course's Compose file. */
  composeFile?: string;
  /** See `Stack.settings`. */
  settings?: Record<string, string>;
  home: string;
  project: string;
  runtime: RuntimeName | undefined;
  report: Report;
  /** Ends a build. */
  signal?: AbortSignal | undefined;
  /** Use any free ports, because the ones in the Compose file are for the learner's nodes. */
  ownPorts?: boolean;
  /** Only for local processes. */
  guest?: Guest | undefined;
  /** Called with the chosen runtime as soon as it's known. */
  onRuntime?: (choice: RuntimeChoice) => Promise<void>;
}

/**
 * Prepares a lesson's stack for the provided code: chooses the runtime, builds images, and starts the wire, but no
 * nodes.
 */
export async function createSessionStack(options: SessionStackOptions): Promise<Stack> {
  const { lesson, languages, code, home, project, report, signal, settings = {} } = options;
  const file = options.composeFile ?? composeFile(packagePath(), lesson);
  const services = await serviceNames(file);
  const perService = services.map((_, index) => languageOf(languages, index));
  const folders = [...new Set(perService)].map((language) => code[language]);
  const runtime = await chooseRuntime({
    requested: options.runtime,
    home,
    folders,
    report,
    guest: options.guest,
  });
  await options.onRuntime?.(runtime);
  const variables: Record<string, string> = { ...runtime.variables, COMPOSE_PROJECT_NAME: project };
  for (const [index, service] of services.entries()) {
    variables[codeVariable(service)] = code[perService[index]!];
    if (options.ownPorts) variables[portVariable(service)] = '0';
  }
  return Stack.create({
    home,
    composeFile: file,
    variables,
    settings,
    runtime: runtime.make,
    report,
    signal,
  });
}
