import type { ServerResponse } from 'node:http';
import { now } from './clock.ts';
import { deliver, type WholeRequest, type WholeResponse } from './deliver.ts';
import type { FakePeerResponse } from './fake-peer-calls.ts';
import type { Draws, Effect, InterceptorState } from './faults.ts';
import type { Network } from './network.ts';
import type { LinkConfig, MessageOutcome, ProxyMessage } from './protocol.ts';

/** How long to let a callee work on a request after its caller gave up, ms. */
const ORPHAN_LIVES_MS = 60_000;

/** Carries a request and its response across a link, subject to the link's faults. */
export class Exchange {
  readonly #network: Network;
  readonly #link: LinkConfig;
  readonly #request: WholeRequest;
  readonly #response: ServerResponse;
  readonly #message: ProxyMessage;
  readonly #draws: { request: Draws; response: Draws };
  readonly #giveUp = new AbortController();
  #interceptor: InterceptorState | undefined;

  /**
   * @param response the response to the caller
   * @param message the request's entry in the record, which this exchange keeps up to date
   */
  constructor(
    network: Network,
    link: LinkConfig,
    request: WholeRequest,
    response: ServerResponse,
    message: ProxyMessage,
  ) {
    this.#network = network;
    this.#link = link;
    this.#request = request;
    this.#response = response;
    this.#message = message;
    this.#draws = network.faults.drawFor(message.from, message.to);
    response.on('close', () => this.#callerClosed());
  }

  /** Forwards the request to the callee and the response back, unless a fault prevents it. Never throws. */
  async carry(): Promise<void> {
    const { faults } = this.#network;
    const { from, to } = this.#message;
    const effect = faults.effect(from, to, this.#draws.request);
    if (effect.lost) return this.#lose('request', effect.lost);
    this.#interceptor = faults.findInterceptor(from, to, this.#request.path, this.#request.body);
    const action = this.#interceptor?.interceptor.action;
    if (action === 'lose-request') {
      this.#caught();
      return this.#lose('request', 'lost');
    }
    if (action === 'reset') {
      this.#caught();
      this.#message.faults.push('connection reset');
      return this.#breakCaller('reset');
    }
    if (action === 'hold-request') await this.#hold('held');
    const end = await this.#travel(effect, this.#draws.request, 'delayed', from, to);
    if (end === 'dropped') return this.#lose('request', 'lost');
    if (faults.isCut(from, to)) return this.#lose('request', 'cut');
    if (action === 'fake-peer') return this.#askFakePeer();
    await this.#askCallee(action === 'duplicate');
  }

  async #askCallee(twice: boolean): Promise<void> {
    try {
      const first = this.#deliver(() => this.#arrive());
      if (twice) this.#deliverCopy();
      await this.#returnResponse(await first);
    } catch (error) {
      // However the connection to the callee failed, the caller's fails, too, as it would without a proxy.
      this.#notCaught();
      const isMalformed = (error as NodeJS.ErrnoException).code?.startsWith('HPE_');
      if (isMalformed) this.#message.faults.push('malformed response, or a wrong Content-Length');
      if (this.#message.outcome !== 'request-lost') this.#breakCaller(isMalformed ? 'reset' : 'unreachable');
    }
  }

  /** @param onConnected returns false if the link was cut while connecting */
  #deliver(onConnected: () => boolean): Promise<WholeResponse> {
    return deliver(new URL(this.#link.target), this.#request, { onConnected, signal: this.#giveUp.signal });
  }

  #arrive(): boolean {
    const { from, to } = this.#message;
    if (!this.#network.faults.isCut(from, to)) this.#noteDelivery();
    else this.#lose('request', 'cut');
    return this.#message.deliveredAt !== null;
  }

  #noteDelivery(): void {
    this.#message.deliveredAt = now();
    if (!this.#response.destroyed) return;
    this.#message.faults.push('delivered after the caller gave up');
    this.#limitOrphan();
  }

  /** Sends the second copy. Its response is only recorded. */
  #deliverCopy(): void {
    const { from, to, faults } = this.#message;
    this.#caught();
    faults.push('delivered twice');
    this.#deliver(() => !this.#network.faults.isCut(from, to)).then(
      (response) => faults.push(`the copy got a ${response.status}`),
      () => faults.push('the copy got no response'),
    );
  }

  async #askFakePeer(): Promise<void> {
    this.#caught();
    this.#noteDelivery();
    this.#message.faults.push('response from dsc');
    // The record has only the beginning of a long body.
    const whole = { ...this.#message, body: this.#request.body.toString() };
    const response = await this.#network.fakePeers.ask(whole);
    if (!response) return this.#breakCaller('reset');
    await this.#returnResponse(fakePeerResponse(response));
  }

  async #returnResponse(response: WholeResponse): Promise<void> {
    const { faults } = this.#network;
    const { from, to } = this.#message;
    this.#network.record.recordResponse(this.#message, response.status, response.body);
    const effect = faults.effect(to, from, this.#draws.response);
    const action = this.#interceptor?.interceptor.action;
    if (action === 'lose-response') {
      this.#caught();
      return this.#lose('response', 'lost');
    }
    if (effect.lost) return this.#lose('response', effect.lost);
    if (action === 'hold-response') await this.#hold('response held');
    await this.#travel(effect, this.#draws.response, 'response delayed', to, from);
    if (faults.isCut(to, from)) return this.#lose('response', 'cut');
    if (action === 'stall-response' && response.body.length > 0) return this.#stall(response);
    if (action === 'stall-response') this.#notCaught();
    this.#sendToCaller(response);
  }

  #stall({ status, statusText, headers, body }: WholeResponse): void {
    this.#caught();
    this.#lose('response', 'stalled halfway');
    this.#response.writeHead(status, statusText, [...headers, 'Connection', 'keep-alive']);
    this.#response.end(body.subarray(0, body.length >> 1));
  }

