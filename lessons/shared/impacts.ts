/** Complaints that several incidents have in common. Pages load this file, too, so it imports only types. */
import type { ClientCall, ImpactDetector } from '../../src/verify/authoring.ts';

/** A read contradicts the last confirmed write of its key, and no other write explains that. */
export const lostWrite: ImpactDetector = ({ calls }) => {
  for (const read of calls.filter(isAnsweredRead)) {
    const writes = calls.filter(({ method, path }) => method !== 'GET' && path === read.path);
    const confirmed = writes.findLast(
      ({ response }) => response?.status === 200 && response.at <= read.sentAt,
    );
    if (!confirmed) continue;
    const { status, body } = read.response!;
    const explains = (write: ClientCall) => {
      if (write.method === 'DELETE') return status === 404;
      const isAppended = write.method === 'POST' && String(body.value).includes(write.body?.append);
      return (
        status === 200 && (isAppended || JSON.stringify(write.body?.value) === JSON.stringify(body.value))
      );
    };
    if (writes.some((write) => mightComeAfter(write, confirmed) && explains(write))) continue;
    const found = status === 404 ? 'no such key' : JSON.stringify(body.value);
    return `${confirmed.node} confirmed ${confirmed.method} ${read.path}, but a later read at ${read.node} found ${found}`;
  }
  return undefined;
};

function isAnsweredRead({ method, response }: ClientCall): boolean {
  return (
    method === 'GET' &&
    (response?.status === 200 || response?.status === 404) &&
    'key' in Object(response.body)
  );
}

/** A write with an unknown outcome can take effect at any time. */
function mightComeAfter({ response }: ClientCall, other: ClientCall): boolean {
  return !response || response.status === 504 || (response.status === 200 && response.at >= other.sentAt);
}
