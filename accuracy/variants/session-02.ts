import type { Variant } from '../alteration.ts';

export const typescript: Variant[] = [
  {
    id: 'entries-list-their-workers',
    style: 'keeps a list of workers in each entry, which starts over after a restart',
    file: 'workqueue/broker.ts',
    replace: [
      ['leases: 0 }', 'leases: 0, workers: [] }'],
      ['    const lease = grantLease(', '    entry.workers.push(worker);\n    const lease = grantLease('],
    ],
    elsewhere: {
      'workqueue/lease.ts': [['interface Entry {', 'interface Entry {\n  workers: string[];']],
      'workqueue/journal.ts': [['{ ...record }', '{ ...record, workers: [] }']],
    },
  },
  {
    id: 'a-timer-for-each-lease',
    style: 'ends each lease with a timer of its own',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '    this.#tasks.changed(entry);\n    const grant =',
        '    this.#tasks.changed(entry);\n    this.#startTimer(entry.task.id);\n    const grant =',
      ],
      [
        '    lease.expiresAt = nowMs() + this.#settings.leaseMs;\n',
        '    lease.expiresAt = nowMs() + this.#settings.leaseMs;\n    this.#startTimer(id);\n',
      ],
      [
        '  /** Gives the holder of a lease another',
        `  readonly #timers = new Map<string, NodeJS.Timeout>();

  #startTimer(id: string): void {
    const entry = this.#tasks.find(id);
    const { lease } = entry;
    const end = () => {
      if (entry.lease !== lease) return;
      lease!.expiresAt = 0;
      this.expireDue();
    };
    clearTimeout(this.#timers.get(id));
    this.#timers.set(id, setTimeout(end, this.#settings.leaseMs));
  }

  /** Gives the holder of a lease another`,
      ],
    ],
  },
  {
    id: 'remembers-the-last-error',
    style: 'keeps the error of an earlier delivery when the task is completed',
    file: 'workqueue/broker.ts',
    replace: [['      delete entry.task.error;\n', '']],
  },
  {
    id: 'lease-begins-with-the-response',
    style: 'lets the time of a lease begin when the worker gets it',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '    await this.#tasks.sync();\n    return grant;',
        '    await this.#tasks.sync();\n    lease.expiresAt = nowMs() + this.#settings.leaseMs;\n    return { ...grant, expiresAt: lease.expiresAt };',
      ],
    ],
  },
  {
    id: 'always-waits-for-the-disk',
    style: 'waits for the disk even if there is no task to lease',
    file: 'workqueue/broker.ts',
    replace: [
      [
        'if (entry === undefined) return undefined;\n    // Take',
        'if (entry === undefined) {\n      await this.#tasks.sync();\n      return undefined;\n    }\n    // Take',
      ],
    ],
  },
  {
    id: 'counts-only-expired-leases',
    style: 'says how often the lease of a task has run out, without its other failures',
    file: 'workqueue/broker.ts',
    replace: [
      ['entry.task.retries}`;\n', 'this.#countExpiry(entry)}`;\n'],
      [
        '  readonly #wallClock: () => number;\n',
        `  readonly #wallClock: () => number;
  readonly #expiries = new WeakMap<object, number>();

  #countExpiry(entry: object): number {
    const count = (this.#expiries.get(entry) ?? 0) + 1;
    this.#expiries.set(entry, count);
    return count;
  }
`,
      ],
    ],
  },
  {
    id: 'whole-pauses',
    style: 'records whole milliseconds in availableAt',
    file: 'workqueue/broker.ts',
    replace: [
      ['else makePending(entry, nowMs() + pause);', 'else makePending(entry, Math.floor(nowMs() + pause));'],
    ],
  },
  {
    id: 'one-request-at-a-time',
    style: 'carries out one request after another, each with its disk write',
    file: 'workqueue/broker.ts',
    replace: [
      [
        `  readonly #wallClock: () => number;
`,
        `  readonly #wallClock: () => number;
  /** Settles when the latest request is done. */
  #latest: Promise<unknown> = Promise.resolve();

  /** Carries out one request after another. */
  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#latest.then(work);
    this.#latest = done.catch(() => undefined);
    return done;
  }
`,
      ],
      [
        `    const known = this.#tasks.get(id);
    if (known !== undefined && !sameJson(known.task.payload, payload)) {
      throw new HttpError(409, 'id_conflict', \`Task \${id} already exists with different data.\`);
    }
    const entry = known ?? { task: newTask(id, payload, this.#wallClock(), nowMs()), leases: 0 };
    if (known === undefined) this.#tasks.add(entry);
    // Wait even if the task isn't new, because it might not be on disk yet.
    await this.#tasks.sync();
    return { task: entry.task, added: known === undefined };
`,
        `    return this.#inTurn(async () => {
      const known = this.#tasks.get(id);
      if (known !== undefined && !sameJson(known.task.payload, payload)) {
        throw new HttpError(409, 'id_conflict', \`Task \${id} already exists with different data.\`);
      }
      const entry = known ?? { task: newTask(id, payload, this.#wallClock(), nowMs()), leases: 0 };
      if (known === undefined) this.#tasks.add(entry);
      // Wait even if the task isn't new, because it might not be on disk yet.
      await this.#tasks.sync();
      return { task: entry.task, added: known === undefined };
    });
`,
      ],
      [
        `    const now = nowMs();
    const entry = oldestReady(this.#tasks.unfinished(), now);
    if (entry === undefined) return undefined;
    // Take the task before awaiting anything. Otherwise, two workers could both find it ready.
    const lease = grantLease(entry, worker, now, this.#settings.leaseMs);
    this.#tasks.changed(entry);
    const grant = { task: { ...entry.task }, leaseId: lease.id, expiresAt: lease.expiresAt };
    await this.#tasks.sync();
    return grant;
`,
        `    return this.#inTurn(async () => {
      const now = nowMs();
      const entry = oldestReady(this.#tasks.unfinished(), now);
      if (entry === undefined) return undefined;
      // Take the task before awaiting anything. Otherwise, two workers could both find it ready.
      const lease = grantLease(entry, worker, now, this.#settings.leaseMs);
      this.#tasks.changed(entry);
      const grant = { task: { ...entry.task }, leaseId: lease.id, expiresAt: lease.expiresAt };
      await this.#tasks.sync();
      return grant;
    });
`,
      ],
      [
        `    const entry = this.#tasks.find(id);
    if (entry.completedBy !== leaseId) {
      requireLease(entry, leaseId);
      delete entry.lease;
      delete entry.task.error;
      entry.completedBy = leaseId;
      entry.task.status = 'completed';
      if (result !== undefined) entry.task.result = result;
      this.#tasks.changed(entry);
    }
    await this.#tasks.sync();
    return entry.task;
`,
        `    return this.#inTurn(async () => {
      const entry = this.#tasks.find(id);
      if (entry.completedBy !== leaseId) {
        requireLease(entry, leaseId);
        delete entry.lease;
        delete entry.task.error;
        entry.completedBy = leaseId;
        entry.task.status = 'completed';
        if (result !== undefined) entry.task.result = result;
        this.#tasks.changed(entry);
      }
      await this.#tasks.sync();
      return entry.task;
    });
`,
      ],
      [
        `    const entry = this.#tasks.find(id);
    requireLease(entry, leaseId);
    const pause = backoffMs(entry.task.retries, this.#settings);
    entry.task.retries += 1;
    entry.task.error = error;
    if (entry.task.retries > this.#settings.maxRetries) bury(entry);
    else makePending(entry, nowMs() + pause);
    this.#tasks.changed(entry);
    await this.#tasks.sync();
    return entry.task;
`,
        `    return this.#inTurn(async () => {
      const entry = this.#tasks.find(id);
      requireLease(entry, leaseId);
      const pause = backoffMs(entry.task.retries, this.#settings);
      entry.task.retries += 1;
      entry.task.error = error;
      if (entry.task.retries > this.#settings.maxRetries) bury(entry);
      else makePending(entry, nowMs() + pause);
      this.#tasks.changed(entry);
      await this.#tasks.sync();
      return entry.task;
    });
`,
      ],
    ],
  },
  {
    id: 'lease-waits-for-the-disk-first',
    style: 'waits until all earlier changes are on disk before it looks for a task',
    file: 'workqueue/broker.ts',
    replace: [
      [
        `    const now = nowMs();
    const entry = oldestReady(`,
        `    // Hand out only what a crash can no longer undo.
    await this.#tasks.sync();
    const now = nowMs();
    const entry = oldestReady(`,
      ],
    ],
  },
  {
    id: 'error-class-of-its-own',
    style: 'throws a subclass of HttpError',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '/** Accepts tasks',
        `/** The id is taken by a task with different data. */
class IdConflict extends HttpError {
  constructor(id: string) {
    super(409, 'id_conflict', \`Task \${id} already exists with different data.\`);
  }
}

/** Accepts tasks`,
      ],
      [
        `throw new HttpError(409, 'id_conflict', \`Task \${id} already exists with different data.\`);`,
        'throw new IdConflict(id);',
      ],
    ],
  },
  {
    id: 'lease-numbers-only-grow',
    style: 'makes sure that the number of leases never goes back when it reads the journal',
    file: 'workqueue/journal.ts',
    replace: [
      [
        `  for (const record of records) entries.set(record.task.id, { ...record });
`,
        `  for (const record of records) {
    const { id } = record.task;
    const leases = Math.max(record.leases, entries.get(id)?.leases ?? 0);
    entries.set(id, { ...record, leases });
  }
`,
      ],
    ],
  },
  {
    id: 'another-result-is-another-report',
    style:
      'recognizes a repeated complete by its lease and its result, and refuses a different result like any other late report',
    file: 'workqueue/broker.ts',
    replace: [
      [
        `    if (entry.completedBy !== leaseId) {
      requireLease(entry, leaseId);`,
        `    const isRepeated = entry.completedBy === leaseId && sameJson(entry.task.result, result);
    if (!isRepeated) {
      requireLease(entry, leaseId);`,
      ],
    ],
  },
  {
    id: 'notes-when-it-was-completed',
    style: 'adds a completedAt to completed tasks',
    file: 'workqueue/broker.ts',
    replace: [
      [
        `      entry.task.status = 'completed';
`,
        `      Object.assign(entry.task, { status: 'completed', completedAt: this.#wallClock() });
`,
      ],
    ],
  },
  {
    id: 'compacts-at-startup',
    style: 'compacts the journal into a new file at startup, and renames that',
    file: 'workqueue/broker-server.ts',
    replace: [
      [
        'import { Storage } from',
        "import { fsyncSync, openSync, renameSync, writeFileSync } from 'node:fs';\nimport { join } from 'node:path';\nimport { Storage } from",
      ],
      [
        '    const { storage, records } = await Storage.open(this.#config.dataDir, FILE);\n',
        "    const { dataDir } = this.#config;\n    let { storage, records } = await Storage.open(dataDir, FILE);\n    const latest = new Map(records.map((record: any) => [record.task.id, record]));\n    await storage.close();\n    const fresh = join(dataDir, 'fresh');\n    writeFileSync(fresh, '');\n    storage = (await Storage.open(dataDir, 'fresh')).storage;\n    for (const record of latest.values()) storage.append(record);\n    await storage.sync();\n    renameSync(fresh, join(dataDir, FILE));\n    fsyncSync(openSync(dataDir, 'r'));\n",
      ],
    ],
  },
  {
    id: 'own-words-for-expiry',
    style: 'words the error of an expired lease in its own way',
    file: 'workqueue/broker.ts',
    replace: [[`\`lease expired on delivery \${entry.task.retries}\``, "'Expired: the worker was silent'"]],
  },
];

