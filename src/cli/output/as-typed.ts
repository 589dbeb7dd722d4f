import { readFileSync } from 'node:fs';
import { workspaceAround } from '../../course/workspace/workspace.ts';
import { isClone } from '../../machine/installation.ts';
import { packagePath } from '../../machine/package-root.ts';
import { withNpx } from '../../observe/model/with-npx.ts';

/** The `dsc` in `npx dsc`. */
const AFTER_NPX = /(?<=\bnpx\s)dsc(?![\w@/-])/g;

let nameForNpx: string | undefined;

/**
 * Puts `npx` before the commands in a text if dsc was started by a package manager, because then it probably isn't on PATH.
 * @param env the environment, whose `npm_*` variables show what started dsc
 */
export function asTyped(text: string, env: NodeJS.ProcessEnv = process.env): string {
  const isNpx = env.npm_lifecycle_event === 'npx' && /^\W?dsc\b/.test(env.npm_lifecycle_script ?? '');
  const isOtherManager = /^(pnpm|yarn|bun)\//.test(env.npm_config_user_agent ?? '');
  const typed = isNpx || isOtherManager ? withNpx(text) : text;
  return typed.replace(AFTER_NPX, () => (nameForNpx ??= findName(env.INIT_CWD)));
}

/**
 * A course folder and a clone each have a command called `dsc`. Elsewhere, npx asks a registry, where that name could be
 * a stranger's, so it needs the name of our package.
 * @param typedIn the folder in which the package manager was started, if there was one
 */
function findName(typedIn: string | undefined): string {
  if (isClone() || (typedIn && workspaceAround(typedIn))) return 'dsc';
  return JSON.parse(readFileSync(packagePath('package.json'), 'utf8')).name;
}
