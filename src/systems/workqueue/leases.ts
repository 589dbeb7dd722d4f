import type { WireMessage } from '../../stack/wire/protocol.ts';
import { parseBody } from '../message.ts';
import type { TimerView } from '../system.ts';

interface Lease {
  worker: string;
  /** Epoch ms. */
  until: number;
}

/** What the broker responds to a worker: a task, or a task with its new lease. */
interface Told {
  task?: Told;
  id?: string;
  status?: string;
  worker?: string;
  expiresAt?: number;
}

/** The leases that a broker has given out, according to its responses. */
export class Leases {
  readonly #leaseMs: number;
  /** The last lease of each task that's in progress. */
  readonly #byTask = new Map<string, Lease>();

  /** @param leaseMs how long a lease lasts */
  constructor(leaseMs: number) {
    this.#leaseMs = leaseMs;
  }

  /** Call it with each message, once the broker has responded. */
  note({ path, response, respondedAt }: WireMessage): void {
    if (!/^\/(lease|task)/.test(path) || respondedAt === null) return;
    const told = Object(parseBody(response ?? '')) as Told;
    const { id, status, worker } = told.task ?? told;
    if (!id || !status) return;
    const until = told.expiresAt ?? respondedAt + this.#leaseMs;
    if (status === 'processing') this.#byTask.set(id, { worker: worker!, until });
    else this.#byTask.delete(id);
  }

  /** After a crash, all leases are void. */
  clear(): void {
    this.#byTask.clear();
  }

  of(task: string): Lease | undefined {
    return this.#byTask.get(task);
  }

  /** A timer for each lease that hasn't run out. @param now epoch ms */
  timers(now: number): TimerView[] {
    const running = [...this.#byTask.values()].filter(({ until }) => until > now);
    return running.map(({ worker, until }) => ({ node: worker, at: until, maxMs: this.#leaseMs }));
  }
}
