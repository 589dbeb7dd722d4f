/** Finds out which program the nodes start, so that the simulation never judges different code than live nodes run. */
import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import { folderOfNode, isCourseLanguage, type Language, languageOf } from '../../course/lessons/languages.ts';
import { codeVariable, composeFile, serviceNames } from '../../course/workspace/compose-folder.ts';
import { packagePath } from '../../machine/package-root.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { readCompose } from '../../stack/compose/read-compose.ts';
import { readLaunches } from '../../stack/dockerfile/command-line.ts';
import type { Stage } from '../../stack/dockerfile/stages.ts';
import { LIVE_ONLY, type NodeProgram } from '../pool/jobs.ts';
import type { AnyCode } from '../pool/platform.ts';

/** The command lines that can be simulated, up to the program's own arguments. Other flags could change what runs. */
const SIMULATED: Record<Language, RegExp> = {
  typescript:
    /^node(?: --(?:no-warnings|enable-source-maps|experimental-strip-types))* (?:\.\/)?([\w./-]+\.ts)(?= |$)/,
  python: /^python[\d.]*(?: -[uB]+)* (?:-m ([\w.]+)|(?:\.\/)?(\w+)\.py)(?= |$)/,
};

/**
 * Reads the Dockerfiles and the Compose file.
 * @returns the course's cluster, in which each node's `command` has only the arguments for the learner's program
 * @throws UserError `live-only` if a node starts something that can't be simulated; DockerfileRefused;
 *   others if a file can't be read
 */
export async function readLaunch(source: AnyCode): Promise<Omit<NodeProgram, 'program'>> {
  const { lesson, languages } = source;
  const ours = composeFile(packagePath(), lesson);
  const services = await serviceNames(ours);
  const folders = services.map((name, index) => [codeVariable(name), folderOfNode(source, index)]);
  const environment = { ...process.env, COMPOSE_PROJECT_NAME: 'simulated', ...Object.fromEntries(folders) };
  const model = await readCompose(ours, { environment });
  // A Compose file that's missing is restored before any node starts.
  const isOurs = source.composeFile === ours || !existsSync(source.composeFile);
  const theirs = isOurs ? model : await readCompose(source.composeFile, { environment });
  const ownServices = model.services.map(
    (service) => theirs.services.find(({ name }) => name === service.name) ?? service,
  );
  const launches = await readLaunches(ownServices);
  const mains: NodeProgram['mains'] = {};
  for (const service of model.services) {
    const index = services.indexOf(service.name);
    const language = languageOf(languages, index);
    const own = ownServices.find(({ name }) => name === service.name) ?? service;
    const { build, name } = own;
    const launch = launches.get(name);
    if (!build || !launch || relative(build.context, folderOfNode(source, index)) !== '')
      throw liveOnly(`${name} comes from ${build?.context ?? own.image}`);
    const { recipe, commandLine: line } = launch;
    if (recipe.difference === 'built') throw liveOnly('Your program is compiled');
    if (recipe.difference === 'moved-files') throw liveOnly('Your Dockerfile puts files in other places');
    const otherCommand = `${name} runs "${line.join(' ')}"`;
    if (!isCourseLanguage(language)) throw liveOnly(otherCommand);
    const [start, ...names] = SIMULATED[language].exec(line.join(' ')) ?? [];
    const main = names.find(Boolean);
    mains[language] ??= main;
    if (!start) throw liveOnly(otherCommand);
    if (main !== mains[language])
      throw liveOnly(`The nodes start different files (${mains[language]}, ${main})`);
    service.command = line.slice(start.split(' ').length);
    service.environment = { ...simulatedVariables(recipe.final), ...service.environment };
  }
  return { model, mains };
}

/** @throws UserError `live-only` if one of the image's variables changes what's loaded, or names one of its files */
function simulatedVariables({ env: { PATH, ...env }, workdir }: Stage): Record<string, string> {
  for (const [name, value] of Object.entries(env)) {
    const isDefault = name === 'PYTHONPATH' && [workdir, '.'].includes(value);
    const changesLoading = ['NODE_OPTIONS', 'NODE_PATH', 'PYTHONPATH'].includes(name) && !isDefault;
    if (changesLoading || value.startsWith(`${workdir}/`)) throw liveOnly(`Your Dockerfile sets ${name}`);
  }
  return env;
}

function liveOnly(fact: string): UserError {
  return new UserError(`${fact}, so dsc can't simulate it.`, {
    code: LIVE_ONLY,
    fix: 'dsc verify judges it on live nodes. To be simulated, it has to be TypeScript or Python that the ENTRYPOINT starts directly.',
    exitCode: ExitCode.inconclusive,
  });
}
