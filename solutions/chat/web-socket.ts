/** Why a server closes a connection. Source: RFC 6455, section 7.4; codes from 4000 on are ours. */
export const CLOSE_CODES = {
  serverStopping: 1001,
  noUserId: 1008,
  tooLarge: 1009,
  heartbeatTimeout: 4001,
  slowReader: 4002,
};

/** The connection to a client. */
export interface Socket {
  /** A user can have several sockets. */
  readonly userId: string;
  /** False once the connection has ended, or `close` was called. */
  readonly isOpen: boolean;
  /** How many bytes were sent but haven't left this process yet. */
  bufferedBytes(): number;
  /** Queues a text frame to be sent. Never waits, and never throws. */
  send(text: string): void;
  // @since 7
  /**
   * For a frame with a history. Queues it at once, like `send`, but `bufferedBytes` counts only what follows it.
   * Resolves when the frame has left this process, or never will.
   */
  sendAndWait(text: string): Promise<void>;
  // @end
  /** Says goodbye. A client that doesn't respond is cut off after a few seconds. */
  close(code: number, reason: string): void;
}
