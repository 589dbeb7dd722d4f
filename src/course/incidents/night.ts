/** Last night as a scenario, which a fix has to serve as well as last night's code did. */
import { isDeepStrictEqual } from 'node:util';
import type { ClientCall, ClientHistory, Incident } from './incident.ts';

/** The id of the check that plays it. */
export const LAST_NIGHT = 'last-night';

/** Last night as one scenario. */
export function nightScenario({ lastNight }: Incident): string {
  return lastNight.map((episode) => episode.join('\n')).join('\nwait 2s\n');
}

/**
 * Looks for something that worked last night, but didn't in this finished run of `nightScenario`. A request counts as
 * served if one of its tries is.
 * @returns a clause, or undefined if there's nothing
 */
export function findUnserved(
  { calls, people }: ClientHistory,
  { mayFail = [] }: Incident,
): string | undefined {
  const waiting = people.find(({ unsent }) => unsent.length > 0);
  if (waiting) return `${waiting.name}'s "${waiting.unsent[0]}" is never acknowledged`;
  const failed = calls.find(
    (call) =>
      !mayFail.includes(call.path) && !calls.some((other) => isSameRequest(call, other) && isServed(other)),
  );
  return failed && `${failed.method} ${failed.path} gets ${failed.response?.status ?? 'no response'}`;
}

function isSameRequest(one: ClientCall, other: ClientCall): boolean {
  return one === other || ('x-request-id' in one.headers && isDeepStrictEqual(one.headers, other.headers));
}

/** A read can rightly find nothing. */
function isServed({ method, response }: ClientCall): boolean {
  return response !== undefined && (response.status < 300 || (method === 'GET' && response.status === 404));
}
