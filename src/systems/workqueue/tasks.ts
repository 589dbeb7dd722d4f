import type { SystemTable } from '../display.ts';
import type { Asker, PolledCluster, Probe } from '../probe.ts';

/** The broker's name, and its role. */
export const BROKER = 'broker';

export const ALL_STATUSES = ['pending', 'processing', 'completed', 'failed'] as const;

/** Session 2. */
export interface QueueView {
  kind: 'queue';
  /** False if the broker didn't respond, in which case nothing is known. */
  responds: boolean;
  stats: Record<(typeof ALL_STATUSES)[number], number>;
  /** The latest tasks of each status, oldest first. */
  tasks: Task[];
}

export interface Task {
  id: string;
  status: string;
  retries: number;
  worker?: string;
}

const STATUSES = ['pending', 'processing', 'failed'] as const;
const MAX_PER_STATUS = 8;
const MAX_COMPLETED = 12;

/**
 * If there are at most this many completed tasks, requests all of them, because the broker lists the oldest
 * first.
 */
const FEW_COMPLETED = 200;

/** How many tasks to request by id once they're no longer listed. */
const MAX_FOLLOWED = 8;

/**
 * Counts the tasks, and shows some of them. If there are many, it follows the ones it has shown until they're
 * done.
 */
export class QueueProbe implements Probe<QueueView> {
  readonly askGivenCodeOnly = false;
  #before: Task[] = [];
  /** The tasks that were completed last. */
  #completed: Task[] = [];
  /** How many tasks were completed when it last polled. */
  #count = 0;

  async poll({ nodes, asker }: PolledCluster): Promise<QueueView> {
    const broker = nodes.find(({ role, name, responds }) => responds && (role ?? name) === BROKER)?.name;
    const stats = broker && (await asker.ask<QueueView['stats']>(broker, '/stats'));
    if (!broker || !stats) return { kind: 'queue', responds: false, stats: NONE, tasks: [] };
    const lists = await Promise.all(
      STATUSES.map((status) =>
        asker.ask<Task[]>(broker, `/tasks?status=${status}&limit=${MAX_PER_STATUS}`, status),
      ),
    );
    const present = lists.flatMap((list) => (Array.isArray(list) ? list.map(condensed) : []));
    if (stats.completed > FEW_COMPLETED) await this.#follow(broker, present, asker);
    else if (stats.completed !== this.#count) await this.#listCompleted(broker, asker);
    this.#count = stats.completed;
    this.#before = present;
    const { pending = 0, processing = 0, completed = 0, failed = 0 } = stats;
    return {
      kind: 'queue',
      responds: true,
      stats: { pending, processing, completed, failed },
      tasks: [...present, ...this.#completed],
    };
  }

  async #listCompleted(broker: string, asker: Asker): Promise<void> {
    const list = await asker.ask<Task[]>(
      broker,
      `/tasks?status=completed&limit=${FEW_COMPLETED}`,
      'completed',
    );
    if (Array.isArray(list)) this.#completed = list.slice(-MAX_COMPLETED).map(condensed);
  }

  /** A task that's no longer in any list is most likely done. */
  async #follow(broker: string, present: readonly Task[], asker: Asker): Promise<void> {
    const seen = new Set(present.map(({ id }) => id));
    const gone = this.#before.filter(({ id }) => !seen.has(id)).slice(0, MAX_FOLLOWED);
    const found = await Promise.all(
      gone.map(({ id }) => asker.ask<Task>(broker, `/task/${encodeURIComponent(id)}`, 'task')),
    );
    const done = found.flatMap((task) => (task?.status === 'completed' ? [condensed(task)] : []));
    const known = this.#completed.filter(({ id }) => !seen.has(id) && !done.some((task) => task.id === id));
    this.#completed = [...known, ...done].slice(-MAX_COMPLETED);
  }
}

/** The tasks, each in the row of its status, so that you can see them move. */
export function queueTable({ responds, stats, tasks }: QueueView): SystemTable {
  const title = 'Tasks';
  const heads = ['Status', 'Count', ''];
  if (!responds) return { title, about: "The broker isn't listing its tasks.", heads, rows: [] };
  const item = ({ id, status, worker, retries }: Task) => {
    const where = status === 'processing' && worker ? ` at ${worker}` : '';
    return { text: `${shortId(id)}${where}${retries > 0 ? ` (retry ${retries})` : ''}`, title: id };
  };
  const rows = ALL_STATUSES.map((status) => [
    status,
    stats[status],
    tasks
      .filter((task) => task.status === status)
      .map(item)
      .reverse(),
  ]);
  return { title, about: 'Newest first', heads, rows };
}

/** Keeps only the end of a long id, which is what differs between tasks of the same producer. */
function shortId(id: string): string {
  return id.length > 8 ? `…${id.slice(-6)}` : id;
}

const NONE = { pending: 0, processing: 0, completed: 0, failed: 0 };

function condensed({ id, status, retries, worker }: Task): Task {
  return { id: String(id), status, retries: Number(retries ?? 0), ...(worker && { worker }) };
}
