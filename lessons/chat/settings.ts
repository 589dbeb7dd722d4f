/** Servers wait a long time for each other's responses, and reconnect soon after a cut. */
const between = {
  PUBLISH_TIMEOUT_MS: '3000',
  SUBSCRIBE_MS: '300',
} as const;

/** Clients can be silent for a minute. This is for checks in which nothing should happen just because time passes. */
export const calm = {
  HEARTBEAT_MS: '1000',
  PRESENCE_TIMEOUT_MS: '60000',
  ...between,
} as const;

/** Servers soon notice that they can't reach each other. */
export const brisk = {
  ...calm,
  PUBLISH_TIMEOUT_MS: '600',
} as const;

/** A bad day is long enough for a silent client to be dropped. */
export const watchful = {
  ...brisk,
  PRESENCE_TIMEOUT_MS: '8000',
} as const;

/** Servers soon give up on a silent client. */
export const attentive = {
  HEARTBEAT_MS: '100',
  PRESENCE_TIMEOUT_MS: '1000',
  ...between,
} as const;

/**
 * No client counts as too slow, and servers wait a long time for each other. So there's time for other things
 * to happen while a history is being sent.
 */
export const roomy = {
  ...calm,
  MAX_BUFFER_BYTES: '67108864',
  PUBLISH_TIMEOUT_MS: '10000',
} as const;
