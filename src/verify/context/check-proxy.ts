import { isBug } from '../../machine/bugs.ts';
import type { BareStack } from '../../stack/bare-stack.ts';
import { SAME_CLOCK } from '../../stack/nodes-clock.ts';
import type { Interceptor, ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { FakePeerHandler, FakePeerResponse, ProxyView } from '../check.ts';

/** How long to wait for a fake peer's next call before asking again, in ms. */
const POLL_MS = 200;

/** The proxy as one run of a check sees it. Earlier messages are hidden, and fake peers stop when the check ends. */
export class CheckProxy implements ProxyView {
  clock = SAME_CLOCK;
  isIncomplete = false;
  hasInterceptors = false;
  /** The nodes whose place the check has taken. A running node isn't one, even if the check responds to some of its messages. */
  readonly played = new Set<string>();
  readonly #stack: BareStack;
  readonly #fakePeers: Promise<void>[] = [];
  #firstMessage = 0;
  #isOver = false;
  readonly #signal: AbortSignal;
  readonly #isStopped: (node: string) => boolean;
  /** The mistakes in fake peers' code, in order. */
  readonly #bugs: unknown[] = [];

  /** @param signal aborts whatever the check is waiting for, once it ends */
  constructor(stack: BareStack, signal: AbortSignal, isStopped = (_node: string) => false) {
    this.#stack = stack;
    this.#signal = signal;
    this.#isStopped = isStopped;
  }

  /** Leaves out all messages sent before now. */
  async begin(): Promise<void> {
    this.clock = await this.#stack.clock.measure();
    const record = await this.#stack.proxy.messages(0);
    this.#firstMessage = record.at(-1)?.seq ?? 0;
  }

  /**
   * Stops the fake peers.
   * @throws the first bug in one of them, because a check whose peers don't respond proves nothing
   */
  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#fakePeers);
    if (this.#bugs.length > 0) throw this.#bugs[0];
  }

  async intercept(interceptor: Interceptor): ReturnType<ProxyView['intercept']> {
    const { proxy } = this.#stack;
    this.hasInterceptors = true;
    const { id } = await proxy.addInterceptor(interceptor);
    return {
      caught: async () => {
        const { caught } = await proxy.interceptor(id);
        return (await this.messages()).filter((message) => caught.includes(message.seq));
      },
      release: () => proxy.releaseInterceptor(id),
      remove: () => proxy.removeInterceptor(id),
    };
  }

  async messages(filter: { from?: string; to?: string; path?: string } = {}): Promise<ProxyMessage[]> {
    const messages = await this.#stack.proxy.messages(this.#firstMessage);
    this.isIncomplete ||= (messages[0]?.seq ?? 0) > this.#firstMessage + 1;
    return messages.filter(
      (message) =>
        (filter.from === undefined || message.from === filter.from) &&
        (filter.to === undefined || message.to === filter.to) &&
        (filter.path === undefined || message.path.startsWith(filter.path)),
    );
  }

  respondAs(to: string, handler: FakePeerHandler): void {
    if (this.#isStopped(to)) this.played.add(to);
    this.#fakePeers.push(this.#playFakePeer(to, handler).catch(this.#noteIfBug));
  }

  async #playFakePeer(to: string, handler: FakePeerHandler): Promise<void> {
    while (!this.#isOver) {
      const message = await this.#stack.proxy.nextFakePeerCall(to, POLL_MS);
      if (!message) continue;
      const response = this.#call(handler, message);
      if (response instanceof Promise)
        response.then((late) => this.#respond(message, late)).catch(this.#noteIfBug);
      else await this.#respond(message, response);
    }
  }

  /** Whatever a handler throws is a bug, unless the end of the check has interrupted it. */
  #call(handler: FakePeerHandler, message: ProxyMessage): ReturnType<FakePeerHandler> {
    const note = (error: unknown): undefined => {
      if (!this.#signal.aborted || isBug(error)) this.#bugs.push(error);
    };
    try {
      const response = handler(message);
      return response instanceof Promise ? response.catch(note) : response;
    } catch (error) {
      return note(error);
    }
  }

  /** For calls to the proxy. Other errors mean that the caller is gone, or that the check is ending. */
  readonly #noteIfBug = (error: unknown): void => {
    if (isBug(error)) this.#bugs.push(error);
  };

  async #respond({ seq }: ProxyMessage, response: FakePeerResponse | undefined): Promise<void> {
    if (response && !this.#isOver) await this.#stack.proxy.respondAsFakePeer(seq, response);
  }
}
