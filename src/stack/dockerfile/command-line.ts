/** What a node runs. */
import { posix } from 'node:path';
import type { Build, Service } from '../compose/model.ts';
import { type Recipe, readRecipe } from './recipe.ts';
import { DockerfileRefused } from './refusal.ts';
import { REFUSALS } from './refusal-reasons.ts';
import type { Stage } from './stages.ts';
import { parseList } from './syntax.ts';

/** These only pass signals on and collect zombies, which a local process doesn't need. */
const INIT = /(^|\/)(tini|dumb-init)$/;

/**
 * The ENTRYPOINT, or the Compose file's `entrypoint`, and then its `command`, or else the CMD. Paths in the image's
 * WORKDIR are made relative.
 * @throws DockerfileRefused unless that starts the program directly
 */
export function commandLineOf({ entrypoint, command }: Service, build: Build, final: Stage): string[] {
  const read = (keyword: string): string[] => {
    const instruction = final.instructions.findLast((each) => each.keyword === keyword);
    if (!instruction) return [];
    const words = parseList(instruction.text);
    if (words) return words;
    throw new DockerfileRefused(build, { ...REFUSALS.shellEntrypoint(keyword), line: instruction.line });
  };
  const start = entrypoint ?? read('ENTRYPOINT');
  const usesCmd = !entrypoint && command.length === 0;
  const all = [...start, ...(usesCmd ? read('CMD') : command)];
  if (usesCmd ? all.length === 0 : start.length === 0)
    throw new DockerfileRefused(build, REFUSALS.noEntrypoint());

  const afterInit = all.findIndex((word) => !INIT.test(word) && !word.startsWith('-'));
  const words = all.slice(Math.max(0, afterInit));
  const [program = ''] = words;
  if (/^(npm|npx|yarn|pnpm|uv|poetry)$/.test(program))
    throw new DockerfileRefused(build, REFUSALS.packageManager(program));
  const inside = `${final.workdir}/`;
  return words.map((word) => (word.startsWith(inside) ? `./${word.slice(inside.length)}` : word));
}

/**
 * Reads the services' Dockerfiles. Every runtime begins with this, so that they all refuse the same ones.
 * @returns the recipe and the command line of each service that has a `build`, by name
 * @throws DockerfileRefused; UserError if a Dockerfile is missing
 */
export async function readLaunches(
  services: readonly Service[],
): Promise<Map<string, { recipe: Recipe; commandLine: string[] }>> {
  const recipes = new Map<string, Recipe>();
  const launches = new Map<string, { recipe: Recipe; commandLine: string[] }>();
  for (const service of services) {
    const { build, name } = service;
    if (!build) continue;
    const key = JSON.stringify(build);
    const recipe = recipes.get(key) ?? (await readRecipe(build));
    recipes.set(key, recipe);
    const commandLine = commandLineOf(service, build, recipe.final);
    const output = commandLine.find((word) => isCompilerOutput(word, recipe));
    if (output && recipe.difference !== 'built')
      throw new DockerfileRefused(build, REFUSALS.neverBuilt(output));
    launches.set(name, { recipe, commandLine });
  }
  return launches;
}

/** Whether a word names JavaScript that a build makes. */
function isCompilerOutput(word: string, { context }: Recipe): boolean {
  if (/^(\.\/)?dist(\/|$)/.test(word)) return true;
  if (!/\.[cm]?js$/.test(word)) return false;
  const source = posix.basename(word).replace(/js$/, 'ts');
  return context.hasBuildScript || context.files.some((path) => posix.basename(path) === source);
}