export const python: Variant[] = [
  {
    id: 'remembers-the-last-error',
    style: 'keeps the error of an earlier delivery when the task is completed',
    file: 'workqueue/broker.py',
    replace: [['            entry.task.error = None\n', '']],
  },
  {
    id: 'lease-begins-with-the-response',
    style: 'lets the time of a lease begin when the worker gets it',
    file: 'workqueue/broker.py',
    replace: [
      [
        '        await self._tasks.sync()\n        return grant',
        '        await self._tasks.sync()\n        grant.expires_at = lease.expires_at = now_ms() + self._settings.lease_ms\n        return grant',
      ],
    ],
  },
  {
    id: 'always-waits-for-the-disk',
    style: 'waits for the disk even if there is no task to lease',
    file: 'workqueue/broker.py',
    replace: [
      [
        'if entry is None:\n            return None\n        # Take',
        'if entry is None:\n            await self._tasks.sync()\n            return None\n        # Take',
      ],
    ],
  },
  {
    id: 'whole-pauses',
    style: 'rounds the pause after a failure to whole milliseconds',
    file: 'workqueue/broker.py',
    replace: [
      [
        'pause = backoff_ms(entry.task.retries, self._settings)',
        'pause = round(backoff_ms(entry.task.retries, self._settings))',
      ],
    ],
  },
  {
    id: 'one-request-at-a-time',
    style: 'holds a lock during each request, including its disk write',
    file: 'workqueue/broker.py',
    replace: [
      [
        `import time
from collections.abc`,
        `import asyncio
import time
from collections.abc`,
      ],
      [
        `        self._wall_clock = wall_clock
`,
        `        self._wall_clock = wall_clock
        self._lock = asyncio.Lock()
`,
      ],
      [
        `        known = self._tasks.get(id)
        if known is not None and not same_json(known.task.payload, payload):
            raise HttpError(409, "id_conflict", f"Task {id} already exists with different data.")
        entry = known or Entry(new_task(id, payload, self._wall_clock(), now_ms()), leases=0)
        if known is None:
            self._tasks.add(entry)
        # Wait even if the task isn't new, because it might not be on disk yet.
        await self._tasks.sync()
        return entry.task, known is None
`,
        `        async with self._lock:
            known = self._tasks.get(id)
            if known is not None and not same_json(known.task.payload, payload):
                raise HttpError(409, "id_conflict", f"Task {id} already exists with different data.")
            entry = known or Entry(new_task(id, payload, self._wall_clock(), now_ms()), leases=0)
            if known is None:
                self._tasks.add(entry)
            # Wait even if the task isn't new, because it might not be on disk yet.
            await self._tasks.sync()
            return entry.task, known is None
`,
      ],
      [
        `        now = now_ms()
        entry = oldest_ready(self._tasks.unfinished(), now)
        if entry is None:
            return None
        # Take the task before awaiting anything. Otherwise, two workers could both find it ready.
        lease = grant_lease(entry, worker, now, self._settings.lease_ms)
        self._tasks.changed(entry)
        grant = Grant(replace(entry.task), lease.id, lease.expires_at)
        await self._tasks.sync()
        return grant
`,
        `        async with self._lock:
            now = now_ms()
            entry = oldest_ready(self._tasks.unfinished(), now)
            if entry is None:
                return None
            # Take the task before awaiting anything. Otherwise, two workers could both find it ready.
            lease = grant_lease(entry, worker, now, self._settings.lease_ms)
            self._tasks.changed(entry)
            grant = Grant(replace(entry.task), lease.id, lease.expires_at)
            await self._tasks.sync()
            return grant
`,
      ],
      [
        `        entry = self._tasks.find(id)
        if entry.completed_by != lease_id:
            require_lease(entry, lease_id)
            entry.lease = None
            entry.task.error = None
            entry.completed_by = lease_id
            entry.task.status = TaskStatus.COMPLETED
            entry.task.result = result
            self._tasks.changed(entry)
        await self._tasks.sync()
        return entry.task
`,
        `        async with self._lock:
            entry = self._tasks.find(id)
            if entry.completed_by != lease_id:
                require_lease(entry, lease_id)
                entry.lease = None
                entry.task.error = None
                entry.completed_by = lease_id
                entry.task.status = TaskStatus.COMPLETED
                entry.task.result = result
                self._tasks.changed(entry)
            await self._tasks.sync()
            return entry.task
`,
      ],
      [
        `        entry = self._tasks.find(id)
        require_lease(entry, lease_id)
        pause = backoff_ms(entry.task.retries, self._settings)
        entry.task.retries += 1
        entry.task.error = error
        if entry.task.retries > self._settings.max_retries:
            bury(entry)
        else:
            make_pending(entry, now_ms() + pause)
        self._tasks.changed(entry)
        await self._tasks.sync()
        return entry.task
`,
        `        async with self._lock:
            entry = self._tasks.find(id)
            require_lease(entry, lease_id)
            pause = backoff_ms(entry.task.retries, self._settings)
            entry.task.retries += 1
            entry.task.error = error
            if entry.task.retries > self._settings.max_retries:
                bury(entry)
            else:
                make_pending(entry, now_ms() + pause)
            self._tasks.changed(entry)
            await self._tasks.sync()
            return entry.task
`,
      ],
    ],
  },
  {
    id: 'completed-is-final',
    style: 'ignores records that follow the completion of a task',
    file: 'workqueue/journal.py',
    replace: [
      [
        `        task = task_from_wire(record["task"])
        entries[task.id] =`,
        `        task = task_from_wire(record["task"])
        known = entries.get(task.id)
        if known is not None and known.task.status == TaskStatus.COMPLETED:
            continue
        entries[task.id] =`,
      ],
    ],
  },
  {
    id: 'another-result-is-another-report',
    style:
      'recognizes a repeated complete by its lease and its result, and refuses a different result like any other late report',
    file: 'workqueue/broker.py',
    replace: [
      [
        `        if entry.completed_by != lease_id:
            require_lease`,
        `        known = entry.task.result
        is_same = known is result or (ABSENT is not known and ABSENT is not result and same_json(known, result))
        if entry.completed_by != lease_id or not is_same:
            require_lease`,
      ],
    ],
  },
  {
    id: 'grant-as-named-tuple',
    style: 'declares Grant as a named tuple',
    file: 'workqueue/task.py',
    replace: [
      ['@dataclass(slots=True)\nclass Grant:', 'from typing import NamedTuple\nclass Grant(NamedTuple):'],
    ],
  },
];