  #sendToCaller(response: WholeResponse): void {
    if (this.#response.destroyed) return;
    this.#response.sendDate = false;
    this.#response.writeHead(response.status, response.statusText, response.headers);
    this.#response.end(response.body);
    this.#message.returnedAt = now();
    this.#settle('responded');
  }

  async #hold(what: string): Promise<void> {
    const began = now();
    const index = this.#message.faults.push(what) - 1;
    const released = this.#network.pauses.hold(this.#interceptor!.id);
    this.#caught();
    await released;
    this.#message.faults[index] = `${what} for ${Math.round(now() - began)} ms`;
  }

  async #travel({ delayMs }: Effect, draws: Draws, what: string, from: string, to: string) {
    const ms = this.#network.travelMs(draws.travel) + delayMs;
    if (ms <= 0) return 'elapsed';
    const began = now();
    const index = this.#message.faults.length;
    this.#message.dueAt = began + ms;
    if (delayMs > 0) {
      this.#message.faults.push(`${what} ${Math.round(delayMs)} ms`);
      this.#message.delayMs = Math.max(this.#message.delayMs, Math.round(delayMs));
    }
    const end = await this.#network.pauses.delay(ms, from, to);
    if (end === 'elapsed') return end;
    this.#message.dueAt = now();
    if (delayMs > 0) this.#message.faults[index] = `${what} ${Math.round(this.#message.dueAt - began)} ms`;
    return end;
  }

  /** Loses the request or the response, so that the caller waits in vain. */
  #lose(what: 'request' | 'response', how: 'cut' | 'lost' | 'stalled halfway'): void {
    if (how === 'cut') this.#message.faults.push(what === 'request' ? 'cut' : 'response cut');
    else this.#message.faults.push(`${what} ${how}`);
    this.#message.outcome = what === 'request' ? 'request-lost' : 'response-lost';
    this.#notCaught();
    const { from, to } = this.#message;
    const direction: [string, string] = what === 'request' ? [from, to] : [to, from];
    this.#network.fallSilent(this.#response.req.socket, ...direction);
  }

  #breakCaller(outcome: MessageOutcome): void {
    // Even if the caller has given up, the record has to say that its request will never arrive.
    if (this.#message.deliveredAt === null) this.#message.outcome = outcome;
    else this.#settle(outcome);
    this.#response.req.socket.resetAndDestroy();
  }

  #caught(): void {
    this.#interceptor!.caught.push(this.#message.seq);
  }

  /** The message was lost before the interceptor could act, so the interceptor can catch another one. */
  #notCaught(): void {
    if (this.#interceptor && !this.#interceptor.caught.includes(this.#message.seq)) this.#interceptor.taken--;
    this.#interceptor = undefined;
  }

  #callerClosed(): void {
    if (this.#response.writableEnded) return;
    this.#settle('abandoned');
    if (this.#message.deliveredAt !== null) this.#limitOrphan();
  }

  /** A delivered request can't be taken back. The callee can still handle it, but not forever. */
  #limitOrphan(): void {
    setTimeout(() => this.#giveUp.abort(), ORPHAN_LIVES_MS).unref();
  }

  #settle(outcome: MessageOutcome): void {
    if (this.#message.outcome === 'waiting') this.#message.outcome = outcome;
  }
}

function fakePeerResponse({ status, body }: FakePeerResponse): WholeResponse {
  const bytes = Buffer.from(body === undefined ? '' : JSON.stringify(body));
  const headers = ['Content-Type', 'application/json', 'Content-Length', String(bytes.length)];
  return { status, statusText: '', headers, body: bytes };
}
