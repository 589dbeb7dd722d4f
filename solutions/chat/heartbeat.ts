import type { Connection } from './connection.ts';

// ANCHOR: chat-heartbeat
/** A client says that it's alive. It wants to know the same about us, so we respond with a `pong`. */
export function onPing(connection: Connection): void {
  // @exercise 6 heartbeat
  connection.heard();
  connection.send({ type: 'pong' });
}

/**
 * Looks for connections whose other end has disappeared without a goodbye: no error, no close, only silence.
 * Sends nothing itself.
 *
 * @param timeoutMs connections that have been silent for longer are considered dead
 * @param giveUp what to do with such a connection
 */
export function sweep(
  connections: readonly Connection[],
  timeoutMs: number,
  giveUp: (silent: Connection) => void,
): void {
  // @exercise 6 heartbeat
  for (const connection of connections) {
    if (connection.silentMs() > timeoutMs) giveUp(connection);
  }
}
// ANCHOR_END: chat-heartbeat
