import { shellWord } from '../../machine/shell-word.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import type { Stack } from '../../stack/stack.ts';
import { asTyped } from '../output/as-typed.ts';
import { commandLine } from '../program/program.ts';

/** Says that these nodes don't run what's in the learner's files, and how to restart them with the same settings. */
export function oldCodeNote(
  nodes: readonly string[],
  { settings }: Stack,
  { lesson }: SessionTarget,
): string {
  const set = Object.entries(settings).map(([name, value]) => shellWord(`${name}=${value}`));
  const start = commandLine('start', { session: `session-${lesson.number}`, set });
  const who = `${nodes.join(', ')} ${nodes.length === 1 ? 'is' : 'are'}`;
  return asTyped(
    `${who} still running the code from before your last edit. To restart with empty data: ${start}`,
  );
}
