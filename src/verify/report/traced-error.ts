import type { Place } from '../../simulator/index.ts';
import type { NodeError } from '../outcome.ts';

/** An error that a node printed, before dsc knows which of its lines are the learner's (`locateError`). */
export interface TracedError extends Pick<NodeError, 'node' | 'message'> {
  /** The absolute path of the node's code. */
  folder: string;
  /** The stack trace's lines in that folder, innermost first. */
  frames: Place[];
}

/** Whether it's what the language itself throws at a value of the wrong kind. */
export function isBadValue({ message }: TracedError): boolean {
  return /^(Type|Attribute|Key|Index|Value|Range)Error\b/.test(message);
}
