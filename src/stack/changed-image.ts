/** Docker follows the Dockerfile, and everything else `program.json`. They're known to agree only as dsc provides them. */
import { resolve } from 'node:path';
import { COMMANDS_FILE } from '../course/workspace/program-commands.ts';
import { isChanged } from '../course/workspace/provided-versions.ts';
import { readText } from '../machine/files/files.ts';
import type { Service } from './compose/model.ts';
import type { RuntimeName } from './runtime.ts';

/** Whether a container might run something else than a local process or a simulated node does. */
export async function imageMightDiffer(services: readonly Service[]): Promise<boolean> {
  return services.some(({ entrypoint }) => entrypoint) || (await changedFiles(services)).size > 0;
}

/** @returns a sentence if the learner has changed a file that this runtime doesn't use, and otherwise none */
export async function describeUnusedChange(
  services: readonly Service[],
  runtime: RuntimeName,
): Promise<string[]> {
  const changed = await changedFiles(services);
  if (runtime === 'process' && changed.has('Dockerfile'))
    return ["Your Dockerfile isn't used, because these nodes run as local processes."];
  if (runtime === 'docker' && changed.has(COMMANDS_FILE) && !changed.has('Dockerfile'))
    return [`Docker doesn't use ${COMMANDS_FILE}, so make the same change in your Dockerfile.`];
  return [];
}

/** The usual names of the files that aren't as dsc provides them. Deleting one doesn't count. */
async function changedFiles(services: readonly Service[]): Promise<Set<string>> {
  const names = new Map<string, string>();
  for (const { context, dockerfile } of services.flatMap(({ build }) => build ?? [])) {
    names.set(resolve(context, dockerfile), 'Dockerfile');
    for (const name of ['.dockerignore', COMMANDS_FILE]) names.set(resolve(context, name), name);
  }
  const changed = new Set<string>();
  for (const [file, name] of names) {
    const text = await readText(file);
    if (text !== undefined && isChanged(name, text)) changed.add(name);
  }
  return changed;
}
