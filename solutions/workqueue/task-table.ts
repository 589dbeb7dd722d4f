import { HttpError } from '../shared/http-error.ts';
import type { Journal } from './journal.ts';
import { type Entry, nextDue, nowMs } from './lease.ts';
import type { Task, TaskStatus } from './task.ts';

/** The broker's tasks: in memory, in the journal, and watched by workers that wait for a change. */
export class TaskTable {
  readonly #journal: Journal;
  /** By task id, in order of arrival. */
  readonly #entries: Map<string, Entry>;
  /** The entries that aren't completed, by task id. Dead letters stay, because they can be revived. */
  readonly #unfinished = new Map<string, Entry>();
  readonly #onDue: () => void;
  readonly #waiting = new Set<() => void>();
  /** How many times something has changed that a waiting worker should look at. */
  changes = 0;
  #alarm: NodeJS.Timeout | undefined;
  #closed = false;

  /** @param onDue called when a lease has run out */
  constructor(journal: Journal, entries: Map<string, Entry>, onDue: () => void) {
    this.#journal = journal;
    this.#entries = entries;
    this.#onDue = onDue;
    for (const id of entries.keys()) this.#track(id);
    this.#setAlarm();
  }

  get closed(): boolean {
    return this.#closed;
  }

  get(id: string): Entry | undefined {
    return this.#entries.get(id);
  }

  /** The entry of a task, which must exist. Throws HttpError 404 `not_found`. */
  find(id: string): Entry {
    const entry = this.#entries.get(id);
    if (entry === undefined) throw new HttpError(404, 'not_found', `There's no task ${id}.`);
    return entry;
  }

  /** All entries, in order of arrival. */
  all(): Iterable<Entry> {
    return this.#entries.values();
  }

  /** The entries that aren't completed, in order of arrival. There are usually far fewer than in `all`. */
  unfinished(): Entry[] {
    return [...this.#unfinished.values()];
  }

  add(entry: Entry): void {
    this.#entries.set(entry.task.id, entry);
    this.changed(entry);
  }

  /** Call this after every change to an entry. Records it in the journal and tells the waiting workers. */
  changed(entry: Entry): void {
    this.#journal.append(entry);
    this.#track(entry.task.id);
    this.#reschedule();
  }

  /** Resolves when every change so far is on disk. */
  sync(): Promise<void> {
    return this.#journal.sync();
  }

  /** Resolves when `changes` is no longer `since`, or after `withinMs`. */
  nextChange(withinMs: number, since: number): Promise<void> {
    if (since !== this.changes) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer);
        this.#waiting.delete(wake);
        resolve();
      };
      const timer = setTimeout(wake, withinMs);
      this.#waiting.add(wake);
    });
  }

  list(status: TaskStatus | undefined, limit: number): Task[] {
    const found = [...this.all()].filter(({ task }) => status === undefined || task.status === status);
    return found.slice(0, limit).map(({ task }) => ({ ...task }));
  }

  stats(): Record<TaskStatus, number> {
    const counts = { pending: 0, processing: 0, completed: 0, failed: 0 };
    for (const { task } of this.#entries.values()) counts[task.status] += 1;
    return counts;
  }

  /** Releases all waiting workers, and stops the timer. */
  letGo(): void {
    this.#closed = true;
    clearTimeout(this.#alarm);
    this.#wakeAll();
  }

  #track(id: string): void {
    const entry = this.#entries.get(id);
    if (entry && entry.task.status !== 'completed') this.#unfinished.set(id, entry);
    else this.#unfinished.delete(id);
  }

  #reschedule(): void {
    this.#setAlarm();
    this.#wakeAll();
  }

  #wakeAll(): void {
    this.changes += 1;
    for (const wake of this.#waiting) wake();
  }

  /** Sets a timer for the next moment when a lease runs out or a pause ends. */
  #setAlarm(): void {
    clearTimeout(this.#alarm);
    const due = nextDue(this.unfinished(), nowMs());
    if (due === undefined || this.#closed) return;
    const delayMs = Math.min(Math.max(due - nowMs(), 1), 2 ** 31 - 1);
    this.#alarm = setTimeout(() => this.#ring(), delayMs);
  }

  #ring(): void {
    const now = nowMs();
    try {
      this.#onDue();
      this.#reschedule();
    } catch (error) {
      // There's no request to respond to. The next change sets the timer again.
      console.error(error);
    }
    // If `onDue` has left an expired lease in place, the timer would fire again at once, forever.
    const due = nextDue(this.unfinished(), now);
    if (due !== undefined && due < now) clearTimeout(this.#alarm);
  }
}
