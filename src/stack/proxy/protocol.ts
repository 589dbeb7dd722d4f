/** The data that dsc and the proxy exchange. The calls are in procedures.ts. */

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
    /** Doesn't forward the request. Instead, dsc responds in the callee's place, with `respondAsFakePeer`. */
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

/**
 * A request between two nodes, as the proxy recorded it. Times are epoch ms, with decimals. A stack converts them to
 * dsc's clock.
 */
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
