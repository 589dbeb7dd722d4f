import { resolve } from 'node:path';
import { addedDependencies } from '../../course/workspace/node-packages.ts';
import { COMMANDS_FILE } from '../../course/workspace/program-commands.ts';
import { essenceOf, isChanged, providedVersions } from '../../course/workspace/provided-versions.ts';
import { readText } from '../../machine/files/files.ts';
import { UserError } from '../../machine/user-error.ts';
import type { Build } from '../compose/model.ts';
import { didNotBuild } from '../startup/node-did-not-start.ts';
import { BuildFailed } from './build.ts';
import type { PullFailed } from './pull.ts';

/** Besides the Dockerfile, these files decide how an image is built. */
const BUILD_FILES = ['.dockerignore', 'package.json', 'requirements.txt', 'pom.xml', 'Cargo.toml'];

/**
 * @returns NodeDidNotStart if the compiler or a RUN line of the learner's fails; an error that names the files that aren't as dsc provides them;
 *   or if there are none, the same error
 */
export async function blameBuild(error: BuildFailed | PullFailed, build: Build): Promise<UserError> {
  const { message, code, why = '' } = error;
  if (error instanceof BuildFailed) {
    const command = learnersCommand(error.step.instruction);
    if (command) return didNotBuild(command, error.step.output.trim() ? error.step.output : why);
  }
  const changed = await changedFiles(build);
  if (changed.length === 0) return error;
  const fix = `The cause might be a change to ${changed.join(' or ')} in ${build.context}. If it isn't: ${error.fix} Or use --runtime process.`;
  return new UserError(message, { code, why, fix, cause: error });
}

/** The command of a RUN line, unless that's one of ours which only prepares the image. */
function learnersCommand(instruction: string): string | undefined {
  const [, command] = /^RUN(?:\s+--\S+)*\s+(.+)/is.exec(instruction) ?? [];
  if (!command) return undefined;
  const isIn = (name: string, text: string) =>
    providedVersions(name).some((provided) => provided.includes(essenceOf(text)));
  const isCompiler = isIn(COMMANDS_FILE, JSON.stringify(command.split(' ')));
  return isCompiler || !isIn('Dockerfile', instruction) ? command.replace(/\s+/g, ' ') : undefined;
}

async function changedFiles({ context, dockerfile }: Build): Promise<string[]> {
  const changed: string[] = [];
  for (const name of [dockerfile, ...BUILD_FILES]) {
    const text = (await readText(resolve(context, name))) ?? '';
    // dsc itself adds fields to a course folder's package.json.
    const differs =
      name === 'package.json' ? addedDependencies(text, 'build').length > 0 : isChanged(name, text);
    if (differs) changed.push(name);
  }
  return changed;
}
