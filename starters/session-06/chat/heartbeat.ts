import type { Connection } from './connection.ts';

/** A client says that it's alive. It wants to know the same about us, so we respond with a `pong`. */
export function onPing(connection: Connection): void {
  // TODO(session 6): After a ping, both ends know that the other is alive. The client expects the frame
  // {"type":"pong"}.
  // Helpers: connection.heard() and connection.send(<frame>).
  throw new Error('not implemented: heartbeat');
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
  // TODO(session 6): Give up on every connection that has been silent for longer than timeoutMs.
  // Helpers: for each connection, connection.silentMs() and giveUp(connection).
  throw new Error('not implemented: heartbeat');
}
