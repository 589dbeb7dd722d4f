/** Carries requests and responses between nodes. Until the faults end, it loses, delays, and repeats them. */
import type { RunEvent } from '../../src/verify/authoring.ts';
import { oneOf } from '../shared/rng.ts';
import { LONG_MS, TIMES } from './mix.ts';
import type { Call, Cluster, Node, Request, Response } from './node.ts';
import type { RuleChecker } from './rules.ts';

/** A node that has this many requests on their way gets no more. That ends a leader's burst, but not a loop. */
const MAX_BACKLOG = 40;

export class Network {
  readonly #cluster: Cluster;
  readonly #rules: RuleChecker;
  /** By sender and receiver: when the link works again, ms. */
  readonly #cutUntil = new Map<string, number>();
  /** The responses that are held back. */
  #held: Call[] = [];

  constructor(cluster: Cluster, rules: RuleChecker) {
    this.#cluster = cluster;
    this.#rules = rules;
  }

  /** @param onEnd gets the response, or undefined for an error. After a loss, it's never called. */
  send(sender: Node, request: Request, onEnd: NonNullable<Call['onEnd']>): void {
    const cluster = this.#cluster;
    if ((cluster.nodes.get(request.to)?.backlog ?? 0) >= MAX_BACKLOG) return;
    this.#rules.observe(sender);
    const call = this.#record(sender, request, onEnd);
    this.#rules.onSend(sender, request);
    const ms = this.#requestMs(call);
    this.#deliver(call, ms);
    if (!cluster.happens(cluster.mix.duplicates)) return;
    const copy = this.#record(sender, request, undefined);
    copy.event.faults.push('a copy');
    // Often, the copy arrives while the original is waiting for the disk.
    this.#deliver(
      copy,
      ms !== undefined && cluster.happens(0.7) ? ms + cluster.upTo(1) : this.#requestMs(copy),
    );
  }

  /** @param response undefined for an error */
  respond(node: Node, call: Call, response: Response | undefined): void {
    const { event, sender } = call;
    const { host, mix } = this.#cluster;
    call.response = response;
    Object.assign(event, { response: response?.body ?? null, outcome: 'responded', changedAt: host.now });
    if (response) this.#rules.onRespond(node, call, response);
    const ms = this.#travelMs(node.id, sender.id);
    event.outcome = ms === undefined ? 'response-lost' : 'waiting';
    if (ms === undefined) return;
    if (this.#cluster.happens(mix.holds)) this.#held.push(call);
    else sender.process.after(ms, () => this.#return(call));
  }

  /** Lets each response that's held for this node arrive, with this probability. */
  release(node: Node, probability: number): void {
    if (probability === 0) return;
    const released = this.#held.filter(({ sender }) => sender === node && this.#cluster.happens(probability));
    this.#held = this.#held.filter((call) => !released.includes(call));
    for (const call of released) node.process.after(this.#cluster.upTo(2), () => this.#return(call));
  }

  /** Nothing gets from these senders to these receivers for this many ms. */
  cut(senders: readonly string[], receivers: readonly string[], ms: number): void {
    for (const from of senders) {
      for (const to of receivers) this.#cutUntil.set(`${from} ${to}`, this.#cluster.host.now + ms);
    }
  }

  /** See `RunNote.fields`. */
  cuts(): (string | number | null)[][] {
    return [...this.#cutUntil].map(([link, until]) => [
      ...link.split(' '),
      until === Infinity ? null : until,
    ]);
  }

  heal(): void {
    this.#cutUntil.clear();
  }

  #record(sender: Node, request: Request, onEnd: Call['onEnd']): Call {
    const { host, events } = this.#cluster;
    const event: RunEvent = {
      type: 'message',
      at: host.now,
      from: sender.id,
      to: request.to,
      request: request.body,
      outcome: 'waiting',
      changedAt: host.now,
      faults: [],
    };
    return { request, sender, onEnd, event, number: events.push(event) };
  }

  /** @param ms how long it takes; undefined if it's lost */
  #deliver(call: Call, ms: number | undefined): void {
    const { request, sender, event } = call;
    const { host, mix, nodes } = this.#cluster;
    const receiver = nodes.get(request.to);
    if (ms === undefined) {
      event.outcome = 'request-lost';
    } else if (!receiver) {
      event.outcome = 'unreachable';
      sender.process.after(ms, () => call.onEnd?.(undefined));
    } else {
      if (ms > mix.latencyMs + 1) event.faults.push(`delayed ${Math.round(ms)} ms`);
      receiver.backlog += 1;
      receiver.process.after(ms, () => {
        receiver.backlog -= 1;
        event.changedAt = host.now;
        this.#rules.onRequest(receiver, call);
        receiver.protocol.receive(call);
      });
    }
  }

  #return(call: Call): void {
    const { event, response, onEnd } = call;
    const { host, mix } = this.#cluster;
    if (!onEnd || host.now - event.at >= mix.rpcTimeoutMs) return;
    Object.assign(event, { outcome: 'responded', changedAt: host.now });
    if (response) this.#rules.onResponse(call, response);
    onEnd(response);
  }

  #requestMs({ sender, request }: Call): number | undefined {
    const cluster = this.#cluster;
    const ms = this.#travelMs(sender.id, request.to);
    if (ms === undefined || request.kind !== 'vote') return ms;
    if (cluster.mix.hasComebacks && this.#rules.isNewcomer(sender) && cluster.happens(0.8)) return undefined;
    return cluster.happens(cluster.mix.slowVotes) ? cluster.upTo(TIMES.electionMinMs) : ms;
  }

  /** @returns undefined if the message is lost */
  #travelMs(from: string, to: string): number | undefined {
    const cluster = this.#cluster;
    const { host, mix } = cluster;
    if ((this.#cutUntil.get(`${from} ${to}`) ?? 0) > host.now || cluster.happens(mix.losses))
      return undefined;
    if (cluster.happens(mix.delays)) return cluster.upTo(oneOf(host, [TIMES.heartbeatMs, LONG_MS]));
    return cluster.upTo(cluster.phase === 'faults' ? mix.latencyMs : 2);
  }
}
