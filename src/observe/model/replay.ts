import type { MessageEvent } from '../../systems/events.ts';
import { causeOf } from '../../verify/outcome.ts';
import type { TimelineRow } from '../../verify/report/timeline.ts';
import type { CheckResult } from '../../verify/result.ts';
import type { ClusterEvent } from './events.ts';

/** The steps of a replay are the rows of a failure's timeline. A check that didn't fail has none. */
export function stepsOf({ outcome }: CheckResult): TimelineRow[] {
  const cause = causeOf(outcome);
  return cause.kind === 'broken' ? cause.timeline.rows : [];
}

/** Where a recorded run took place: `session 3, virtual time, seed 5`. */
export function placeOfRun(events: readonly ClusterEvent[]): string {
  const started = events.flatMap((event) =>
    event.type === 'verify' && event.event.type === 'started' ? [event.event] : [],
  )[0];
  if (!started) return 'a run without a beginning';
  const { session, runtime, seed } = started;
  return `session ${session}, ${runtime === 'simulated' ? 'virtual time' : `real time (${runtime})`}, seed ${seed}`;
}

/** The index of the step at which the property broke. Undefined if the check has named none. */
export function decisiveStep(steps: readonly TimelineRow[]): number | undefined {
  const index = steps.findIndex(({ decisive }) => decisive);
  return index < 0 ? undefined : index;
}

/** Everything that a message and its response say, one after the other, each with a title. */
export function messageParts(message: MessageEvent): { title: string; text: string }[] {
  const { method, path, body, status, response, outcome, faults } = message;
  const parts = [{ title: `${method} ${path}`, text: spread(body) }];
  if (status !== null) parts.push({ title: `response ${status}`, text: spread(response ?? '') });
  else if (outcome !== 'delivered') parts.push({ title: 'no response', text: '' });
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
