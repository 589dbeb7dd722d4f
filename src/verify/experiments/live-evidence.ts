import type { NodeStatus } from '../../stack/bare-stack.ts';
import type { Stack } from '../../stack/stack.ts';
import type { WireMessage } from '../../stack/wire/protocol.ts';
import { parseTrace } from '../../systems/trace-line.ts';
import type { NodeResponse } from '../check.ts';
import { CheckRecord } from '../trial/check-record.ts';
import { RecordingClient } from '../trial/node-client.ts';
import type { Evidence, NodeChange } from './experiment.ts';

/** The time limit for a response, ms. No node waits this long for the others. */
const RESPONSE_WITHIN_MS = 5_000;

/** Observes running nodes without changing them. */
export class LiveEvidence implements Evidence {
  readonly nodes: readonly NodeStatus[];
  readonly #stack: Stack;
  readonly #since: number;
  readonly #signal: AbortSignal;

  private constructor(stack: Stack, nodes: readonly NodeStatus[], since: number, signal: AbortSignal) {
    this.#stack = stack;
    this.nodes = nodes;
    this.#since = since;
    this.#signal = signal;
  }

  /**
   * Gives an experiment its view of the running nodes.
   * @param since epoch ms; anything that happened earlier is left out
   */
  static async of(stack: Stack, since: number, signal: AbortSignal): Promise<LiveEvidence> {
    return new LiveEvidence(stack, await stack.status(), since, signal);
  }

  async get(node: string, path: string): Promise<NodeResponse | undefined> {
    const url = () => this.#stack.url(node);
    const client = new RecordingClient(node, url, new CheckRecord(), RESPONSE_WITHIN_MS, this.#signal);
    return (await client.try('GET', path)).response;
  }

  async read<T>(node: string, path: string): Promise<T | undefined> {
    const response = await this.get(node, path);
    return response?.status === 200 ? response.body : undefined;
  }

  async messages(filter: { from?: string; to?: string; path?: string } = {}): Promise<WireMessage[]> {
    const { from, to, path = '' } = filter;
    return (await this.#stack.wire.messages(0)).filter(
      (message) =>
        message.sentAt > this.#since &&
        (from ?? message.from) === message.from &&
        (to ?? message.to) === message.to &&
        message.path.startsWith(path),
    );
  }

  async changes(): Promise<NodeChange[]> {
    const changes = await Promise.all(this.nodes.map((node) => this.#changesOf(node)));
    return changes.flat().sort((a, b) => a.at - b.at);
  }

  /** A killed node can't say when it ended, so the time of its last line counts. */
  async #changesOf({ name: node, state: { status } }: NodeStatus): Promise<NodeChange[]> {
    const changes: NodeChange[] = [];
    let lastAt: number | undefined;
    const end = () => {
      if (lastAt !== undefined) changes.push({ node, at: lastAt, state: 'ended', more: {} });
    };
    for await (const { text } of this.#stack.logs(node, { signal: this.#signal })) {
      const trace = parseTrace(text);
      if (!trace) continue;
      const { ts: at, event, more } = trace;
      if (event === 'state') {
        const { status, role, term, ...rest } = more;
        if (status === 'started') end();
        const state = String(status ?? role);
        changes.push({ node, at, state, ...(typeof term === 'number' && { term }), more: rest });
      }
      lastAt = at;
    }
    if (status === 'exited') end();
    // At the start of the observed period, the node is still in the last state it reported before then.
    const first = changes.findLastIndex(({ at }) => at <= this.#since);
    return changes.slice(Math.max(0, first));
  }
}
