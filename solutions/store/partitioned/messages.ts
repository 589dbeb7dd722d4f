/** What one node of the store sends to another: `POST /_replica/<type>` with the data as its body. */
export interface Message {
  type: string;
  data: Record<string, unknown>;
}

/**
 * Sends a message and waits for the reply. A node can also send messages to itself.
 *
 * @throws NoAnswer if there was no reply within `timeoutMs`, or the other node refused
 */
export type Send = (to: string, message: Message, timeoutMs: number) => Promise<Record<string, unknown>>;

/** What a node needs to talk to the others. */
export interface Network {
  nodeId: string;
  /** The other nodes. */
  peers: readonly string[];
  send: Send;
}

/** Handles a message. Throws HttpError if it's malformed or can't be handled right now. */
export type Receive = (data: Record<string, unknown>) => Promise<Record<string, unknown>>;
