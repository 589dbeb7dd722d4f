// @dsc-stand-in: This is our code for session 6. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-6

import type { Connection } from './connection.ts';

/** A client says that it's alive. It wants to know the same about us, so we respond with a `pong`. */
export function onPing(connection: Connection): void {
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
  for (const connection of connections) {
    if (connection.silentMs() > timeoutMs) giveUp(connection);
  }
}
