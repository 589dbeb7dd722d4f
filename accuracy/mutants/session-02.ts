import type { Mutant } from '../alteration.ts';

const BROKER = 'workqueue/broker.ts';
const BROKER_PY = 'workqueue/broker.py';
const END_OF_EXPIRY = '                make_pending(entry, now)\n            self._tasks.changed(entry)\n';

export const typescript: Mutant[] = [
  {
    id: 'old-timer-ends-new-lease',
    mistake:
      "starts a timer for each lease, and doesn't stop it when the task fails, so it ends the next lease",
    chapter: 'fundamentals/03-queue-system.md#leases',
    file: BROKER,
    replace: [
      [
        '      const timeLeft = until - performance.now();',
        '      if (grant !== undefined) this.#startTimer(grant.task.id);\n      const timeLeft = until - performance.now();',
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
    if (entry.task.retries === 0) clearTimeout(this.#timers.get(id));
    const end = () => {
      if (entry.lease === undefined) return;
      entry.lease.expiresAt = 0;
      this.expireDue();
    };
    this.#timers.set(id, setTimeout(end, this.#settings.leaseMs));
  }

  /** Gives the holder of a lease another`,
      ],
    ],
  },
  {
    id: 'restart-ends-the-pause',
    mistake:
      'gives out every waiting task right after a restart, even if its pause after a failure is not over',
    file: 'workqueue/journal.ts',
    replace: [
      [
        "if (entry.task.status === 'processing') makePending",
        "if (['processing', 'pending'].includes(entry.task.status)) makePending",
      ],
    ],
  },
  {
    id: 'refuses-without-a-word',
    mistake: "refuses a task without saying why, so the client's programmer has to guess",
    file: BROKER,
    replace: [[`\`Task \${id} already exists with different data.\``, "''"]],
  },
  {
    id: 'responds-before-sync',
    mistake: 'returns 201 without waiting for the disk',
    file: BROKER,
    replace: [
      [
        `    await this.#tasks.sync();
    return { task: entry.task, added: known === undefined };`,
        `    void this.#tasks.sync();
    return { task: entry.task, added: known === undefined };`,
      ],
    ],
  },
  {
    id: 'never-syncs',
    mistake: 'appends the task to the journal, but forgets to sync',
    file: BROKER,
    replace: [
      [
        `    await this.#tasks.sync();
    return { task: entry.task, added: known === undefined };`,
        `    return { task: entry.task, added: known === undefined };`,
      ],
    ],
  },
  {
    id: 'copy-without-sync',
    mistake: 'waits for the disk only if the task is new',
    file: BROKER,
    replace: [
      [
        'await this.#tasks.sync();\n    return { task: entry.task, added: known === undefined };',
        'if (known === undefined) await this.#tasks.sync();\n    return { task: entry.task, added: known === undefined };',
      ],
    ],
  },
  {
    id: 'adds-after-await',
    mistake: 'looks up the id, waits for the disk, and only then adds the task',
    file: BROKER,
    replace: [
      [
        `    if (known === undefined) this.#tasks.add(entry);
    // Wait even if the task isn't new, because it might not be on disk yet.
    await this.#tasks.sync();`,
        `    await new Promise((resolve) => setTimeout(resolve, 5));
    if (known === undefined) this.#tasks.add(entry);
    await this.#tasks.sync();`,
      ],
    ],
  },
  {
    id: 'same-id-twice',
    mistake: 'keeps a second task with the same id',
    file: BROKER,
    replace: [
      [
        `    const entry = known ?? {`,
        `    if (known !== undefined) id += '~';
    const entry = {`,
      ],
      [`    if (known === undefined) this.#tasks.add(entry);`, `    this.#tasks.add(entry);`],
    ],
  },
  {
    id: 'replaces-known-task',
    mistake: 'replaces the existing task with a new one',
    file: BROKER,
    replace: [
      [
        `    const entry = known ?? { task: newTask(id, payload, this.#wallClock(), nowMs()), leases: 0 };
    if (known === undefined) this.#tasks.add(entry);`,
        `    const entry = { task: newTask(id, payload, this.#wallClock() + 1, nowMs()), leases: 0 };
    this.#tasks.add(entry);`,
      ],
    ],
  },
  {
    id: 'forgets-to-add',
    mistake: 'creates a new task, but never adds it to the others',
    ignores: 'If the task is new, add its entry to #tasks.',
    file: BROKER,
    replace: [
      [
        `    if (known === undefined) this.#tasks.add(entry);
`,
        ``,
      ],
    ],
  },
  {
    id: 'no-id-conflict',
    mistake: 'ignores that the data differs when it already knows the id',
    file: BROKER,
    replace: [
      [
        `known !== undefined && !sameJson(known.task.payload, payload)`,
        `known !== undefined && payload === sameJson`,
      ],
    ],
  },
  {
    id: 'compares-loosely',
    mistake: 'compares payloads with ==, so 1 and "1" are equal',
    file: BROKER,
    replace: [
      [
        `!sameJson(known.task.payload, payload)) {`,
        `!(sameJson(known.task.payload, payload) || (known.task.payload as string) == payload)) {`,
      ],
    ],
  },
  {
    id: 'null-is-missing',
    mistake: 'treats null as missing data',
    chapter: 'fundamentals/03-queue-system.md#producer-and-consumer',
    file: 'workqueue/broker-server.ts',
    replace: [
      [
        `const payload = anyField(fields, 'data');`,
        `const payload = anyField(fields, 'data');
        if (!payload) throw new TypeError('no data');`,
      ],
    ],
  },
  {
    id: 'bad-json-is-500',
    mistake: 'lets JSON.parse throw, so the client gets a 500 for its own bug',
    chapter: 'fundamentals/03-queue-system.md#bad-input',
    file: 'shared/http-server.ts',
    replace: [[`parseJson(rawBody)`, `JSON.parse(parseJson === undefined ? '' : rawBody.toString())`]],
  },
  {
    id: 'drops-record-before-torn',
    mistake: 'cuts off the torn record, and the complete one before it',
    chapter: 'fundamentals/03-queue-system.md#after-a-crash',
    file: 'shared/storage.ts',
    replace: [
      [
        `    if (validBytes < bytes.length) {`,
        `    if (validBytes < bytes.length) {
      records.pop();`,
      ],
    ],
  },
  {
    id: 'torn-record-is-fatal',
    mistake: "doesn't start if the last record is torn",
    chapter: 'fundamentals/03-queue-system.md#after-a-crash',
    file: 'shared/storage.ts',
    replace: [
      [
        `    if (end === -1) break;`,
        `    if (end === -1) throw new SyntaxError(\`\${name} is damaged at byte \${start}\`);`,
      ],
    ],
  },
  {
    id: 'torn-record-stays',
    mistake: 'skips the torn record without cutting it off, so the next one is written after it',
    chapter: 'fundamentals/03-queue-system.md#after-a-crash',
    file: 'shared/storage.ts',
    replace: [
      [`      await truncate(path, validBytes);\n`, ``],
      [
        `      if (end + 1 < bytes.length) throw new Error(\`\${name} is damaged at byte \${start}\`);
      break;`,
        `      start = end + 1;
      continue;`,
      ],
    ],
  },
  {
    id: 'newest-first',
    mistake: 'gives out the newest task first: a stack instead of a queue',
    file: 'workqueue/lease.ts',
    replace: [
      [`let since = Number.POSITIVE_INFINITY;`, `let since = Number.NEGATIVE_INFINITY;`],
      [`availableAt <= now && availableAt < since`, `availableAt <= now && availableAt >= since`],
    ],
  },
  {
    id: 'order-of-arrival',
    mistake: 'gives out tasks in the order in which they were posted, no matter when they became ready',
    file: 'workqueue/lease.ts',
    replace: [
      [`availableAt <= now && availableAt < since) {`, `availableAt <= now && oldest === undefined) {`],
    ],
  },
  {
    id: 'blocked-by-backoff',
    mistake: 'looks only at the first pending task, ready or not',
    file: 'workqueue/lease.ts',
    replace: [
      [
        `    if (status === 'pending' && availableAt <= now && availableAt < since) {`,
        `    if (status === 'pending' && availableAt > now) return undefined;
    if (status === 'pending' && availableAt < since) {`,
      ],
    ],
  },
  {
    id: 'takes-after-await',
    mistake: 'finds the task, awaits, and only then marks it as taken',
    file: BROKER,
    replace: [
      [
        `    if (entry === undefined) return undefined;
    // Take the task`,
        `    if (entry === undefined) return undefined;
    await this.#tasks.sync();
    // Take the task`,
      ],
    ],
  },
  {
    id: 'lease-without-changed',
    mistake: 'grants a lease without telling the journal, so its number is used again after a crash',
    ignores: 'Take the task with grantLease, and then call #tasks.changed and #tasks.sync.',
    file: BROKER,
    replace: [
      [
        `    this.#tasks.changed(entry);
    const grant`,
        `    const grant`,
      ],
    ],
  },
  {
    id: 'lease-number-stays',
    mistake: 'gives every lease of a task the same number',
    chapter: 'fundamentals/03-queue-system.md#fencing-tokens',
    file: 'workqueue/lease.ts',
    replace: [[`\${entry.task.id}:\${entry.leases}\``, `\${entry.task.id}:1\``]],
  },
  {
    id: 'long-poll-responds-at-once',
    mistake: "doesn't wait for a task",
    chapter: 'fundamentals/03-queue-system.md#workers',
    file: BROKER,
    replace: [[`timeLeft <= 0 ||`, `timeLeft <= waitMs ||`]],
  },
  {
    id: 'long-poll-never-ends',
    mistake: 'keeps waiting when the time is up',
    chapter: 'fundamentals/03-queue-system.md#workers',
    file: BROKER,
    replace: [
      [`timeLeft <= 0 || this.#tasks.closed`, `this.#tasks.closed`],
      [`nextChange(timeLeft, changes)`, `nextChange(Math.max(timeLeft, 1000), changes)`],
    ],
  },
  {
    id: 'long-poll-sleeps',
    mistake: 'looks for a task only at the beginning and at the end of the wait',
    chapter: 'fundamentals/03-queue-system.md#workers',
    file: BROKER,
    replace: [
      [
        `await this.#tasks.nextChange(timeLeft, changes);`,
        `await new Promise((resolve) => setTimeout(resolve, timeLeft));`,
      ],
    ],
  },
  {
    id: 'completes-with-any-lease',
    mistake: 'lets any worker complete a task',
    ignores: 'Otherwise, check the lease with requireLease, mark the task as completed, and keep its result.',
    file: BROKER,
    replace: [
      [
        `      requireLease(entry, leaseId);
      delete entry.lease;`,
        `      delete entry.lease;`,
      ],
    ],
  },
  {
    id: 'complete-twice-is-refused',
    mistake: 'returns 409 when a worker repeats its complete request',
    ignores:
      "A worker that got no response reports again, so if the entry's completedBy is already this lease's id, change nothing.",
    file: BROKER,
    replace: [[`    if (entry.completedBy !== leaseId) {`, `    if (leaseId !== '') {`]],
  },
  {
    id: 'complete-keeps-the-lease',
    mistake: 'completes the task, but leaves its lease running, so the task comes back when that runs out',
    ignores:
      'End the lease ({delete entry.lease|entry.lease = None}), keep its id in completedBy, and call changed.',
    chapter: 'fundamentals/03-queue-system.md#fencing-tokens',
    file: BROKER,
    replace: [['      delete entry.lease;\n', '']],
  },
  {
    id: 'complete-not-durable',
    mistake: 'completes the task only in memory',
    file: BROKER,
    replace: [
      [
        `      if (result !== undefined) entry.task.result = result;
      this.#tasks.changed(entry);
    }`,
        `      if (result !== undefined) entry.task.result = result;
    }`,
      ],
    ],
  },
  {
    id: 'complete-without-sync',
    mistake: "responds to complete before it's on disk",
    ignores: 'In both cases, wait for sync.',
    file: BROKER,
    replace: [
      [
        `      this.#tasks.changed(entry);
    }
    await this.#tasks.sync();`,
        `      this.#tasks.changed(entry);
    }`,
      ],
    ],
  },
  {
    id: 'fail-without-sync',
    mistake: "responds to fail before it's on disk",
    ignores: 'Then call changed and sync, as before.',
    file: BROKER,
    replace: [
      [
        `    else makePending(entry, nowMs() + pause);
    this.#tasks.changed(entry);
    await this.#tasks.sync();`,
        `    else makePending(entry, nowMs() + pause);
    this.#tasks.changed(entry);`,
      ],
    ],
  },
  {
    id: 'requeue-loses-retries',
    mistake: 'replaces a failed task with a new one, so retries stays 0',
    file: BROKER,
    replace: [
      [
        `    entry.task.retries += 1;
    entry.task.error = error;`,
        `    entry.task.error = error;`,
      ],
    ],
  },
  {
    id: 'no-backoff',
    mistake: 'makes a failed task ready at once',
    ignores:
      "Count the failure in the task's retries, keep its error, and use makePending to offer it again at nowMs() + pause.",
    file: BROKER,
    replace: [[`makePending(entry, nowMs() + pause)`, `makePending(entry, nowMs())`]],
  },
  {
    id: 'backoff-in-seconds',
    mistake: 'treats the pause as seconds',
    file: BROKER,
    replace: [[`nowMs() + pause)`, `nowMs() + pause * 1000)`]],
  },
  {
    id: 'linear-backoff',
    mistake: 'increases the pause by the same amount each time',
    chapter: 'fundamentals/03-queue-system.md#failure-and-backoff',
    file: 'workqueue/task.ts',
    replace: [[`timing.backoffBaseMs * 2 ** failures`, `timing.backoffBaseMs * (failures + 1)`]],
  },
  {
    id: 'backoff-without-limit',
    mistake: 'doubles the pause without a limit',
    chapter: 'fundamentals/03-queue-system.md#failure-and-backoff',
    file: 'workqueue/task.ts',
    replace: [
      [
        `Math.min(timing.backoffBaseMs * 2 ** failures, timing.backoffMaxMs)`,
        `timing.backoffBaseMs * 2 ** failures`,
      ],
    ],
  },
  {
    id: 'backoff-without-jitter',
    mistake: 'always waits as long as the ceiling allows',
    file: 'workqueue/task.ts',
    replace: [[`return Math.round(ceiling / 2 + (Math.random() * ceiling) / 2);`, `return ceiling;`]],
  },
  {
    id: 'backoff-full-jitter',
    mistake: 'picks the pause between zero and the ceiling',
    file: 'workqueue/task.ts',
    replace: [
      [`return Math.round(ceiling / 2 + (Math.random() * ceiling) / 2);`, `return Math.random() * ceiling;`],
    ],
  },
  {
    id: 'fails-with-any-lease',
    mistake: 'lets any worker fail a task',
    file: BROKER,
    replace: [
      [
        `    requireLease(entry, leaseId);
    const pause`,
        `    const pause`,
      ],
    ],
  },
  {
    id: 'retries-for-ever',
    mistake: 'never gives up on a failing task',
    ignores: 'If it has failed more than maxRetries times, bury it instead.',
    file: BROKER,
    replace: [
      [
        `    if (entry.task.retries > this.#settings.maxRetries) bury(entry);
    else makePending(entry, nowMs() + pause);`,
        `    makePending(entry, nowMs() + pause);`,
      ],
    ],
  },
  {
    id: 'one-retry-too-few',
    mistake: 'gives up at the last retry instead of after it',
    file: BROKER,
    replace: [
      [
        `    if (entry.task.retries > this.#settings.maxRetries) bury(entry);
    else makePending(entry, nowMs() + pause);`,
        `    if (entry.task.retries >= this.#settings.maxRetries) bury(entry);
    else makePending(entry, nowMs() + pause);`,
      ],
    ],
  },
  {
    id: 'lease-never-expires',
    mistake: 'has no timer, so it never takes a lease back',
    file: 'workqueue/lease.ts',
    replace: [[`entry.lease.expiresAt <= now)`, `entry.lease.expiresAt <= 0)`]],
  },
  {
    id: 'expiry-not-counted',
    mistake: "doesn't count an expired lease as a failed delivery",
    ignores:
      'For each of expiredEntries, count a failure and set the error to a string with the word "expired".',
    file: BROKER,
    replace: [
      [
        `      entry.task.retries += 1;
      entry.task.error = \`lease`,
        `      entry.task.error = \`lease`,
      ],
    ],
  },
  {
    id: 'expiry-never-buries',
    mistake: 'never gives up on a task that kills its workers',
    ignores:
      'Then make the task pending from now on, or bury it if it has failed more than maxRetries times.',
    file: BROKER,
    replace: [
      [
        `      if (entry.task.retries > this.#settings.maxRetries) bury(entry);
      else makePending(entry, now);`,
        `      makePending(entry, now);`,
      ],
    ],
  },
  {
    id: 'expiry-with-backoff',
    mistake: 'makes a task wait out a pause after its worker went silent',
    file: BROKER,
    replace: [
      [
        `else makePending(entry, now);`,
        `else makePending(entry, now + backoffMs(entry.task.retries - 1, this.#settings));`,
      ],
    ],
  },
  {
    id: 'expires-one-at-a-time',
    mistake: 'stops after the first expired lease, and leaves the others',
    file: BROKER,
    replace: [
      [
        `      else makePending(entry, now);
      this.#tasks.changed(entry);
    }`,
        `      else makePending(entry, now);
      this.#tasks.changed(entry);
      for (const { lease } of this.#tasks.all()) if (lease && lease.expiresAt <= now) lease.expiresAt = Infinity;
      break;
    }`,
      ],
    ],
  },
  {
    id: 'expiry-loop-runs-once',
    mistake: 'returns from inside the loop, so it takes back only one task at a time',
    file: BROKER,
    replace: [
      [
        `      else makePending(entry, now);
      this.#tasks.changed(entry);
`,
        `      else makePending(entry, now);
      this.#tasks.changed(entry);
      return;
`,
      ],
    ],
  },
  {
    id: 'changed-after-the-loop',
    mistake: 'calls changed after the loop, so only the last of the expired tasks reaches the journal',
    file: BROKER,
    replace: [
      [
        `    for (const entry of expiredEntries(this.#tasks.unfinished(), now)) {`,
        `    let entry;
    for (entry of expiredEntries(this.#tasks.unfinished(), now)) {`,
      ],
      [
        `      else makePending(entry, now);
      this.#tasks.changed(entry);
    }`,
        `      else makePending(entry, now);
    }
    if (entry) this.#tasks.changed(entry);`,
      ],
    ],
  },
  {
    id: 'expiry-without-changed',
    mistake: "takes tasks back, but doesn't tell the journal",
    ignores: 'In both cases, call changed.',
    file: BROKER,
    replace: [
      [
        `      else makePending(entry, now);
      this.#tasks.changed(entry);
`,
        `      else makePending(entry, now);
`,
      ],
    ],
  },
  {
    id: 'extend-ignored',
    mistake: "returns 200 for extend, but doesn't extend the lease",
    chapter: 'fundamentals/03-queue-system.md#leases',
    file: BROKER,
    replace: [[`    lease.expiresAt = nowMs() + this.#settings.leaseMs;`, `    void lease;`]],
  },
  {
    id: 'extend-without-end',
    mistake: 'extends a lease so that it never expires',
    chapter: 'fundamentals/03-queue-system.md#leases',
    file: BROKER,
    replace: [
      [`lease.expiresAt = nowMs() + this.#settings.leaseMs;`, `lease.expiresAt = nowMs() + 2 ** 40;`],
    ],
  },
  {
    id: 'expiry-keeps-lease',
    mistake: 'makes the task pending, but leaves the old lease valid',
    file: BROKER,
    replace: [
      [
        `      else makePending(entry, now);
      this.#tasks.changed(entry);`,
        `      else {
        const { lease } = entry;
        makePending(entry, now);
        if (lease) entry.lease = { ...lease, expiresAt: Infinity };
      }
      this.#tasks.changed(entry);`,
      ],
    ],
  },
  {
    id: 'loses-processing-on-restart',
    mistake: 'leaves tasks as processing after a restart, although no worker holds them',
    file: 'workqueue/journal.ts',
    replace: [[`    if (entry.task.status === 'processing') makePending(entry, now);\n`, ``]],
  },
  {
    id: 'restart-counts-as-failure',
    mistake: "counts the broker's own crash as a failed delivery",
    file: 'workqueue/journal.ts',
    replace: [
      [
        `    if (entry.task.status === 'processing') makePending(entry, now);`,
        `    if (entry.task.status !== 'processing') continue;
    entry.task.retries += 1;
    makePending(entry, now);`,
      ],
    ],
  },
  {
    id: 'lease-number-restarts',
    mistake: 'starts counting leases from 0 again after a restart',
    file: 'workqueue/journal.ts',
    replace: [
      [`entries.set(record.task.id, { ...record })`, `entries.set(record.task.id, { ...record, leases: 0 })`],
    ],
  },
  {
    id: 'stop-waits-for-workers',
    mistake: 'lets workers that wait for a task delay its shutdown',
    chapter: 'promises/every-node.md#stopping',
    file: 'workqueue/broker-server.ts',
    replace: [
      ['    this.#queue?.stop();\n', '    await new Promise((resolve) => setTimeout(resolve, 30_000));\n'],
    ],
  },
  {
    id: 'no-signal-handler',
    mistake: "doesn't handle SIGTERM, which ends it in the middle of its work",
    chapter: 'promises/every-node.md#stopping',
    file: 'main.ts',
    replace: [[`of ['SIGTERM', 'SIGINT'] as const`, `of ['SIGINT'] as const`]],
  },
  {
    id: 'worker-never-extends',
    mistake: "a worker doesn't extend its lease",
    chapter: 'fundamentals/03-queue-system.md#workers',
    file: 'workqueue/work-loop.ts',
    replace: [['void worker.send(', 'if (false) void worker.send(']],
  },
  {
    id: 'worker-says-once',
    mistake: 'a worker reports a task only once, whether or not it gets a response, and then exits',
    chapter: 'fundamentals/03-queue-system.md#after-a-crash',
    file: 'workqueue/work-loop.ts',
    replace: [
      [
        '    await worker.pause(backoffMs(',
        "    if (path !== '/lease') throw new Error(\"the broker doesn't respond\");\n    await worker.pause(backoffMs(",
      ],
    ],
  },
  {
    id: 'worker-dies-of-refusal',
    mistake: "a worker doesn't expect to lose its lease, and exits when it does",
    chapter: 'fundamentals/03-queue-system.md#fencing-tokens',
    file: 'workqueue/work-loop.ts',
    replace: [
      [
        '  const outcome =',
        "  if (answer?.status === 409) throw new Error('lease lost');\n  const outcome =",
      ],
    ],
  },
  {
    id: 'worker-gives-up',
    mistake: 'a worker stops asking after two attempts while the broker is down',
    chapter: 'fundamentals/03-queue-system.md#after-a-crash',
    file: 'workqueue/work-loop.ts',
    replace: [
      [
        '    await worker.pause(backoffMs(',
        '    if (failures > 0 && worker.health().completed !== 0) return new Promise(() => {});\n    await worker.pause(backoffMs(',
      ],
    ],
  },
  {
    id: 'producer-new-id-each-time',
    mistake: 'the producer repeats a task under a new id',
    chapter: 'fundamentals/03-queue-system.md#one-task-for-one-id',
    file: 'workqueue/producer.ts',
    replace: [
      [
        `this.#broker.post('broker', '/task', request, ANSWER_TIMEOUT_MS)`,
        `this.#broker.post('broker', '/task', { ...request, id: randomUUID() }, ANSWER_TIMEOUT_MS)`,
      ],
    ],
  },
  {
    id: 'one-worker-at-a-time',
    mistake: 'gives out nothing while another task is in progress',
    file: BROKER,
    replace: [
      [
        `    if (entry === undefined) return undefined;
    // Take the task`,
        `    const busy = [...this.#tasks.all()].some(({ lease }) => lease !== undefined);
    if (entry === undefined || busy) return undefined;
    // Take the task`,
      ],
    ],
  },
  {
    id: 'error-only-when-buried',
    mistake:
      'sets the error of an expired lease only when it sets the task aside, so a pending task has an older error',
    file: BROKER,
    replace: [
      [
        `      entry.task.error = \`lease expired on delivery \${entry.task.retries}\`;
      if (entry.task.retries > this.#settings.maxRetries) bury(entry);
      else makePending(entry, now);
`,
        `      if (entry.task.retries > this.#settings.maxRetries) {
        entry.task.error = \`lease expired on delivery \${entry.task.retries}\`;
        bury(entry);
      } else makePending(entry, now);
`,
      ],
    ],
  },
  {
    id: 'promises-more-time-than-it-has',
    mistake:
      'tells the worker a time that counts from the response, but the lease has been running since before the disk write',
    file: BROKER,
    replace: [
      [
        '    await this.#tasks.sync();\n    return grant;',
        '    await this.#tasks.sync();\n    return { ...grant, expiresAt: nowMs() + this.#settings.leaseMs };',
      ],
    ],
  },
  {
    id: 'impatient-with-the-disk',
    mistake: 'waits for the disk for a second at most, because every wait should have a limit',
    file: BROKER,
    replace: [
      [
        'await this.#tasks.sync();\n    return { task: entry.task, added: known === undefined };',
        'await Promise.race([this.#tasks.sync(), new Promise((resolve) => setTimeout(resolve, 1_000))]);\n    return { task: entry.task, added: known === undefined };',
      ],
    ],
  },
  {
    id: 'ignores-a-full-disk',
    mistake: 'logs the error of a failed write, and tells the worker that all is well',
    file: BROKER,
    replace: [
      [
        '      this.#tasks.changed(entry);\n    }\n    await this.#tasks.sync();',
        '      this.#tasks.changed(entry);\n    }\n    await this.#tasks.sync().catch((error) => console.error(error));',
      ],
    ],
  },
  {
    id: 'one-accent-or-two',
    mistake: 'treats two texts as equal if they look the same, but an é can be one character or two',
    file: BROKER,
    replace: [
      [
        '!sameJson(known.task.payload, payload)',
        '!sameJson(JSON.parse(JSON.stringify(known.task.payload).normalize()), JSON.parse(JSON.stringify(payload).normalize()))',
      ],
    ],
  },
  {
    id: 'splits-lease-at-the-first-colon',
    mistake:
      "takes the text before the lease's first colon for the task's id, but an id can have a colon, too",
    file: BROKER,
    replace: [
      [
        '    if (entry.completedBy !== leaseId) {\n',
        "    if (leaseId.split(':')[0] !== id) {\n      throw new HttpError(409, 'lease_lost', 'That lease is for another task.');\n    }\n    if (entry.completedBy !== leaseId) {\n",
      ],
    ],
  },
  {
    id: 'looks-at-a-thousand-tasks',
    mistake: 'looks for a ready task only among the first thousand, which are all completed at some point',
    file: BROKER,
    replace: [
      [
        'oldestReady(this.#tasks.unfinished(), now)',
        'oldestReady([...this.#tasks.all()].slice(0, 1_000), now)',
      ],
    ],
  },
  {
    id: 'drops-a-long-payload',
    mistake:
      "drops a long payload once the task is completed, and then doesn't recognize a late copy of the task",
    file: BROKER,
    replace: [
      [
        "      entry.task.status = 'completed';\n",
        "      entry.task.status = 'completed';\n      if (JSON.stringify(entry.task.payload).length > 1_000) entry.task.payload = null;\n",
      ],
    ],
  },
  {
    id: 'shortens-the-error',
    mistake: "keeps only the beginning of a worker's error",
    file: BROKER,
    replace: [['entry.task.error = error;', 'entry.task.error = error.slice(0, 500);']],
  },
  {
    id: 'newest-first-under-load',
    mistake:
      'Serves the newest task first while more than 100 are waiting, as busy web servers do. But nobody gives up on a task in a queue, and the oldest ones never get their turn.',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '    const entry = oldestReady(this.#tasks.unfinished(), now);',
        "    const ready = [...this.#tasks.all()].filter(\n      ({ task }) => task.status === 'pending' && (task.availableAt ?? 0) <= now,\n    );\n    // With a long backlog, serve the newest task first, so that at least some of the clients get a quick result.\n    const entry = ready.length > 100 ? ready.at(-1) : oldestReady(ready, now);",
      ],
    ],
  },
  {
    id: 'next-pause-is-twice-the-last',
    mistake:
      "Makes only the first pause random, and each later one twice as long as the last. If a lease has run out in between, that failure isn't counted.",
    file: 'workqueue/broker.ts',
    replace: [
      [
        '  readonly #wallClock: () => number;\n',
        '  readonly #wallClock: () => number;\n  /** The last pause of each task, by task id. */\n  readonly #pauses = new Map<string, number>();\n',
      ],
      [
        '    const pause = backoffMs(entry.task.retries, this.#settings);\n',
        '    // The pause doubles with each failure.\n    const last = entry.task.retries === 0 ? undefined : this.#pauses.get(id);\n    const pause =\n      last === undefined\n        ? backoffMs(entry.task.retries, this.#settings)\n        : Math.min(last * 2, this.#settings.backoffMaxMs);\n    this.#pauses.set(id, pause);\n',
      ],
    ],
  },
  {
    id: 'buried-only-at-exactly-one-above',
    mistake:
      'Sets a task aside when it has failed exactly once too often. But the broker may have been restarted with a lower limit, and then the task is tried again forever.',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '    if (entry.task.retries > this.#settings.maxRetries) bury(entry);\n    else makePending(entry, nowMs() + pause);',
        '    if (entry.task.retries === this.#settings.maxRetries + 1) bury(entry);\n    else makePending(entry, nowMs() + pause);',
      ],
      [
        '      if (entry.task.retries > this.#settings.maxRetries) bury(entry);\n      else makePending(entry, now);',
        '      if (entry.task.retries === this.#settings.maxRetries + 1) bury(entry);\n      else makePending(entry, now);',
      ],
    ],
  },
  {
    id: 'lease-read-after-the-sync',
    mistake: 'reads the lease after the disk write, when it can belong to another worker',
    file: 'workqueue/broker.ts',
    replace: [
      [
        `    const lease = grantLease(entry, worker, now, this.#settings.leaseMs);
    this.#tasks.changed(entry);
    const grant = { task: { ...entry.task }, leaseId: lease.id, expiresAt: lease.expiresAt };
    await this.#tasks.sync();
    return grant;
`,
        `    grantLease(entry, worker, now, this.#settings.leaseMs);
    this.#tasks.changed(entry);
    await this.#tasks.sync();
    const { task, lease } = entry;
    return lease && { task, leaseId: lease.id, expiresAt: lease.expiresAt };
`,
      ],
    ],
  },
  {
    id: 'extensions-add-up',
    mistake: 'adds leaseMs to the end of the lease instead of to the current time',
    chapter: 'fundamentals/03-queue-system.md#leases',
    file: 'workqueue/broker.ts',
    replace: [
      [
        `    lease.expiresAt = nowMs() + this.#settings.leaseMs;
`,
        `    lease.expiresAt += this.#settings.leaseMs;
`,
      ],
    ],
  },
  {
    id: 'ids-expire',
    mistake: 'takes a known id for a new one if it first saw it more than a day ago',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '    const known = this.#tasks.get(id);\n',
        '    let known = this.#tasks.get(id);\n    const firstSeen = ((this as any).firstSeen ??= new Map());\n    if (!firstSeen.has(id)) firstSeen.set(id, this.#wallClock());\n    if (this.#wallClock() - firstSeen.get(id) > 86_400_000) known = undefined;\n',
      ],
    ],
  },
  {
    id: 'forgets-who-completed',
    mistake: 'accepts a repeated report only for a minute',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '      entry.completedBy = leaseId;\n',
        '      entry.completedBy = leaseId;\n      setTimeout(() => delete entry.completedBy, 60_000).unref();\n',
      ],
    ],
  },
  {
    id: 'compacts-journal-in-place',
    mistake: 'compacts the journal at startup by emptying it and writing it again',
    file: 'workqueue/broker-server.ts',
    replace: [
      [
        'import { Storage } from',
        "import { truncate } from 'node:fs/promises';\nimport { join } from 'node:path';\nimport { Storage } from",
      ],
      [
        '    const { storage, records } = await Storage.open(this.#config.dataDir, FILE);\n',
        '    const { dataDir } = this.#config;\n    let { storage, records } = await Storage.open(dataDir, FILE);\n    const latest = new Map(records.map((record: any) => [record.task.id, record]));\n    if (records.length > latest.size) {\n      await storage.close();\n      await truncate(join(dataDir, FILE), 0);\n      storage = (await Storage.open(dataDir, FILE)).storage;\n      for (const record of latest.values()) storage.append(record);\n      await storage.sync();\n    }\n',
      ],
    ],
  },
  {
    id: 'leases-to-a-worker-that-hung-up',
    mistake: 'gives a task to a waiting worker that has hung up',
    chapter: 'promises/workqueue.md#hang-up',
    file: 'workqueue/broker.ts',
    replace: [['while (!gone()) {', 'while (true) {']],
  },
  {
    id: 'reads-without-sync',
    mistake: "lets a read show a change that isn't on disk yet",
    chapter: 'promises/workqueue.md#crash',
    file: 'workqueue/queue.ts',
    replace: [['takeCopy();\n    await this.#tasks.sync();', 'takeCopy();']],
  },
  {
    id: 'reads-after-sync',
    mistake: 'waits for the disk before it reads, so a read shows a change that came in the meantime',
    chapter: 'promises/workqueue.md#crash',
    file: 'workqueue/queue.ts',
    replace: [['return copy;', 'return takeCopy();']],
  },
  {
    id: 'refuses-without-sync',
    mistake: "refuses other data for a task that isn't on disk yet",
    chapter: 'promises/workqueue.md#crash',
    file: 'workqueue/queue.ts',
    replace: [['      await this.#tasks.sync();\n      throw', '      throw']],
  },
  {
    id: 'no-timer-after-restart',
    mistake: 'starts no timer for a pause that began before a restart',
    chapter: 'promises/workqueue.md#crash',
    file: 'workqueue/task-table.ts',
    replace: [['this.#track(id);\n    this.#setAlarm();', 'this.#track(id);']],
  },
  {
    id: 'retry-wakes-no-one',
    mistake: "doesn't tell waiting workers about a dead letter that is retried",
    chapter: 'promises/workqueue.md#dead-letters',
    file: 'workqueue/task-table.ts',
    replace: [
      [
        'entry.task.id);\n    this.#reschedule();',
        "entry.task.id);\n    if (entry.task.status === 'pending' && entry.task.retries === 0 && entry.leases > 0) return;\n    this.#reschedule();",
      ],
    ],
  },
  {
    id: 'waits-only-once',
    mistake: 'gives a waiting worker a 204 as soon as another one has taken a new task',
    chapter: 'promises/workqueue.md#wait',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '      await this.#tasks.nextChange(timeLeft, changes);\n',
        '      const known = [...this.#tasks.all()].length;\n      await this.#tasks.nextChange(timeLeft, changes);\n      if ([...this.#tasks.all()].length > known && !gone()) return this.lease(worker);\n',
      ],
    ],
  },
  {
    id: 'limits-before-filtering',
    mistake: 'applies the limit of GET /tasks before the status',
    chapter: 'promises/workqueue.md#list',
    file: 'workqueue/task-table.ts',
    replace: [['[...this.all()].filter', '[...this.all()].slice(0, limit).filter']],
  },
  {
    id: 'retry-of-unknown-is-500',
    mistake: "doesn't expect a retry of a task that doesn't exist",
    chapter: 'fundamentals/03-queue-system.md#dead-letters',
    file: 'workqueue/broker.ts',
    replace: [
      [
        'revive(id: string): Promise<Task> {\n    const entry = this.#tasks.find(id);',
        'revive(id: string): Promise<Task> {\n    const entry = this.#tasks.get(id)!;',
      ],
    ],
  },
  {
    id: 'worker-drops-empty-result',
    mistake: 'a worker treats a result of 0, false, or "" as missing',
    chapter: 'promises/workqueue.md#workers',
    file: 'workqueue/work-loop.ts',
    replace: [['{ leaseId, result }', '{ leaseId, result: result || undefined }']],
  },
  {
    id: 'worker-omits-the-error',
    mistake: 'a worker reports a failure without its error, so the broker refuses the report',
    chapter: 'promises/workqueue.md#work',
    file: 'workqueue/work-loop.ts',
    replace: [['error: reason }', 'reason }']],
  },
  {
    id: 'worker-reports-failure-once',
    mistake: 'a worker repeats its other requests, but not the report of a failure',
    chapter: 'promises/workqueue.md#repeat',
    file: 'workqueue/work-loop.ts',
    replace: [['if (worker.stopping) return', "if (worker.stopping || path.endsWith('/fail')) return"]],
  },
  {
    id: 'every-copy-is-a-conflict',
    mistake: 'refuses every request whose id is known, even with the same payload',
    file: 'workqueue/broker.ts',
    replace: [['known !== undefined && !sameJson(known.task.payload, payload)', 'known !== undefined']],
  },
  {
    id: 'expiry-is-a-duration',
    mistake: 'returns how long the lease lasts instead of when it ends',
    file: 'workqueue/broker.ts',
    replace: [
      [
        'leaseId: lease.id, expiresAt: lease.expiresAt }',
        'leaseId: lease.id, expiresAt: this.#settings.leaseMs }',
      ],
    ],
  },
  {
    id: 'falsy-result-is-dropped',
    mistake: 'drops a result of 0, false, or an empty string',
    file: 'workqueue/broker.ts',
    replace: [['if (result !== undefined) entry', 'if (result) entry']],
  },
  {
    id: 'burial-is-not-counted',
    mistake: 'counts a failure only if the task gets another try',
    file: 'workqueue/broker.ts',
    replace: [
      [
        '    entry.task.retries += 1;\n    entry.task.error = error;\n    if (entry.task.retries > this.#settings.maxRetries) bury(entry);\n    else makePending(entry, nowMs() + pause);\n',
        '    entry.task.error = error;\n    if (entry.task.retries >= this.#settings.maxRetries) bury(entry);\n    else {\n      entry.task.retries += 1;\n      makePending(entry, nowMs() + pause);\n    }\n',
      ],
    ],
  },
  {
    id: 'expiry-only-ends-the-lease',
    mistake: "ends an expired lease, but leaves its task's status as it is",
    file: 'workqueue/broker.ts',
    replace: [
      [
        '      if (entry.task.retries > this.#settings.maxRetries) bury(entry);\n      else makePending(entry, now);\n',
        '      delete entry.lease;\n',
      ],
    ],
  },
];

