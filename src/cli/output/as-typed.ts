import { withNpx } from '../../observe/model/with-npx.ts';

/**
 * Puts `npx` before the commands in a text if dsc was started with npx, because then it probably isn't on PATH.
 * @param env the environment, whose `npm_lifecycle_*` variables show whether npx started dsc
 */
export function asTyped(text: string, env: NodeJS.ProcessEnv = process.env): string {
  const isNpx = env.npm_lifecycle_event === 'npx' && /^\W?dsc\b/.test(env.npm_lifecycle_script ?? '');
  return isNpx ? withNpx(text) : text;
}
