import type { WholeMessage } from '../../verify/report/timeline.ts';
import type { ClusterEvent, ReplayStep } from './events.ts';

/** Where a recorded run took place, worded to follow "in": `virtual time, seed 5`. */
export function placeOfRun(events: readonly ClusterEvent[]): string {
  const started = events.flatMap((event) =>
    event.type === 'verify' && event.event.type === 'started' ? [event.event] : [],
  )[0];
  if (!started) return 'a run without a beginning';
  const { runtime, seed } = started;
  return `${runtime === 'simulated' ? 'virtual time' : `real time (${runtime})`}, seed ${seed}`;
}

/** The index of the step at which the promise broke, or of the last one if that isn't known. */
export function decisiveStep(steps: readonly ReplayStep[]): number {
  const index = steps.findIndex(({ decisive }) => decisive);
  return index < 0 ? steps.length - 1 : index;
}

/** Everything that a message and its response say, one after the other, each with a title. */
export function messageParts({
  what,
  body,
  response,
  faults,
}: WholeMessage): { title: string; text: string }[] {
  const parts = [{ title: what, text: spread(body) }];
  if (response) parts.push({ title: `response ${response.status}`, text: spread(response.body) });
  if (response === null) parts.push({ title: 'no response', text: '' });
  if (faults.length > 0) parts.push({ title: 'faults', text: faults.join(', ') });
  return parts;
}

/** JSON with a line for each field. A body whose end wasn't recorded stays as it is. */
function spread(body: string): string {
  try {
    return JSON.stringify(JSON.parse(body), null, 2);
  } catch {
    return body;
  }
}
