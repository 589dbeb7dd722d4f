/**
 * The proxy's control API, which dsc uses. JSON over HTTP, with `Authorization: Bearer <token>`.
 *
 *   GET  /rules                          { rules: DirectedRule[] }
 *   PUT  /rules                          sets a DirectedRule; replaces the same fault's rule for that direction
 *   DELETE /rules                        removes all rules and interceptors; sends held and delayed messages; closes connections whose
 *                                        messages were lost, and those of pending fake peer calls
 *   DELETE /rules?fault=<id>             removes only that fault's rules; unless another fault still delays or cuts the link,
 *                                        sends delayed messages and closes connections whose messages were lost
 *   POST /interceptors                   sets an Interceptor; returns { id }
 *   GET  /interceptors                   { armed: ArmedInterceptor[] }
 *   GET  /interceptors/:id               { interceptor, caught: number[] } (seq of each caught message), even after DELETE /rules
 *   DELETE /interceptors/:id             removes the interceptor and releases its messages
 *   POST /interceptors/:id/release       releases its messages
 *   GET  /fake-peer?to=node2&waitMs=     long poll: the next message that dsc should respond to, or 204
 *   POST /fake-peer/:seq                 { status, body? }: responds as if `to` had; 404 if the call is over
 *   GET  /messages?after=<seq>           { messages: ProxyMessage[] }, oldest first, up to 5,000 (fewer if their bodies exceed
 *                                        8 MiB in total). To poll cheaply: &most=<n> returns only the newest n, &text=<n>
 *                                        truncates bodies to n characters, &also=<seq,seq> adds earlier messages
 *   PUT  /targets                        { to, target }: changes a node's address, such as http://127.0.0.1:8082
 *   PUT  /seed                           { seed: number }: resets the proxy's random numbers
 *
 * Calls without a result return 204. Errors: 401, 404, 405, 500 `{ error, message }`.
 */

/** What happens to messages in one direction: requests from `from` to `to`, and responses to requests from `to`. */
export interface DirectedRule {
  from: string;
  to: string;
  /**
   * The id of the rule's fault. All faults in a direction are combined. If two are of the same kind, the
   * newer one wins.
   */
  fault?: string;
  /** Drops every message in this direction, but keeps connections open, so the sender gets no error. */
  cut?: boolean;
  /** Delays every message in this direction, ms. */
  delayMs?: number;
  /** Probability 0..1 that a message in this direction is lost. */
  loss?: number;
}

/**
 * Catches individual requests from one caller to one callee, or their responses. A message counts as caught
 * once the interceptor has acted on it, so messages that a rule drops first don't count.
 */
export interface Interceptor {
  /** Caller and callee of the request, even if the interceptor is for the response. */
  from: string;
  to: string;
  /** Only requests whose path starts with this text. */
  path?: string;
  /** Only requests whose body contains this text. */
  contains?: string;
  action:
    | 'lose-request'
    | 'lose-response'
    /** The caller gets the headers and half of the body, and then nothing more. */
    | 'stall-response'
    /** Delivers the request twice, at the same time on two connections. The caller gets the response to the first copy. */
    | 'duplicate'
    /** Holds the message until it's released. */
    | 'hold-request'
    | 'hold-response'
    /** Resets the connection before the request reaches the callee. */
    | 'reset'
    /** Doesn't forward the request. Instead, dsc responds in the callee's place, through /fake-peer. */
    | 'fake-peer';
  /** How many messages to catch; 0 for no limit. */
  times: number;
  /** When `dsc chaos` set it, epoch ms. Absent if a check or a scenario did. */
  injectedAt?: number;
}

/** An interceptor that can still catch a message. */
export interface ArmedInterceptor {
  id: number;
  interceptor: Interceptor;
}

export type MessageOutcome =
  | 'waiting'
  | 'responded'
  /** It has arrived, and that's all there is to know: a frame on a WebSocket, or a request from a node's trace. */
  | 'delivered'
  | 'request-lost'
  | 'response-lost'
  /** The proxy reset the caller's connection, because of an interceptor or a fake peer call without a response. */
  | 'reset'
  /** The callee refused or broke the connection, so the proxy reset the caller's. */
  | 'unreachable'
  /**
   * The caller gave up before it got a response. Without `deliveredAt`, the request is still on its way: either the
   * callee gets it, or the outcome changes.
   */
  | 'abandoned';

/** A request between two nodes, as the proxy recorded it. Times are epoch ms at the proxy's clock, with decimals. */
export interface ProxyMessage {
  seq: number;
  from: string;
  to: string;
  method: string;
  path: string;
  sentAt: number;
  /** The request's body, truncated to 4 KiB. */
  body: string;
  /** When the callee got it; null if it never did. */
  deliveredAt: number | null;
  /** When the callee responded; null if it never did. */
  respondedAt: number | null;
  /** When the caller got the response; null if it never did. */
  returnedAt: number | null;
  status: number | null;
  /** The response's body, truncated to 4 KiB. */
  response: string | null;
  outcome: MessageOutcome;
  /** When the request, or its response, arrives at the latest. Absent if it arrives at once. */
  dueAt?: number;
  /** The longest delay that the proxy added in one direction, ms. */
  delayMs: number;
  /** What the proxy did to it, in words: "cut", "delayed 120 ms", "delivered twice". */
  faults: string[];
}

/** A link's listening address and its target. */
export interface LinkConfig {
  from: string;
  to: string;
  /** The callee's URL as seen by the proxy, such as `http://node2:8080`. */
  target: string;
  listenHost: string;
  listenPort: number;
}

/** The proxy's settings, as JSON in the environment variable PROXY_CONFIG. */
export interface ProxyConfig {
  control: { listenHost: string; listenPort: number; token: string };
  links: readonly LinkConfig[];
}

/** The proxy's exit code if another program has one of its ports. */
export const PORT_TAKEN = 3;
