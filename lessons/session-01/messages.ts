import {
  type CheckContext,
  type MessageStep,
  type NodeResponse,
  responseOf,
  type Step,
  type UncheckedJson,
} from '../../src/verify/authoring.ts';
import { timesWords } from '../shared/count.ts';
import { parseJson } from '../shared/parse-json.ts';
import { tooBusy } from '../shared/too-busy.ts';
import { shortTimeouts } from './settings.ts';

/** A message without its `to`. */
export interface Envelope {
  id: string;
  type: string;
  from?: string;
  data: UncheckedJson;
}

export type InboxEntry = Required<Envelope> & { receivedAt: number };

/** A request that has reached the proxy. */
export interface Attempt {
  id: string;
  /** Epoch ms. */
  at: number;
  message: MessageStep;
}

/** The longest that a send can take on an idle machine if every fault is temporary, ms. */
const GENEROUS_MS = 5_000;
/** How long past its deadline dsc waits for a send, on an idle machine, ms. */
const GRACE_MS = 3_000;

/** What the checks of session 1 do again and again: send messages and read inboxes. */
export class Messages {
  readonly #context: CheckContext;

  constructor(context: CheckContext) {
    this.#context = context;
  }

  /** `POST /send` at a node, with any response. The client waits longer than the node's deadline. */
  send(
    from: string,
    to: string,
    type: string,
    data: unknown,
    deadlineMs = this.#context.scaleTimeout(GENEROUS_MS),
  ): Promise<NodeResponse> {
    const timeoutMs = deadlineMs + this.#context.scaleTimeout(GRACE_MS);
    return this.#context.node(from).call('POST', '/send', { to, type, data, deadlineMs }, { timeoutMs });
  }

  /** Sends a message, which must succeed. @returns the body of the response, and the response as a step */
  async deliver(
    from: string,
    to: string,
    type: string,
    data: unknown,
    deadlineMs = this.#context.scaleTimeout(GENEROUS_MS),
  ): Promise<{ id: string; reply: UncheckedJson; attempts: number; step: Step }> {
    const response = await this.send(from, to, type, data, deadlineMs);
    this.#context.expectStatus(response, 200, `POST /send of ${type} from ${from} to ${to}`);
    return { ...response.body, step: response };
  }

  /** Sends `POST /message`, as a peer would. */
  async message(to: string, envelope: Envelope): Promise<NodeResponse> {
    return this.#context
      .node(to)
      .call('POST', '/message', { from: to === 'node1' ? 'node2' : 'node1', to, ...envelope });
  }

