import type { WireMessage } from '../../stack/wire/protocol.ts';

/** A leader's heartbeat, which might matter to a check, but not to a person watching. */
const HEARTBEAT = /"entries":\s*\[\]|"type":\s*"Heartbeat"/;

/** Requests of servers that keep comparing their data. */
const COMPARING = /^\/(_presence|_subscribe|_replica\/(sums|stamps))/;

/** Whether a worker has asked for work and hasn't gotten any yet. */
function isVainLease({ path, status }: WireMessage): boolean {
  return path === '/lease' && status !== 200;
}

/** Whether a worker keeps its lease while it works. */
function isExtension({ path, status }: WireMessage): boolean {
  return /^\/task\/[^/]+\/extend$/.test(path) && (status === null || status === 200);
}

/** Whether nodes send such messages all the time, even if nothing is going on. */
export function goesOnAllTheTime(message: WireMessage): boolean {
  return (
    HEARTBEAT.test(message.body) ||
    COMPARING.test(message.path) ||
    isVainLease(message) ||
    isExtension(message)
  );
}
