import type { FaultView, RunningCode } from './events.ts';
import type { NodeView } from './node-view.ts';

/** What's broken already, before a prediction adds its own fault. */
export interface Condition {
  /** Sentences; none if all is well. */
  notes: string[];
  /** The commands that undo it. */
  repair: string;
}

/** @param faults those in force */
export function conditionOf(
  faults: readonly FaultView[],
  nodes: readonly Pick<NodeView, 'name' | 'status'>[],
): Condition {
  const dead = nodes.filter(({ status }) => !['running', 'paused'].includes(status)).map(({ name }) => name);
  const killed = faults.flatMap((fault) => (fault.kind === 'kill' ? fault.nodes : []));
  const notes = dead.filter((name) => !killed.includes(name)).map((name) => `${name} isn't running.`);
  if (faults.length > 0) notes.unshift(`Still in force: ${faults.map(({ what }) => what).join('; ')}.`);
  const commands: string[] = [];
  if (faults.length > killed.length) commands.push('dsc chaos heal');
  if (dead.length > 0) commands.push(`dsc chaos restart ${dead.join(' ')}`);
  return { notes, repair: commands.join(', then ') };
}

/** What to say about it before a prediction's questions. */
export function conditionNotes({ notes, repair }: Condition): string[] {
  return notes.length === 0 ? [] : [...notes, `That can change the answers. Undo: ${repair}`];
}

/** What a command adds to its output: a note, or in the ordinary case, none. */
export function codeNotes(code: RunningCode): string[] {
  return code.kind === 'yours' ? [] : [`${code.what} ${code.next}`];
}
