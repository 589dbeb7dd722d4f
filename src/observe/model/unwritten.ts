import type { LogEvent } from '../../systems/events.ts';
import { NOT_IMPLEMENTED } from '../../verify/report/not-implemented.ts';
import type { ClusterModel } from './cluster-model.ts';

/** An older error could be from code that has been replaced since, ms. */
const RECENT_MS = 6_000;

/** How long the errors have to continue, ms. What a node printed before we began to watch arrives all at once. */
const LASTING_MS = 1_000;

/** `    at Election.observeTerm (file:///course/election.ts:65:40)` */
const NODE_FRAME = /^\s+at (?:\S+\.)?([#\w$]+) \(/;

/** `  File "/course/election.py", line 65, in observe_term` */
const PYTHON_FRAME = /^\s+File ".+", line \d+, in (\w+)$/;

/**
 * A sentence that names the functions whose stubs keep throwing; empty if there are none.
 * @param now epoch ms
 */
export function unwrittenWords(
  { happenings, lines }: Pick<ClusterModel, 'happenings' | 'lines'>,
  now: number,
): string {
  const isRecent = ({ at, trace }: LogEvent) => !trace && at > now - RECENT_MS;
  const times = happenings
    .filter((happening) => happening.type === 'log')
    .filter((line) => isRecent(line) && NOT_IMPLEMENTED.test(line.text))
    .map(({ at }) => at);
  if (Math.max(...times) - Math.min(...times) < LASTING_MS) return '';
  const outputs = [...Map.groupBy(lines.filter(isRecent), ({ node }) => node).values()];
  const names = [...new Set(outputs.flatMap(stubbedFunctions))].sort();
  const sentence = "The nodes call code that isn't finished yet";
  return names.length > 0 ? `${sentence}: ${names.join(', ')}` : `${sentence}.`;
}

/**
 * The functions whose stubs have thrown in one node's output. A stub's message has only its exercise's id, so the name
 * comes from the stack trace: Node prints it below the message, and Python above the `raise`.
 */
function stubbedFunctions(output: readonly LogEvent[]): string[] {
  return output.flatMap(({ text }, index) => {
    if (!NOT_IMPLEMENTED.test(text)) return [];
    const below = output[index + 1]?.text ?? '';
    const above = output[index - 1]?.text ?? '';
    return (NODE_FRAME.exec(below) ?? PYTHON_FRAME.exec(above))?.[1] ?? [];
  });
}