  /** Like `message`, but the node must respond with this reply. */
  async expectReply(to: string, envelope: Envelope, reply: unknown): Promise<NodeResponse> {
    const response = await this.message(to, envelope);
    const what = `the ${envelope.type} message "${envelope.id}"`;
    this.#context.expectStatus(response, 200, `POST /message with ${what}`);
    const { body } = response;
    const seen = { id: body?.id, from: body?.from, reply: body?.reply };
    const about = { nodes: [to], values: [envelope.id] };
    this.#context.expectEqual(seen, { id: envelope.id, from: to, reply }, `the response to ${what}`, {
      about,
      shownBy: [response],
    });
    return response;
  }

  /** The response must be a 504, and the node must have tried for as long as it could. */
  expectTimeout(response: NodeResponse, deadlineMs: number, whom: string): void {
    const { body, ms } = response;
    this.#context.expectStatus(response, 504, `POST /send with a deadline of ${deadlineMs} ms to ${whom}`);
    this.#context.expectEqual(body?.error, 'timeout', 'the error', { shownBy: [response] });
    this.#context.expect(typeof body.id === 'string' && Number.isInteger(body.attempts), {
      expected: "the 504 has the message's id, and says how many attempts were made",
      seen: JSON.stringify(body),
      shownBy: [response],
    });
    // A slow machine only makes the response later. Timers can be a little early.
    this.#context.expect(ms > deadlineMs - Number(shortTimeouts.BACKOFF_MAX_MS) - 20, {
      expected: `the sender keeps trying until its next pause would last beyond the deadline of ${deadlineMs} ms`,
      seen: `it gave up after ${Math.round(ms)} ms`,
      impact: `a client is willing to wait ${deadlineMs} ms, but its node gives up after ${Math.round(ms)} ms`,
      shownBy: [response],
    });
  }

  /** Sends a node this many different messages, fifty at a time. */
  async flood(to: string, count: number): Promise<void> {
    let sent = 0;
    const send = async () => {
      while (sent++ < count)
        await this.expectReply(to, { id: this.#context.unique('other'), type: 'echo', data: 1 }, 1);
    };
    await Promise.all(Array.from({ length: 50 }, send));
  }

  async inbox(node: string): Promise<InboxEntry[]> {
    const response = await this.#context.node(node).call('GET', '/inbox');
    this.#context.expectStatus(response, 200, `GET /inbox at ${node}`);
    this.#context.expect(Array.isArray(response.body), {
      expected: 'GET /inbox returns a list',
      seen: JSON.stringify(response.body),
    });
    return response.body;
  }

  /** The inbox must hold exactly this many messages that have the mark in their data or as their id. */
  async expectHandled(node: string, mark: string, times: number, why: string): Promise<void> {
    const entries = (await this.inbox(node)).filter(
      (entry) => entry.data?.mark === mark || entry.id === mark,
    );
    this.#context.expect(entries.length === times, () => ({
      expected: `${node} handles the message ${times === 1 ? 'once' : `${times} times`}: ${why}`,
      seen: `its inbox has it ${entries.length} times`,
      impact:
        times === 1 && entries.length > 1
          ? `${node} handles the same message ${timesWords(entries.length)}`
          : undefined,
      shownBy: [this.inboxHas(node, mark, entries.length)],
      about: { nodes: [node], values: [mark, ...entries.map(({ id }) => id)], fields: { event: 'apply' } },
      evidence: entries.map((entry) => `inbox of ${node}: ${JSON.stringify(entry)}`),
      conclusive: entries.length > times,
    }));
  }

  /** The check's last read of a node's inbox, which had a message this many times. */
  inboxHas(node: string, mark: string, times: number): Step {
    return responseOf(
      this.#context.lastRequest(node, 'GET /inbox'),
      times === 0 ? `without ${mark}` : `has ${mark} ${timesWords(times)}`,
    );
  }

  /** The sum of all `add` messages at a node so far, read by adding 0. */
  async counter(node: string): Promise<number> {
    const id = this.#context.unique('counter');
    const response = await this.message(node, { id, type: 'add', data: { n: 0 } });
    this.#context.expectStatus(response, 200, `an add of 0 at ${node}`);
    return response.body?.reply?.counter;
  }

  /** The ids of all attempts at the proxy that have the mark in their data. */
  async attemptsAtTheProxy(from: string, to: string, mark: string): Promise<Attempt[]> {
    const messages = await this.#context.proxy.messages({ from, to, path: '/message' });
    return messages
      .filter((message) => message.body.includes(mark))
      .map((message) => ({ id: String(parseJson(message.body)?.id), at: message.sentAt, message }));
  }

  /**
   * Without a request at the proxy, dsc can't judge anything. Either the node doesn't use the URLs in PEERS, or its
   * attempts ran out of time before they left. One more message shows which.
   */
  async requireTraffic(from: string, to: string): Promise<void> {
    const context: CheckContext = this.#context;
    const hasTraffic = async () => (await context.proxy.messages({ from, to })).length > 0;
    if (await hasTraffic()) return;
    await this.send(from, to, 'echo', 1);
    if (await hasTraffic())
      tooBusy(context, `${from}'s attempts ran out of time before any of them had left for ${to}.`);
    context.inconclusive(
      `No request from ${from} to ${to} went to the address in PEERS, so dsc couldn't break the connection.`,
      'A node reaches a peer only by its URL in PEERS.',
    );
  }
}
