/** Carries out a scenario's steps, and remembers what clients have seen. Pages, virtual time, and live nodes all use it. */
import type { ChatUser, ClientCall, ClientHistory } from '../course/incidents/incident.ts';
import { parseBody } from '../machine/parse-body.ts';
import type { Fault } from '../stack/faults/fault.ts';
import type { Interceptor } from '../stack/proxy/protocol.ts';
import type { Screen } from './chat-screen.ts';
import type { Request } from './request-items.ts';
import { type Action, CLIENT, type Participants } from './step.ts';

/** Like a browser with a cookie, the client sends this header back. */
const SESSION_TOKEN = 'x-session-token';

/** How long the client waits for a response, ms. That's longer than any node waits for another. */
export const CALL_WITHIN_MS = 12_000;

/** What a cluster has to offer. Its nodes and its people have the same kinds of faults. */
export interface Driver extends Participants {
  /** In ms. */
  now(): number;
  inject(fault: Fault): Promise<unknown>;
  heal(): Promise<unknown>;
  resume(name: string): Promise<unknown>;
  /** Kills all of them before it starts any. */
  restart(names: readonly string[], wipe: boolean): Promise<unknown>;
  fireElectionTimer(node: string): void;
  intercept(interceptor: Interceptor): unknown;
  /**
   * @param isReplyLost whether the client won't get the response, so that a figure can show its loss
   * @returns undefined if no response arrives
   */
  send(
    node: string,
    request: Request,
    isReplyLost: boolean,
  ): Promise<{ status: number; headers: Record<string, unknown>; body: unknown } | undefined>;
  say(person: string, text: string): void;
  /** @returns undefined if their program isn't running */
  screenOf(person: string): Promise<Screen | undefined>;
}

export class Runner {
  readonly #driver: Driver;
  readonly #calls: ClientCall[] = [];
  readonly #said: { person: string; text: string }[] = [];
  /** The faults that are still active, each with the time at which it began, ms. */
  #faults: { fault: Fault; at: number }[] = [];
  /** The nodes whose next reply to the client gets lost, each with the beginning of that request's path. */
  readonly #repliesToLose = new Map<string, string>();
  #token: string | undefined;

  constructor(driver: Driver) {
    this.#driver = driver;
  }

  /** Doesn't wait for a call's response. @returns for a call, a promise that resolves when it has ended */
  async perform(action: Action): Promise<{ call?: Promise<ClientCall> }> {
    const driver = this.#driver;
    switch (action.kind) {
      case 'call':
        return { call: this.#call(action.node, action.request) };
      case 'fault':
        this.#faults.push({ fault: action.fault, at: driver.now() });
        await driver.inject(action.fault);
        break;
      case 'heal':
        this.#endFaults(({ kind }) => kind !== 'kill');
        this.#repliesToLose.clear();
        await driver.heal();
        break;
      case 'resume':
        this.#endFaults((fault) => fault.kind === 'pause' && fault.node === action.name);
        await driver.resume(action.name);
        break;
      case 'restart':
        await this.#restart(action.names, action.wipe);
        break;
      case 'power-cut':
        // In virtual time, a node that's killed loses whatever it hasn't synced.
        await this.#restart(driver.nodes, false);
        break;
      case 'timeout':
        driver.fireElectionTimer(action.node);
        break;
      case 'lose-reply':
        if (action.to === CLIENT) this.#repliesToLose.set(action.from, action.path);
        else await driver.intercept(interceptorFor(action));
        break;
      case 'say':
        this.#said.push(action);
        driver.say(action.person, action.text);
    }
    return {};
  }

  async seen(): Promise<ClientHistory> {
    const now = this.#driver.now();
    const people: ChatUser[] = [];
    for (const name of this.#driver.people) {
      const screen = await this.#driver.screenOf(name);
      people.push({
        name,
        said: this.#said.filter(({ person }) => person === name).map(({ text }) => text),
        unsent: screen?.unsent ?? [],
        shown: screen?.messages ?? [],
        present: screen?.state === 'joined' ? screen.present : [],
        goneMs: now - (this.#faults.find(({ fault }) => silencedBy(fault) === name)?.at ?? now),
      });
    }
    return { calls: this.#calls, people };
  }

  /** The replies to the client that are still waiting to be lost. */
  get repliesToLose(): Interceptor[] {
    return [...this.#repliesToLose].map(([from, path]) =>
      interceptorFor({ kind: 'lose-reply', from, to: CLIENT, path }),
    );
  }

  #endFaults(hasEnded: (fault: Fault) => boolean): void {
    this.#faults = this.#faults.filter(({ fault }) => !hasEnded(fault));
  }

  async #restart(names: readonly string[], wipe: boolean): Promise<void> {
    this.#endFaults(
      (fault) => (fault.kind === 'kill' || fault.kind === 'pause') && names.includes(fault.node),
    );
    await this.#driver.restart(names, wipe);
  }

  async #call(node: string, request: Request): Promise<ClientCall> {
    const headers = { ...(this.#token && { [SESSION_TOKEN]: this.#token }), ...request.headers };
    const [path = ''] = request.path.split('?');
    const call: ClientCall = {
      node,
      method: request.method,
      path,
      headers,
      body: parseBody(request.body ?? ''),
      sentAt: this.#driver.now(),
      isDuringOutage: this.#faults.some(({ fault }) => fault.kind === 'partition' || silencedBy(fault)),
    };
    this.#calls.push(call);
    const pathToLose = this.#repliesToLose.get(node);
    const isLost = pathToLose !== undefined && path.startsWith(pathToLose);
    if (isLost) this.#repliesToLose.delete(node);
    const response = await this.#driver.send(node, { ...request, headers }, isLost);
    if (!response || isLost) return call;
    call.response = { status: response.status, body: response.body, at: this.#driver.now() };
    const token = Number(response.headers[SESSION_TOKEN]);
    if (token > Number(this.#token ?? 0)) this.#token = String(token);
    return call;
  }
}

/** What loses the next reply from one node to another. */
export function interceptorFor({ from, to, path }: Action & { kind: 'lose-reply' }): Interceptor {
  return { from: to, to: from, path, action: 'lose-response', times: 1 };
}

/** The name of the node or the person that can no longer be heard. */
function silencedBy(fault: Fault): string | undefined {
  if (fault.kind === 'cut') return fault.from;
  return fault.kind === 'kill' || fault.kind === 'pause' || fault.kind === 'isolate' ? fault.node : undefined;
}
