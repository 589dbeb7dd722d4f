import * as alone from './heartbeats.ts';

/** Servers wait a long time for each other's responses, and reconnect soon after a cut. */
const between = {
  PUBLISH_TIMEOUT_MS: '3000',
  SUBSCRIBE_MS: '300',
} as const;

export const longTimeouts = { ...alone.longTimeouts, ...between } as const;
export const shortPresenceTimeout = { ...alone.shortPresenceTimeout, ...between } as const;

/** Servers soon notice that they can't reach each other. */
export const shortPublishTimeout = {
  ...longTimeouts,
  PUBLISH_TIMEOUT_MS: '600',
} as const;

export const badDayTimeouts = { ...shortPublishTimeout, ...alone.badDayTimeouts } as const;

/**
 * No client counts as too slow, and servers wait a long time for each other. So there's time for other things
 * to happen while a history is being sent.
 */
export const highLimits = {
  ...longTimeouts,
  MAX_BUFFER_BYTES: '67108864',
  PUBLISH_TIMEOUT_MS: '10000',
} as const;
