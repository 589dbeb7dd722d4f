import { NoAnswer } from '../shared/rpc-client.ts';
import type { Trace } from '../shared/trace.ts';
import { type RaftNode, step } from './core.ts';
import type { Effects } from './effects.ts';
import { dropOlderRequests, FlowControl } from './flow-control.ts';
import type { Input } from './inputs.ts';
import type { Command, LogEntry, RaftMessage } from './messages.ts';
import type { RaftSettings } from './settings.ts';
import { StateMachine } from './state-machine.ts';
import type { RaftStorage } from './storage.ts';
import { type Committed, WaitingClients } from './waiting-clients.ts';

/** An input that's waiting for its turn, and the caller that's waiting for its effects. */
interface Arrival {
  input: Input;
  carriedOut(effects: Effects): void;
  failed(error: unknown): void;
}

/** An input that the core has handled. */
interface Step {
  arrival: Arrival;
  effects: Effects;
}

/**
 * What surrounds the core: the clock, the network, the disk, and randomness. It passes inputs to the core and
 * carries out the effects.
 */
export class Shell {
  /** The core's state. Read it, but don't change it. */
  readonly node: RaftNode;
  readonly #storage: RaftStorage;
  readonly #send: (message: RaftMessage) => Promise<RaftMessage>;
  readonly #settings: RaftSettings;
  readonly #trace: Trace;
  // @since 9
  readonly #clients: WaitingClients;
  readonly #flowControl = new FlowControl();
  // @end
  // @since 10
  readonly stateMachine = new StateMachine();
  #reads = new Map<number, (confirmed: boolean) => void>();
  #lastReadId = 0;
  // @end
  #arrivals: Arrival[] = [];
  #working = false;
  #stopped = false;
  #electionTimer: NodeJS.Timeout | undefined;
  #heartbeats: NodeJS.Timeout | undefined;
  #traced = '';

  /** @param send sends a request to another node, and resolves with its response or rejects with NoAnswer */
  constructor(
    node: RaftNode,
    storage: RaftStorage,
    send: (message: RaftMessage) => Promise<RaftMessage>,
    settings: RaftSettings,
    trace: Trace,
  ) {
    this.node = node;
    this.#storage = storage;
    this.#send = send;
    this.#settings = settings;
    this.#trace = trace;
    // @since 9
    this.#clients = new WaitingClients(settings.requestTimeoutMs);
    // @end
  }

  /** Starts the timers, and waits for a leader. */
  start(): void {
    this.#waitForLeader();
    this.#heartbeats = setInterval(() => {
      if (this.node.state === 'leader') this.#happened({ type: 'heartbeatTimeout' });
    }, this.#settings.heartbeatMs);
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#electionTimer);
    clearInterval(this.#heartbeats);
  }

  /** Handles a request from another node and returns the response. */
  receive(message: RaftMessage): Promise<RaftMessage | null> {
    return new Promise((resolve, reject) => {
      this.#arrive({ type: 'request', message }, ({ reply }) => resolve(reply), reject);
    });
  }

