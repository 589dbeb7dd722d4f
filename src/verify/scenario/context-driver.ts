/** Lets a scenario's runner use a check context, in virtual time or on live nodes. */

import type { Person } from '../../scenario/chat-person.ts';
import type { Request } from '../../scenario/request-items.ts';
import { CALL_WITHIN_MS, type Driver } from '../../scenario/runner.ts';
import { definitionOf, type Fault } from '../../stack/faults/fault.ts';
import type { DirectedRule, Interceptor } from '../../stack/proxy/protocol.ts';
import type { CheckContext, ProxyView } from '../check.ts';

/** A node's response to `GET /health`, or why there's none. */
export interface Health {
  node: string;
  status: 'running' | 'paused' | 'dead' | 'not responding';
  role?: string;
  term?: number;
  leader?: string | null;
}

export class ContextDriver implements Driver {
  readonly nodes: readonly string[];
  readonly people: readonly string[];
  /** The interceptor that was set most recently. */
  lastInterceptor: Awaited<ReturnType<ProxyView['intercept']>> | undefined;
  readonly #context: CheckContext;
  readonly #people: ReadonlyMap<string, Person>;
  readonly #paused = new Set<string>();
  readonly #killed = new Set<string>();
  #cuts: DirectedRule[] = [];

  constructor(context: CheckContext, people: ReadonlyMap<string, Person>) {
    this.nodes = context.services;
    this.people = [...people.keys()];
    this.#context = context;
    this.#people = people;
  }

  /** Whether any link is cut right now. */
  get hasCuts(): boolean {
    return this.#cuts.length > 0;
  }

  now(): number {
    return performance.now();
  }

  async inject(fault: Fault): Promise<void> {
    const definition = definitionOf(fault);
    const [person] = definition.nodes(fault).flatMap((name) => this.#people.get(name) ?? []);
    if (person) return person.suffer(fault);
    if ('rules' in definition)
      this.#cuts.push(...definition.rules(fault, this.nodes).filter(({ cut, loss }) => cut || loss === 1));
    if (fault.kind === 'pause' && this.#killed.has(fault.node)) return;
    if (fault.kind === 'pause') this.#paused.add(fault.node);
    if (fault.kind === 'kill') {
      this.#paused.delete(fault.node);
      this.#killed.add(fault.node);
    }
    await this.#context.faults.inject(fault);
  }

  async heal(): Promise<void> {
    this.#cuts = [];
    this.#paused.clear();
    for (const person of this.#people.values()) person.heal();
    await this.#context.faults.heal();
  }

  async resume(name: string): Promise<void> {
    this.#people.get(name)?.heal();
    if (this.#paused.delete(name)) await this.#context.faults.resume(name);
  }

  async restart(names: readonly string[], wipe: boolean): Promise<void> {
    for (const name of names) this.#people.get(name)?.restart();
    const nodes = names.filter((name) => this.nodes.includes(name));
    await Promise.all(nodes.map((node) => this.inject({ kind: 'kill', node })));
    await Promise.all(nodes.map((node) => this.#context.faults.restart(node, { wipe })));
    for (const node of nodes) this.#killed.delete(node);
  }

  fireElectionTimer(node: string): void {
    this.#context.virtual!.fireElectionTimer(node);
  }

  async intercept(interceptor: Interceptor) {
    this.lastInterceptor = await this.#context.proxy.intercept(interceptor);
    return this.lastInterceptor;
  }

  async send(node: string, { method, path, headers, body }: Request) {
    const options = {
      headers,
      timeoutMs: this.#context.scaleTimeout(CALL_WITHIN_MS),
      ...(body && { raw: body }),
    };
    const escaped = path.replace(/[^!-~]+/g, encodeURIComponent);
    return (await this.#context.node(node).try(method, escaped, undefined, options)).response;
  }

  say(person: string, text: string): void {
    this.#people.get(person)?.say(text);
  }

  async screenOf(person: string) {
    return this.#people.get(person)?.screen;
  }

  /** Asks all nodes for their roles. */
  health(): Promise<Health[]> {
    const ask = async (node: string): Promise<Health> => {
      if (this.#paused.has(node)) return { node, status: 'paused' };
      const { response, silence } = await this.#context.node(node).try('GET', '/health');
      if (response) return { ...response.body, node, status: 'running' };
      return { node, status: silence.kind === 'timeout' ? 'not responding' : 'dead' };
    };
    return Promise.all(this.nodes.map(ask));
  }

  /** The leader that can reach a majority, once all nodes that it can reach follow it. */
  async settledLeader(): Promise<string | undefined> {
    const running = (await this.health()).filter(({ status }) => status === 'running');
    const isCut = (one: string, other: string) =>
      this.#cuts.some(({ from, to }) => from === one && to === other);
    return running.find(({ node, role, term }) => {
      const reached = running.filter((other) => !isCut(node, other.node) && !isCut(other.node, node));
      const isFollowed = reached.every((other) => other.term === term && other.leader === node);
      return role === 'leader' && reached.length > this.nodes.length / 2 && isFollowed;
    })?.node;
  }
}
