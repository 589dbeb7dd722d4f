import { Agent } from 'node:http';

/** Servers close idle connections after 5 seconds or more. Closing ours sooner keeps a request from racing that. */
const IDLE_MS = 2000;

/**
 * This node's connections to the others. They're reused, because connecting costs more than most requests do.
 * If all of them are busy, a request opens another one, so it never waits behind a slow peer.
 */
export const connections = new Agent({ keepAlive: true, timeout: IDLE_MS });