  // @since 9
  /**
   * Adds a command to the log, and waits until it's committed and applied.
   *
   * @returns null if this node doesn't lead, in which case nothing happened
   * @throws HttpError 504 `timeout` if the command might be lost
   */
  propose(command: Command): Promise<Committed | null> {
    return new Promise((resolve, reject) => {
      const carriedOut = ({ proposed }: Effects) =>
        resolve(proposed === null ? null : this.#clients.waitFor(proposed));
      this.#arrive({ type: 'propose', command }, carriedOut, reject);
    });
  }

  // @end
  // @since 10
  /** Whether reading the state machine now would be linearizable. False if in doubt. */
  confirmRead(): Promise<boolean> {
    this.#lastReadId += 1;
    const id = this.#lastReadId;
    return new Promise((resolve, reject) => {
      const settle = (confirmed: boolean) => {
        clearTimeout(timer);
        this.#reads.delete(id);
        resolve(confirmed);
      };
      const timer = setTimeout(() => settle(false), this.#settings.requestTimeoutMs);
      this.#reads.set(id, settle);
      this.#arrive({ type: 'read', id }, () => {}, reject);
    });
  }

  // @end
  /** Resolves when everything in the current state is on disk. */
  sync(): Promise<void> {
    return this.#storage.sync();
  }

  #arrive(input: Input, carriedOut: Arrival['carriedOut'], failed: Arrival['failed']): void {
    if (this.#stopped) return;
    this.#arrivals.push({ input, carriedOut, failed });
    if (!this.#working) void this.#work();
  }

  /** Handles an input that no caller is waiting for. */
  #happened(input: Input): void {
    const failed = (error: unknown) => console.error(error);
    this.#arrive(input, () => {}, failed);
  }

  // ANCHOR: raft-shell
  /**
   * Passes everything that has arrived to the core, and carries out the effects, starting with what must be
   * on disk. Inputs that arrive during the disk write are handled next, all together, so that they need only
   * one more write.
   */
  async #work(): Promise<void> {
    this.#working = true;
    while (this.#arrivals.length > 0) {
      // @since 10
      // Reads don't wait for the disk. Without this pause, each of them would be a batch of its own.
      await new Promise((resolve) => setImmediate(resolve));
      // @end
      const steps = this.#stepAll(this.#arrivals.splice(0));
      dropOlderRequests(steps.map(({ effects }) => effects)); // @since 10
      if (steps.some(({ effects }) => effects.persist)) this.#storage.save(this.node);
      await this.#storage.sync();
      for (const { arrival, effects } of steps) this.#carryOut(arrival, effects);
      // @since 9
      if (this.node.state !== 'leader') this.#clients.abandon();
      // @end
      this.#traceState();
    }
    this.#working = false;
  }

  #carryOut(arrival: Arrival, effects: Effects): void {
    arrival.carriedOut(effects);
    for (const message of effects.send) void this.#ask(message);
    if (effects.resetElectionTimer) this.#waitForLeader();
    // @since 9
    for (const entry of effects.apply) this.#apply(entry);
    // @end
    // @since 10
    for (const { id, confirmed } of effects.reads) this.#reads.get(id)?.(confirmed);
    // @end
  }
  // ANCHOR_END: raft-shell

  /** Whatever restarts the election timer also cancels it for now, because a slow disk isn't a silent leader. */
  #stepAll(arrivals: Arrival[]): Step[] {
    const steps: Step[] = [];
    const isRestarted = () => steps.some(({ effects }) => effects.resetElectionTimer);
    for (const arrival of arrivals) {
      if (arrival.input.type === 'electionTimeout' && isRestarted()) continue;
      // The node might have stepped down since the timer fired.
      if (arrival.input.type === 'heartbeatTimeout' && this.node.state !== 'leader') continue;
      steps.push(...this.#step(arrival));
    }
    if (isRestarted()) clearTimeout(this.#electionTimer);
    return steps;
  }

  #step(arrival: Arrival): Step[] {
    try {
      return [{ arrival, effects: step(this.node, arrival.input) }];
    } catch (error) {
      if (arrival.input.type === 'electionTimeout') this.#waitForLeader();
      arrival.failed(error);
      return [];
    }
  }

  /** A lost request isn't sent again, because the next heartbeat or election repeats it. */
  async #ask(message: RaftMessage): Promise<void> {
    message = this.#flowControl.limit(message); // @since 9
    try {
      const answer = await this.#send(message);
      this.#flowControl.ended(message, 'response'); // @since 9
      this.#happened({ type: 'response', sent: message, message: answer });
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      this.#flowControl.ended(message, 'silence'); // @since 9
    }
  }

  // ANCHOR: raft-election-timer
  /** Restarts the election timer. The time is random, so that two elections rarely start at once. */
  #waitForLeader(): void {
    clearTimeout(this.#electionTimer);
    if (this.#stopped) return;
    const { electionMinMs, electionMaxMs } = this.#settings;
    const timeoutMs = electionMinMs + Math.random() * (electionMaxMs - electionMinMs);
    this.#electionTimer = setTimeout(this.electionTimerFired, timeoutMs);
  }

  /** The book's figures recognize the election timer by this name. */
  readonly electionTimerFired = () => this.#happened({ type: 'electionTimeout' });
  // ANCHOR_END: raft-election-timer

  // @since 9
  #apply(entry: LogEntry): void {
    const { index, term } = entry;
    this.#trace.event('apply', { index, term });
    this.#trace.say(`applies entry ${index} from term ${term}`);
    // @since 10
    try {
      const outcome = this.stateMachine.apply(entry);
      this.#clients.committed({ index, term, outcome });
    } catch (error) {
      console.error(error);
      this.#clients.failed(index, error);
    }
    // ~ this.#clients.committed({ index, term });
    // @end
  }

  // @end
  #traceState(): void {
    const { state, currentTerm, leader } = this.node;
    const seen = `${state} ${currentTerm} ${leader}`;
    if (seen === this.#traced) return;
    this.#traced = seen;
    this.#trace.role(state, currentTerm, leader);
  }
}
