import { MessageRecord } from '../../src/stack/proxy/record.ts';

/** The requests between nodes, and the bytes in their bodies and in those of their responses. */
export interface Traffic {
  messages: number;
  bytes: number;
}

const total: Traffic = { messages: 0, bytes: 0 };

/** Counts what this thread's proxies carry. Their own records won't do, because they cut off long bodies. */
export function countTraffic(): void {
  const { enter, recordResponse } = MessageRecord.prototype;
  MessageRecord.prototype.enter = function (sent, body, sentAt) {
    total.messages += 1;
    total.bytes += body.length;
    return enter.call(this, sent, body, sentAt);
  };
  MessageRecord.prototype.recordResponse = function (message, status, body) {
    total.bytes += body.length;
    recordResponse.call(this, message, status, body);
  };
}

export async function trafficDuring(work: () => Promise<unknown>): Promise<Traffic> {
  const before = { ...total };
  await work();
  return { messages: total.messages - before.messages, bytes: total.bytes - before.bytes };
}
