/** Finds out which program the nodes start, so that the simulation never judges different code than live nodes run. */
import { relative } from 'node:path';
import { folderOfNode, isCourseLanguage, type Language, languageOf } from '../../course/lessons/languages.ts';
import {
  checkVariables,
  codeVariable,
  composeFile,
  serviceNames,
} from '../../course/workspace/compose-folder.ts';
import { readCommands } from '../../course/workspace/program-commands.ts';
import { packagePath } from '../../machine/package-root.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import type { ComposeModel, Service } from '../../stack/compose/model.ts';
import { readCompose, whyNotStartable } from '../../stack/compose/read-compose.ts';
import type { AnyCode } from './code.ts';
import { LIVE_ONLY, type NodeProgram } from './jobs.ts';

/** The command lines that can be simulated, up to the program's own arguments. Other flags could change what runs. */
const SIMULATED: Record<Language, RegExp> = {
  typescript:
    /^node(?: --(?:no-warnings|enable-source-maps|experimental-strip-types))* (?:\.\/)?([\w./-]+\.ts)(?= |$)/,
  python: /^(?:python[\d.]*|py)(?: -[uB]+)* (?:-m ([\w.]+)|(?:\.\/)?(\w+)\.py)(?= |$)/,
};

/**
 * @returns the course's cluster, and each of its services as the learner's Compose file has it. If that file is
 *   missing, or dsc can't start it, the course's takes its place, as it does for live checks.
 */
export async function readServices(source: AnyCode): Promise<{ model: ComposeModel; theirs: Service[] }> {
  const ours = composeFile(packagePath(), source.lesson);
  const services = await serviceNames(ours);
  const folders = services.map((name, index) => [codeVariable(name), folderOfNode(source, index)]);
  const variables = { COMPOSE_PROJECT_NAME: 'simulated', ...Object.fromEntries(folders) };
  const model = await readCompose(ours, { environment: { ...checkVariables(), ...variables } });
  const environment = { ...process.env, ...variables };
  const isOurs = source.composeFile === ours || (await whyNotStartable(source.composeFile));
  const own = isOurs ? model : await readCompose(source.composeFile, { environment });
  const theirs = model.services.map(
    (service) => own.services.find(({ name }) => name === service.name) ?? service,
  );
  return { model, theirs };
}

/**
 * Reads the program's commands and the Compose file.
 * @returns the course's cluster, in which each node's `command` has only the arguments for the learner's program
 * @throws UserError `live-only` if a node starts something that can't be simulated; others if a file can't be read
 */
export async function readLaunch(source: AnyCode): Promise<Omit<NodeProgram, 'program'>> {
  const { model, theirs } = await readServices(source);
  const mains: NodeProgram['mains'] = {};
  for (const [index, service] of model.services.entries()) {
    const language = languageOf(source.languages, index);
    const { name, build, image, command } = theirs[index] ?? service;
    if (!build || relative(build.context, folderOfNode(source, index)) !== '')
      throw liveOnly(`${name} comes from ${build?.context ?? image}`);
    const commands = await readCommands(build.context);
    if (!commands) throw liveOnly('Your program has no program.json');
    if (commands.build) throw liveOnly('Your program is compiled');
    const line = [...commands.start, ...command];
    const otherCommand = `${name} runs "${line.join(' ')}"`;
    if (!isCourseLanguage(language)) throw liveOnly(otherCommand);
    const [start, ...names] = SIMULATED[language].exec(line.join(' ')) ?? [];
    if (!start) throw liveOnly(otherCommand);
    mains[language] = names.find(Boolean);
    service.command = line.slice(start.split(' ').length);
  }
  return { model, mains };
}

function liveOnly(fact: string): UserError {
  return new UserError(`${fact}, so dsc can't simulate it.`, {
    code: LIVE_ONLY,
    fix: 'dsc verify judges it on live nodes. To be simulated, it has to be TypeScript or Python that program.json starts directly, without a build.',
    exitCode: ExitCode.inconclusive,
  });
}
