import * as heartbeats from '../chat/heartbeats.ts';

/** A server without peers numbers every room itself, so a program that's ready for session 7 still passes. */
const alone = { PEERS: '' } as const;

export const longTimeouts = { ...heartbeats.longTimeouts, ...alone } as const;
export const badDayTimeouts = { ...heartbeats.badDayTimeouts, ...alone } as const;
export const shortPresenceTimeout = { ...heartbeats.shortPresenceTimeout, ...alone } as const;
