import { node, whole } from '../shared/env.ts';

export const settings = {
  heartbeatMs: whole('HEARTBEAT_MS', 3000),
  presenceTimeoutMs: whole('PRESENCE_TIMEOUT_MS', 10000),
  maxBufferBytes: whole('MAX_BUFFER_BYTES', 1048576),
  publishTimeoutMs: whole('PUBLISH_TIMEOUT_MS', 1000),
  subscribeMs: whole('SUBSCRIBE_MS', 1000),
};

export function wallClock(): number {
  return Date.now() + node.clockSkewMs;
}
