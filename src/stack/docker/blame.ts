/** Decides whether the learner can have caused a failed build. */
import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { providedVersions } from '../../course/workspace/empty-programs.ts';
import { packagePath } from '../../machine/package-root.ts';
import { UserError } from '../../machine/user-error.ts';
import type { Build } from '../compose/model.ts';
import { readRecipe } from '../dockerfile/recipe.ts';
import { didNotBuild } from '../startup/node-did-not-start.ts';
import { BuildFailed } from './build.ts';
import type { PullFailed } from './pull.ts';

/** Besides the Dockerfile, these files decide how an image is built. */
const BUILD_FILES = ['.dockerignore', 'package.json', 'requirements.txt', 'pom.xml', 'Cargo.toml'];

/**
 * @returns NodeDidNotStart if the code doesn't compile; an error that names the files that aren't as dsc provides them;
 *   or if there are none, the same error
 */
export async function blameBuild(error: BuildFailed | PullFailed, build: Build): Promise<UserError> {
  const { message, code, why = '' } = error;
  if (error instanceof BuildFailed) {
    const command = await compilerCommand(error.step.instruction, build);
    if (command) return didNotBuild(command, error.step.output.trim() ? error.step.output : why);
  }
  const changed = await changedFiles(build);
  if (changed.length === 0) return error;
  const fix = `The cause might be a change to ${changed.join(' or ')} in ${build.context}. If it isn't: ${error.fix} Or use --runtime process.`;
  return new UserError(message, { code, why, fix, cause: error });
}

/** The command in an instruction, if that's one of the RUN lines that work on the code. */
async function compilerCommand(instruction: string, build: Build): Promise<string | undefined> {
  const steps = [...(await readRecipe(build)).stages.values()].flat();
  const shown = withoutLayout(instruction.replace(/^RUN(\s+--\S+)*/i, 'RUN'));
  const failed = steps
    .filter((step) => step.kind === 'run')
    .filter((step) => {
      // BuildKit shows variables with their values, and here-documents with their first line.
      const [start = '', ...variable] = withoutLayout(`RUN ${step.instruction}`).split(/\$|(?<=<<)/);
      return variable.length > 0 ? shown.startsWith(start) : shown === start;
    });
  return failed.map(({ command }) => command.words.join(' ')).join(' && ') || undefined;
}

async function changedFiles({ context, dockerfile }: Build): Promise<string[]> {
  const changed: string[] = [];
  for (const name of [dockerfile, ...BUILD_FILES]) {
    const provided = [
      await read(packagePath('solutions', name)),
      await read(packagePath('python/solutions', name)),
    ];
    provided.push(...providedVersions(name).map(withoutLayout));
    if (!provided.includes(await read(join(context, name)))) changed.push(name);
  }
  return changed;
}

/** What matters to a build in one of those files. Empty if it doesn't exist. */
async function read(path: string): Promise<string> {
  const text = await readFile(path, 'utf8').catch(() => '');
  if (basename(path) !== 'package.json') return withoutLayout(text);
  // In a course folder, dsc adds other fields itself.
  try {
    return JSON.stringify(JSON.parse(text).dependencies ?? {});
  } catch {
    return text;
  }
}

/** Comments, formatters, and line endings don't count as changes. */
function withoutLayout(text: string): string {
  return text.replace(/^\s*#(?!\s*syntax=).*/gm, '').replace(/\s/g, '');
}
