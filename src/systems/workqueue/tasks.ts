import { characterStart, type Item, type SystemTable, UNKNOWN } from '../display.ts';
import { type Asker, type PolledCluster, type Probe, type Reported, reported } from '../probe.ts';

/** The broker's name. */
export const BROKER = 'broker';

export const ALL_STATUSES = ['pending', 'processing', 'completed', 'failed'] as const;

type Stats = Record<(typeof ALL_STATUSES)[number], number>;

/** Session 2. */
export interface QueueView {
  kind: 'queue';
  /** How many tasks have each status, or why the broker hasn't said. */
  stats: Stats | 'unknown' | 'unwritten';
  /** Some tasks of each status, in order of arrival. */
  tasks: Task[];
}

export interface Task {
  id: string;
  status: string;
  retries: Reported;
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
  /** How many tasks were completed when it last listed them. */
  #count = 0;

  async poll({ nodes, asker }: PolledCluster): Promise<QueueView> {
    const broker = nodes.find(({ name, responds }) => responds && name === BROKER)?.name;
    if (!broker) return { kind: 'queue', stats: 'unknown', tasks: [] };
    const stats = await asker.ask<Stats>(broker, '/stats');
    if (!stats)
      return {
        kind: 'queue',
        stats: asker.isUnwritten?.(broker, '/stats') ? 'unwritten' : 'unknown',
        tasks: [],
      };
    const lists = await Promise.all(
      STATUSES.map((status) =>
        asker.ask<Task[]>(broker, `/tasks?status=${status}&limit=${MAX_PER_STATUS}`, status),
      ),
    );
    const present = lists.flatMap((list) => (Array.isArray(list) ? list.map(condensed) : []));
    if (stats.completed > FEW_COMPLETED) await this.#follow(broker, present, asker);
    else if (stats.completed !== this.#count) await this.#listCompleted(broker, asker);
    this.#before = present;
    // A task that has moved on between two requests is in two lists. One list has it twice only if the broker does.
    const listed = [...present, ...this.#completed];
    const latestStatus = new Map(listed.map(({ id, status }) => [id, status]));
    return {
      kind: 'queue',
      stats,
      tasks: listed.filter(({ id, status }) => latestStatus.get(id) === status),
    };
  }

  async #listCompleted(broker: string, asker: Asker): Promise<void> {
    const list = await asker.ask<Task[]>(
      broker,
      `/tasks?status=completed&limit=${FEW_COMPLETED}`,
      'completed',
    );
    if (!Array.isArray(list)) return;
    this.#count = list.length;
    this.#completed = list.slice(-MAX_COMPLETED).map(condensed);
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

const WITHOUT_STATS = {
  unknown: "Unknown, because the broker isn't listing its tasks.",
  unwritten: "The broker can't list its tasks, because some of its code isn't finished yet.",
};

/** How many tasks of each status a table names. */
const SHOWN_PER_STATUS = 4;

/** The tasks, each in the row of its status, so that you can see them move. */
export function queueTable({ stats, tasks }: QueueView): SystemTable {
  const title = 'Tasks';
  const heads = ['Status', 'Count', ''];
  if (typeof stats === 'string') return { title, about: WITHOUT_STATS[stats], heads, rows: [] };
  const item = ({ id, status, worker, retries }: Task) => {
    const where = status === 'processing' && worker ? ` at ${worker}` : '';
    const isAmbiguous = tasks.some((other) => other.id !== id && shortId(other.id) === shortId(id));
    // A dead letter's count includes the retry that it didn't get.
    const retry = retries !== 0 && status !== 'failed' ? ` (retry ${retries})` : '';
    return { text: `${isAmbiguous ? id : shortId(id)}${where}${retry}`, title: id };
  };
  const rows = ALL_STATUSES.map((status) => {
    const all: Item[] = tasks.filter((task) => task.status === status).map(item);
    const items = status === 'completed' ? all.slice(-SHOWN_PER_STATUS) : all.slice(0, SHOWN_PER_STATUS);
    const more = stats[status] - items.length;
    if (items.length > 0 && more > 0) items.push({ text: `+${more}`, title: `${more} more` });
    return [status, stats[status] ?? UNKNOWN, items];
  });
  return { title, heads, rows };
}

/** Keeps only the end of a long id, which is what differs between tasks of the same producer. */
export function shortId(id: string): string {
  return id.length > 8 ? `…${id.slice(characterStart(id, id.length - 6))}` : id;
}

function condensed({ id, status, retries, worker }: Task): Task {
  return { id: String(id), status, retries: 0, ...reported('retries', retries), ...(worker && { worker }) };
}