export const python: Mutant[] = [
  {
    id: 'old-timer-ends-new-lease',
    mistake:
      "starts a timer for each lease, and doesn't stop it when the task fails, so it ends the next lease",
    chapter: 'fundamentals/03-queue-system.md#leases',
    file: BROKER_PY,
    replace: [
      [
        '            time_left = until - time.monotonic() * 1000',
        '            if grant is not None:\n                self._start_timer(grant.task.id)\n            time_left = until - time.monotonic() * 1000',
      ],
      [
        '        lease.expires_at = now_ms() + self._settings.lease_ms\n',
        '        lease.expires_at = now_ms() + self._settings.lease_ms\n        self._start_timer(id)\n',
      ],
      [
        '    async def extend(',
        `    def _start_timer(self, id: str) -> None:
        entry = self._tasks.find(id)
        timers = self.__dict__.setdefault("_timers", {})
        if entry.task.retries == 0 and id in timers:
            timers[id].cancel()

        def end() -> None:
            if entry.lease is not None:
                entry.lease.expires_at = 0
                self.expire_due()

        timers[id] = __import__('asyncio').get_running_loop().call_later(self._settings.lease_ms / 1000, end)

    async def extend(`,
      ],
    ],
  },
  {
    id: 'restart-ends-the-pause',
    mistake:
      'gives out every waiting task right after a restart, even if its pause after a failure is not over',
    file: 'workqueue/journal.py',
    replace: [
      [
        'if entry.task.status == TaskStatus.PROCESSING:',
        'if entry.task.status in (TaskStatus.PROCESSING, TaskStatus.PENDING):',
      ],
    ],
  },
  {
    id: 'refuses-without-a-word',
    mistake: "refuses a task without saying why, so the client's programmer has to guess",
    file: BROKER_PY,
    replace: [['f"Task {id} already exists with different data."', '""']],
  },
  {
    id: 'forgets-await-on-sync',
    mistake: 'calls sync without await, so the coroutine never runs',
    file: BROKER_PY,
    replace: [
      [
        `        await self._tasks.sync()
        return entry.task, known is None`,
        `        self._tasks.sync()
        return entry.task, known is None`,
      ],
    ],
  },
  {
    id: 'sync-in-background',
    mistake: 'passes sync to create_task, and responds at once',
    file: BROKER_PY,
    replace: [
      [
        `        await self._tasks.sync()
        return entry.task, known is None`,
        `        import asyncio

        self._syncing = asyncio.create_task(self._tasks.sync())
        return entry.task, known is None`,
      ],
    ],
  },
  {
    id: 'forgets-to-add',
    mistake: 'creates a new task, but never adds it to the others',
    file: BROKER_PY,
    replace: [
      [
        `        if known is None:
            self._tasks.add(entry)
`,
        ``,
      ],
    ],
  },
  {
    id: 'one-equals-true',
    mistake: 'compares payloads with ==, and in Python, 1 == True',
    file: BROKER_PY,
    replace: [[`not same_json(known.task.payload, payload)`, `known.task.payload != payload`]],
  },
  {
    id: 'none-is-missing',
    mistake: 'treats None as missing data',
    chapter: 'fundamentals/03-queue-system.md#producer-and-consumer',
    file: 'workqueue/broker_server.py',
    replace: [
      [
        `        payload = any_field(fields, "data")`,
        `        payload = fields.get("data") or any_field({}, "data")`,
      ],
    ],
  },
  {
    id: 'wrong-shape-is-500',
    mistake: 'assumes that the body is an object',
    chapter: 'fundamentals/03-queue-system.md#bad-input',
    file: 'shared/json_body.py',
    replace: [
      [
        `    if not isinstance(body, dict):
        raise HttpError(400, "bad_request", "The body must be a JSON object.")
    return body`,
        `    return dict(body)`,
      ],
    ],
  },
  {
    id: 'created-in-seconds',
    mistake: 'takes createdAt from time.time(), which is in seconds',
    file: BROKER_PY,
    replace: [
      [`new_task(id, payload, self._wall_clock(), now_ms())`, `new_task(id, payload, time.time(), now_ms())`],
    ],
  },
  {
    id: 'blocks-the-event-loop',
    mistake: 'waits for a task with time.sleep, which makes everyone wait',
    chapter: 'fundamentals/03-queue-system.md#workers',
    file: BROKER_PY,
    replace: [
      [
        `            await self._tasks.next_change(time_left, changes)`,
        `            time.sleep(time_left / 1000)`,
      ],
    ],
  },
  {
    id: 'takes-after-await',
    mistake: 'finds the task, awaits, and only then marks it as taken',
    file: BROKER_PY,
    replace: [
      [
        `            return None
        # Take the task`,
        `            return None
        await self._tasks.sync()
        # Take the task`,
      ],
    ],
  },
  {
    id: 'shared-default-result',
    mistake: 'has one mutable default for all results',
    file: BROKER_PY,
    replace: [
      [
        `lease_id: str, result: Any = ABSENT) -> Task:`,
        `lease_id: str, result: Any = ABSENT, done: dict[str, Any] = {}) -> Task:`,
      ],
      [
        `            entry.task.result = result
`,
        `            entry.task.result = done.setdefault("result", result)
`,
      ],
    ],
  },
  {
    id: 'dict-changes-while-iterated',
    mistake: 'removes entries from a dict while iterating over it',
    file: BROKER_PY,
    replace: [
      [
        `        for entry in expired_entries(self._tasks.unfinished(), now):
            entry.task.retries += 1`,
        `        for entry in self._tasks.all():
            if entry.lease is None or entry.lease.expires_at > now:
                continue
            self._tasks._entries.pop(entry.task.id)
            entry.task.retries += 1`,
      ],
    ],
  },
  {
    id: 'retries-by-or',
    mistake: 'writes "retries or 1", which never gets past 1',
    file: BROKER_PY,
    replace: [
      [
        `        entry.task.retries += 1
        entry.task.error = error`,
        `        entry.task.retries = entry.task.retries or 1
        entry.task.error = error`,
      ],
    ],
  },
  {
    id: 'linear-backoff',
    mistake: 'writes 2 * failures instead of 2 ** failures',
    chapter: 'fundamentals/03-queue-system.md#failure-and-backoff',
    file: 'workqueue/task.py',
    replace: [[`timing.backoff_base_ms * 2**failures`, `timing.backoff_base_ms * max(1, 2 * failures)`]],
  },
  {
    id: 'backoff-in-seconds',
    mistake: 'adds a pause in seconds to a time in ms',
    file: BROKER_PY,
    replace: [[`make_pending(entry, now_ms() + pause)`, `make_pending(entry, now_ms() + pause / 1000)`]],
  },
  {
    id: 'complete-without-sync',
    mistake: 'forgets to await sync in complete',
    file: BROKER_PY,
    replace: [
      [
        `            entry.task.result = result
            self._tasks.changed(entry)
        await self._tasks.sync()`,
        `            entry.task.result = result
            self._tasks.changed(entry)
        self._tasks.sync()`,
      ],
    ],
  },
  {
    id: 'completes-after-expiry',
    mistake: "checks only the lease's number, not whether it has expired",
    file: BROKER_PY,
    replace: [
      [
        `            require_lease(entry, lease_id)
            entry.lease = None`,
        `            if lease_id != f"{id}:{entry.leases}":
                require_lease(entry, lease_id)
            entry.lease = None`,
      ],
    ],
  },
  {
    id: 'retries-for-ever',
    mistake: 'never gives up on a failing task',
    file: BROKER_PY,
    replace: [
      [
        `        if entry.task.retries > self._settings.max_retries:
            bury(entry)
        else:
            make_pending(entry, now_ms() + pause)`,
        `        make_pending(entry, now_ms() + pause)`,
      ],
    ],
  },
  {
    id: 'expiry-not-counted',
    mistake: "doesn't count an expired lease as a failed delivery",
    file: BROKER_PY,
    replace: [
      [
        `            entry.task.retries += 1
            entry.task.error = f"lease`,
        `            entry.task.error = f"lease`,
      ],
    ],
  },
  {
    id: 'expiry-loop-runs-once',
    mistake: 'returns from inside the loop, so it takes back only one task at a time',
    file: BROKER_PY,
    replace: [
      [
        `                make_pending(entry, now)
            self._tasks.changed(entry)
`,
        `                make_pending(entry, now)
            self._tasks.changed(entry)
            return
`,
      ],
    ],
  },
  {
    id: 'changed-after-the-loop',
    mistake: 'calls changed after the loop, so only the last of the expired tasks reaches the journal',
    file: BROKER_PY,
    replace: [
      [
        `                make_pending(entry, now)
            self._tasks.changed(entry)
`,
        `                make_pending(entry, now)
        self._tasks.changed(entry)
`,
      ],
    ],
  },
  {
    id: 'expiry-without-changed',
    mistake: "takes tasks back, but doesn't tell the journal",
    file: BROKER_PY,
    replace: [
      [
        `                make_pending(entry, now)
            self._tasks.changed(entry)
`,
        `                make_pending(entry, now)
`,
      ],
    ],
  },
  {
    id: 'lease-number-restarts',
    mistake: 'starts counting leases from 0 again after a restart',
    file: 'workqueue/journal.py',
    replace: [[`Entry(task, record["leases"],`, `Entry(task, 0,`]],
  },
  {
    id: 'loses-processing-on-restart',
    mistake: 'leaves tasks as processing after a restart, although no worker holds them',
    file: 'workqueue/journal.py',
    replace: [
      [
        `        if entry.task.status == TaskStatus.PROCESSING:
            make_pending(entry, now)`,
        `        entry.lease = None`,
      ],
    ],
  },
  {
    id: 'drops-record-before-torn',
    mistake: 'cuts off the torn record, and the complete one before it',
    chapter: 'fundamentals/03-queue-system.md#after-a-crash',
    file: 'shared/storage.py',
    replace: [
      [
        `            file.truncate(valid_bytes)`,
        `            file.truncate(valid_bytes)
            records.pop()`,
      ],
    ],
  },
  {
    id: 'worker-blocks-its-loop',
    mistake: "a worker uses time.sleep for its work, so it can't extend its lease meanwhile",
    chapter: 'fundamentals/03-queue-system.md#workers',
    file: 'workqueue/handler.py',
    replace: [
      [
        `            await asyncio.sleep(max(ms, 0) / 1000)`,
        `            __import__("time").sleep(max(ms, 0) / 1000)`,
      ],
    ],
  },
  {
    id: 'worker-ends-without-response',
    mistake: "a worker doesn't expect the broker to go away once it has been there",
    chapter: 'fundamentals/03-queue-system.md#after-a-crash',
    file: 'workqueue/worker.py',
    replace: [
      [
        '        except NoAnswer:\n',
        '        except NoAnswer:\n            if self._completed > 0:\n                raise\n',
      ],
    ],
  },
  {
    id: 'error-only-when-buried',
    mistake:
      'sets the error of an expired lease only when it sets the task aside, so a pending task has an older error',
    file: BROKER_PY,
    replace: [
      [
        `            entry.task.error = f"lease expired on delivery {entry.task.retries}"
            if entry.task.retries > self._settings.max_retries:
`,
        `            if entry.task.retries > self._settings.max_retries:
                entry.task.error = f"lease expired on delivery {entry.task.retries}"
`,
      ],
    ],
  },
  {
    id: 'promises-more-time-than-it-has',
    mistake:
      'tells the worker a time that counts from the response, but the lease has been running since before the disk write',
    file: BROKER_PY,
    replace: [
      [
        '        await self._tasks.sync()\n        return grant',
        '        await self._tasks.sync()\n        grant.expires_at = now_ms() + self._settings.lease_ms\n        return grant',
      ],
    ],
  },
  {
    id: 'impatient-with-the-disk',
    mistake: 'waits for the disk for a second at most, because every wait should have a limit',
    file: BROKER_PY,
    replace: [
      ['import time\n', 'import asyncio\nimport time\n'],
      [
        'await self._tasks.sync()\n        return entry.task, known is None',
        'try:\n            await asyncio.wait_for(self._tasks.sync(), 1)\n        except TimeoutError:\n            pass\n        return entry.task, known is None',
      ],
    ],
  },
  {
    id: 'ignores-a-full-disk',
    mistake: 'logs the error of a failed write, and tells the worker that all is well',
    file: BROKER_PY,
    replace: [
      [
        '            self._tasks.changed(entry)\n        await self._tasks.sync()\n        return entry.task\n\n    async def fail',
        '            self._tasks.changed(entry)\n        try:\n            await self._tasks.sync()\n        except OSError as error:\n            print(error)\n        return entry.task\n\n    async def fail',
      ],
    ],
  },
  {
    id: 'true-is-one-inside',
    mistake:
      'knows that 1 == True in Python, but compares only the types of the whole payloads, not of what is in them',
    file: BROKER_PY,
    replace: [
      [
        'not same_json(known.task.payload, payload)',
        '(type(known.task.payload), known.task.payload) != (type(payload), payload)',
      ],
    ],
  },
  {
    id: 'one-accent-or-two',
    mistake: 'treats two texts as equal if they look the same, but an é can be one character or two',
    file: BROKER_PY,
    replace: [
      ['import time\n', 'import json\nimport time\nimport unicodedata\n'],
      [
        'not same_json(known.task.payload, payload)',
        'len({unicodedata.normalize("NFC", json.dumps(each, ensure_ascii=False, sort_keys=True)) for each in (known.task.payload, payload)}) > 1',
      ],
    ],
  },
  {
    id: 'splits-lease-at-the-first-colon',
    mistake:
      "takes the text before the lease's first colon for the task's id, but an id can have a colon, too",
    file: BROKER_PY,
    replace: [
      [
        '        if entry.completed_by != lease_id:\n',
        "        if lease_id.split(':')[0] != id:\n            raise HttpError(409, 'lease_lost', 'That lease is for another task.')\n        if entry.completed_by != lease_id:\n",
      ],
    ],
  },
  {
    id: 'looks-at-a-thousand-tasks',
    mistake: 'looks for a ready task only among the first thousand, which are all completed at some point',
    file: BROKER_PY,
    replace: [
      ['oldest_ready(self._tasks.unfinished(), now)', 'oldest_ready(list(self._tasks.all())[:1000], now)'],
    ],
  },
  {
    id: 'drops-a-long-payload',
    mistake:
      "drops a long payload once the task is completed, and then doesn't recognize a late copy of the task",
    file: BROKER_PY,
    replace: [
      [
        '            entry.task.status = TaskStatus.COMPLETED\n',
        '            entry.task.status = TaskStatus.COMPLETED\n            if len(str(entry.task.payload)) > 1000:\n                entry.task.payload = None\n',
      ],
    ],
  },
  {
    id: 'shortens-the-error',
    mistake: "keeps only the beginning of a worker's error",
    file: BROKER_PY,
    replace: [['        entry.task.error = error\n', '        entry.task.error = error[:500]\n']],
  },
  {
    id: 'tie-broken-by-the-wall-clock',
    mistake: 'breaks ties by the time on the wall clock, which can be set back',
    file: 'workqueue/broker.py',
    replace: [
      ['    oldest_ready,\n', ''],
      [
        '        entry = oldest_ready(self._tasks.unfinished(), now)\n',
        '        ready = [\n            entry\n            for entry in self._tasks.all()\n            if entry.task.status == TaskStatus.PENDING and (entry.task.available_at or 0) <= now\n        ]\n        # In a tie, the one that arrived first.\n        entry = min(ready, key=lambda entry: (entry.task.available_at or 0, entry.task.created_at), default=None)\n',
      ],
    ],
  },
  {
    id: 'broker-has-a-circuit-breaker',
    mistake:
      'After five failures in a row, hands out nothing until the pause is over, because the cause must be something that all tasks need. But it may be just two broken tasks.',
    file: 'workqueue/broker.py',
    replace: [
      [
        '        self._wall_clock = wall_clock\n',
        '        self._wall_clock = wall_clock\n        self._failures_in_a_row = 0\n        self._resting_until: float = 0\n',
      ],
      [
        '        entry = oldest_ready(self._tasks.unfinished(), now)\n',
        '        if now < self._resting_until:\n            return None\n        entry = oldest_ready(self._tasks.unfinished(), now)\n',
      ],
      [
        '            entry.completed_by = lease_id\n',
        '            entry.completed_by = lease_id\n            self._failures_in_a_row = 0\n',
      ],
      [
        '        entry.task.error = error\n',
        '        entry.task.error = error\n        self._failures_in_a_row += 1\n',
      ],
      [
        '            make_pending(entry, now_ms() + pause)\n',
        "            available_at = now_ms() + pause\n            make_pending(entry, available_at)\n            # If everything fails, the cause isn't the task. Give it time to go away.\n            if self._failures_in_a_row >= 5:\n                self._resting_until = available_at\n",
      ],
    ],
  },
  {
    id: 'conflict-ignores-list-order',
    mistake:
      "Sorts lists before it compares them, as it does with an object's fields. But in a list, the order matters.",
    file: 'workqueue/broker.py',
    replace: [
      [
        'import time\nfrom collections.abc import Callable\n',
        'import json\nimport time\nfrom collections.abc import Callable\n',
      ],
      [
        'class Broker:\n',
        'def _canonical(value: Any) -> str:\n    """The value as JSON, in an order that doesn\'t depend on the sender."""\n    if isinstance(value, dict):\n        fields = sorted(f"{json.dumps(name)}:{_canonical(inner)}" for name, inner in value.items())\n        return "{" + ",".join(fields) + "}"\n    if isinstance(value, list):\n        return "[" + ",".join(sorted(_canonical(inner) for inner in value)) + "]"\n    return json.dumps(value)\n\n\nclass Broker:\n',
      ],
      ['not same_json(known.task.payload, payload)', '_canonical(known.task.payload) != _canonical(payload)'],
    ],
  },
  {
    id: 'same-data-as-dead-letter-buried',
    mistake:
      'Sets a task aside after its first failure if one with the same data has already been set aside. But that may have been last week, when the bank was down.',
    file: 'workqueue/broker.py',
    replace: [
      [
        '        entry.task.error = error\n        if entry.task.retries > self._settings.max_retries:\n',
        "        entry.task.error = error\n        # If the same work has already ended up in the dead letters, more retries won't help.\n        hopeless = any(\n            other.task.status == TaskStatus.FAILED and same_json(other.task.payload, entry.task.payload)\n            for other in self._tasks.all()\n        )\n        if hopeless or entry.task.retries > self._settings.max_retries:\n",
      ],
    ],
  },
  {
    id: 'restart-intensity-window',
    mistake:
      'Starts counting failures from 0 again if the last one was long ago. So a broken task that runs for a minute before it fails is tried forever.',
    file: 'workqueue/broker.py',
    replace: [
      [
        '        self._wall_clock = wall_clock\n',
        '        self._wall_clock = wall_clock\n        # When each task last failed, by task id.\n        self._failed_at: dict[str, float] = {}\n',
      ],
      [
        '        pause = backoff_ms(entry.task.retries, self._settings)\n',
        '        # Only failures in quick succession mean that the task is broken.\n        if now_ms() - self._failed_at.get(id, now_ms()) > 10 * self._settings.backoff_max_ms:\n            entry.task.retries = 0\n        self._failed_at[id] = now_ms()\n        pause = backoff_ms(entry.task.retries, self._settings)\n',
      ],
    ],
  },
  {
    id: 'prefetch-limit',
    mistake:
      'Gives a worker that already holds 20 tasks no more, so that something is left for the others. But there may be no others, and the contract has no such limit.',
    file: 'workqueue/broker.py',
    replace: [
      [
        '        entry = oldest_ready(self._tasks.unfinished(), now)\n',
        '        # Leave something for the others.\n        held = [other for other in self._tasks.all() if other.lease is not None and other.lease.worker == worker]\n        if len(held) >= 20:\n            return None\n        entry = oldest_ready(self._tasks.unfinished(), now)\n',
      ],
    ],
  },
  {
    id: 'expiry-keeps-the-raise',
    mistake: "finishes the function, but leaves the starter's last line in it",
    file: BROKER_PY,
    replace: [
      [
        END_OF_EXPIRY,
        `${END_OF_EXPIRY}        raise NotImplementedError("not implemented: expire-leases")\n`,
      ],
    ],
  },
  {
    id: 'expiry-crashes-at-the-end',
    mistake: "misspells a method in the last line, where only the broker's timer sees the error",
    file: BROKER_PY,
    replace: [[END_OF_EXPIRY, `${END_OF_EXPIRY}        self._tasks.synk()\n`]],
  },
  {
    id: 'expiry-forgiven-after-broker-pause',
    mistake: "doesn't count a lease that ran out long ago as a failure",
    file: 'workqueue/broker.py',
    replace: [
      [
        '        for entry in expired_entries(self._tasks.unfinished(), now):\n',
        "        for entry in expired_entries(self._tasks.unfinished(), now):\n            if entry.lease is not None and now - entry.lease.expires_at > self._settings.lease_ms:\n                # The broker itself was asleep, so the worker couldn't extend its lease. That's like a restart.\n                make_pending(entry, now)\n                self._tasks.changed(entry)\n                continue\n",
      ],
    ],
  },
  {
    id: 'repeat-replaces-the-result',
    mistake: 'stores the result even if the task is already completed',
    file: BROKER_PY,
    replace: [
      [
        '        if entry.completed_by != lease_id:\n',
        '        if entry.completed_by == lease_id:\n            entry.task.result = result\n        else:\n',
      ],
    ],
  },
  {
    id: 'ids-expire',
    mistake: 'takes a known id for a new one if it first saw it more than a day ago',
    file: 'workqueue/broker.py',
    replace: [
      [
        '        known = self._tasks.get(id)\n',
        '        known = self._tasks.get(id)\n        if self._wall_clock() - vars(self).setdefault("first_seen", {}).setdefault(id, self._wall_clock()) > 86_400_000:\n            known = None\n',
      ],
    ],
  },
  {
    id: 'worker-leaves-slash-unescaped',
    mistake: "doesn't percent-encode a slash in a task's id",
    file: 'workqueue/work_loop.py',
    replace: [["quote(task.id, safe='')", 'quote(task.id)']],
  },
  {
    id: 'leases-to-a-worker-that-hung-up',
    mistake: 'gives a task to a waiting worker that has hung up',
    chapter: 'promises/workqueue.md#hang-up',
    file: 'workqueue/broker.py',
    replace: [['while not gone():', 'while True:']],
  },
  {
    id: 'stops-extending-after-loss',
    mistake:
      'stops extending a lease as soon as one extension gets no 200, even if only the response was lost',
    chapter: 'promises/workqueue.md#repeat',
    file: 'workqueue/work_loop.py',
    replace: [
      [
        'in_background(worker.send(f"{path}/extend", {"leaseId": lease_id}, worker.lease_ms / 3))\n',
        'answer = await worker.send(f"{path}/extend", {"leaseId": lease_id}, worker.lease_ms / 3)\n        if answer is None or answer.status != 200:\n            return\n',
      ],
    ],
  },
  {
    id: 'reads-without-sync',
    mistake: "lets a read show a change that isn't on disk yet",
    chapter: 'promises/workqueue.md#crash',
    file: 'workqueue/queue.py',
    replace: [['take_copy()\n        await self._tasks.sync()', 'take_copy()']],
  },
  {
    id: 'reads-after-sync',
    mistake: 'waits for the disk before it reads, so a read shows a change that came in the meantime',
    chapter: 'promises/workqueue.md#crash',
    file: 'workqueue/queue.py',
    replace: [['return copy', 'return take_copy()']],
  },
  {
    id: 'refuses-without-sync',
    mistake: "refuses other data for a task that isn't on disk yet",
    chapter: 'promises/workqueue.md#crash',
    file: 'workqueue/queue.py',
    replace: [['            await self._tasks.sync()\n            raise', '            raise']],
  },
  {
    id: 'no-timer-after-restart',
    mistake: 'starts no timer for a pause that began before a restart',
    chapter: 'promises/workqueue.md#crash',
    file: 'workqueue/task_table.py',
    replace: [['False\n        self._set_alarm()', 'False']],
  },
  {
    id: 'retry-wakes-no-one',
    mistake: "doesn't tell waiting workers about a dead letter that is retried",
    chapter: 'promises/workqueue.md#dead-letters',
    file: 'workqueue/task_table.py',
    replace: [
      [
        'entry.task.id)\n        self._reschedule()',
        'entry.task.id)\n        if entry.task.status == "pending" and entry.task.retries == 0 and entry.leases > 0:\n            return\n        self._reschedule()',
      ],
    ],
  },
  {
    id: 'waits-only-once',
    mistake: 'gives a waiting worker a 204 as soon as another one has taken a new task',
    chapter: 'promises/workqueue.md#wait',
    file: 'workqueue/broker.py',
    replace: [
      [
        '            await self._tasks.next_change(time_left, changes)\n',
        '            known = len([*self._tasks.all()])\n            await self._tasks.next_change(time_left, changes)\n            if len([*self._tasks.all()]) > known and not gone():\n                return await self.lease(worker)\n',
      ],
    ],
  },
  {
    id: 'limits-before-filtering',
    mistake: 'applies the limit of GET /tasks before the status',
    chapter: 'promises/workqueue.md#list',
    file: 'workqueue/task_table.py',
    replace: [['in self.all() if', 'in [*self.all()][:limit] if']],
  },
  {
    id: 'retry-of-unknown-is-500',
    mistake: "doesn't expect a retry of a task that doesn't exist",
    chapter: 'fundamentals/03-queue-system.md#dead-letters',
    file: 'workqueue/broker.py',
    replace: [['find(id)\n        if entry.task.status !=', 'get(id)\n        if entry.task.status !=']],
  },
  {
    id: 'worker-drops-empty-result',
    mistake: 'a worker treats a result of 0, false, or "" as missing',
    chapter: 'promises/workqueue.md#workers',
    file: 'workqueue/work_loop.py',
    replace: [['"result": result}', '"result": result or None}']],
  },
  {
    id: 'worker-omits-the-error',
    mistake: 'a worker reports a failure without its error, so the broker refuses the report',
    chapter: 'promises/workqueue.md#work',
    file: 'workqueue/work_loop.py',
    replace: [['"error": str(error)', '"reason": str(error)']],
  },
  {
    id: 'worker-reports-failure-once',
    mistake: 'a worker repeats its other requests, but not the report of a failure',
    chapter: 'promises/workqueue.md#repeat',
    file: 'workqueue/work_loop.py',
    replace: [['if worker.stopping:', 'if worker.stopping or path.endswith("/fail"):']],
  },
  {
    id: 'dict-for-a-tuple',
    mistake: 'returns the task and whether it was added in a dict instead of a tuple',
    file: BROKER_PY,
    replace: [['return entry.task, known is None', 'return {"task": entry.task, "added": known is None}']],
  },
];
