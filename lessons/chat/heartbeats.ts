/** The settings that sessions 6 and 7 share. */

/** Clients can be silent for a minute. This is for checks in which nothing should happen just because time passes. */
export const longTimeouts = { HEARTBEAT_MS: '1000', PRESENCE_TIMEOUT_MS: '60000' } as const;

/** A bad day is long enough for a silent client to be dropped. */
export const badDayTimeouts = { ...longTimeouts, PRESENCE_TIMEOUT_MS: '8000' } as const;

/** Servers soon give up on a silent client. */
export const shortPresenceTimeout = { HEARTBEAT_MS: '100', PRESENCE_TIMEOUT_MS: '1000' } as const;
