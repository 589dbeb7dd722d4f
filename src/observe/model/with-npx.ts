import { COMMAND_NAMES } from './command-names.ts';

/** Matches commands, such as "dsc verify", but not prose, such as "dsc couldn't tell". */
const SUGGESTION = new RegExp(
  String.raw`(?<=^|[\s"'(\`]|\x1b\[\d+m)(?<!npx\s|\.tgz\s)dsc(?="|\s(?:--help|help|${COMMAND_NAMES.join('|')})(?![\w-]))`,
  'gm',
);

/** Puts `npx` before the commands in a text, so that they work even if dsc isn't on PATH. */
export function withNpx(text: string): string {
  return startedWith('npx dsc', text);
}

/** Replaces the `dsc` of each command in a text with another way to start it. */
export function startedWith(program: string, text: string): string {
  return text.replace(SUGGESTION, () => program);
}
