import { withNpx } from '../../observe/model/with-npx.ts';

/**
 * Puts `npx` before the commands in a text if dsc was started by a package manager, because then it probably isn't on PATH.
 * @param env the environment, whose `npm_*` variables show what started dsc
 */
export function asTyped(text: string, env: NodeJS.ProcessEnv = process.env): string {
  const isNpx = env.npm_lifecycle_event === 'npx' && /^\W?dsc\b/.test(env.npm_lifecycle_script ?? '');
  const isOtherManager = /^(pnpm|yarn|bun)\//.test(env.npm_config_user_agent ?? '');
  return isNpx || isOtherManager ? withNpx(text) : text;
}
