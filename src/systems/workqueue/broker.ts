import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { TimerView } from '../display.ts';
import { parseMessage } from '../message.ts';
import type { PolledCluster } from '../probe.ts';
import type { Inside, Inspector } from '../system.ts';
import { ALL_STATUSES, BROKER, QueueProbe, type QueueView, type Task } from './tasks.ts';

/** Times are epoch ms. */
interface Lease {
  worker: string;
  since: number;
  until: number;
}

/**
 * Knows a broker's tasks from its disk, and its leases from its responses. Asking it would change the run, because it
 * writes to its disk before it responds.
 */
export class BrokerInspector implements Inspector<QueueView> {
  readonly #inside: Inside;
  readonly #probe = new QueueProbe();
  readonly #leaseMs: number;
  /** The last lease of each task that's in progress. */
  readonly #leases = new Map<string, Lease>();

  constructor(inside: Inside) {
    this.#inside = inside;
    this.#leaseMs = Number(inside.services[0]!.environment.LEASE_MS);
  }

  handle(message: ProxyMessage): void {
    const { path, respondedAt: since } = message;
    if (!/^\/(lease|task)/.test(path) || since === null) return;
    const { response } = parseMessage(message);
    const { id, status, worker } = response.task ?? response;
    if (!id || !status) return;
    const until = response.expiresAt ?? since + this.#leaseMs;
    if (status === 'processing') this.#leases.set(id, { worker, since, until });
    else this.#leases.delete(id);
  }

  /** A timer for each lease that hasn't run out. */
  timers(): TimerView[] {
    const running = [...this.#leases.values()].filter(
      (lease) => !this.#isVoid(lease) && lease.until > this.#inside.now(),
    );
    return running.map(({ worker, until }) => ({ node: worker, at: until, maxMs: this.#leaseMs }));
  }

  /** The probe's requests are answered from `broker.log`, which `solutions/workqueue/journal.ts` writes. */
  async poll(cluster: PolledCluster): Promise<QueueView> {
    const records = await this.#inside.journal(BROKER);
    const latest = new Map(records.map(({ task }): [string, Task] => [task.id, task]));
    const tasks = [...latest.values()].map((task) => this.#asOfNow(task));
    return this.#probe.poll({
      ...cluster,
      asker: { ask: async <T>(_: string, path: string) => responseTo(path, tasks) as T },
    });
  }

  /** A task whose lease has run out is pending again, but the broker writes that down only with its next change. */
  #asOfNow(task: Task): Task {
    if (task.status !== 'processing') return task;
    const lease = this.#leases.get(task.id);
    if (!lease || this.#isVoid(lease)) return { ...task, status: 'pending' };
    return lease.until > this.#inside.now()
      ? task
      : { ...task, status: 'pending', retries: Number(task.retries) + 1 };
  }

  /** After a crash, all earlier leases are void. */
  #isVoid({ since }: Lease): boolean {
    return since <= this.#inside.exitedAt(BROKER);
  }
}

/** What a broker with these tasks responds to `GET /stats`, `GET /tasks?status=`, and `GET /task/<id>`. */
function responseTo(path: string, tasks: readonly Task[]): unknown {
  const withStatus = (status: string) => tasks.filter((task) => task.status === status);
  if (path === '/stats')
    return Object.fromEntries(ALL_STATUSES.map((status) => [status, withStatus(status).length]));
  const status = /status=(\w+)/.exec(path)?.[1];
  return status ? withStatus(status) : tasks.find(({ id }) => path === `/task/${encodeURIComponent(id)}`);
}
