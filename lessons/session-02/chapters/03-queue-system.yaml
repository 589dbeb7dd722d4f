page: fundamentals/03-queue-system.md
minutes: { review: 5, concept: 21, diagram: 1, exercise: 34, run: 8, quiz: 4, summary: 3 }

objectives:
  decouple: explain how a producer and its workers can work together without ever meeting
  lease: hand out work under a lease, so that a worker can die in the middle of it
  twice: explain why a task may be done twice, and what makes that harmless
  durable: say when a broker can promise "I've got it", and what a crash can still destroy
  retry: retry failed tasks with longer and longer pauses, and set aside those that never succeed

annotation:
  region: lease
  intro: >-
    The broker hands out a task in a handful of lines. Imagine that two workers ask at the same moment, and that the broker can be
    killed between any two lines.
  notes:
    - typescript: "oldestReady(this.#tasks.unfinished(), now)"
      python: "oldest_ready(self._tasks.unfinished(), now)"
      ask: Two workers ask at the same moment. Why don't they both find the same task here?
      answer: >-
        Everything up to the first `await` runs in one go. By the time the second worker's request gets to this line, the first
        one has already marked its task as `processing`, so that task is no longer ready.
    - typescript: "grantLease(entry, worker, now, this.#settings.leaseMs)"
      python: "grant_lease(entry, worker, now, self._settings.lease_ms)"
      ask: >-
        A colleague wants to be extra careful. Before this line, he writes a record of the lease to disk and waits for it. When
        can two workers now get the same task?
      answer: >-
        During that wait. There's now an `await` between finding the task and marking it, and a second worker that asks in the
        meantime finds the same task, still pending. So mark the task first, and then wait for the disk. A crash between the two
        is harmless. The task was taken only in memory, so it's pending after the restart, and no worker had been told that it had
        the task.
    - typescript: "const grant = {"
      python: "grant = Grant("
      ask: This line copies what the worker will be told, before the broker waits for the disk. Why not after the wait?
      answer: >-
        While the broker waits for the disk, other requests get their turn, and the task may change. A very short lease may even
        have run out. The worker has to be told what *it* was given, not what has become of the task since.
    - typescript: "await this.#tasks.sync();"
      python: "await self._tasks.sync()"
      ask: The task itself has been on disk for a long time. What could you lose if the broker responded without this wait?
      answer: >-
        The lease number. After a crash, the broker wouldn't know about `dish:1` and would hand the task out as `dish:1` again.
        Then two workers would hold the same number, and the broker couldn't tell the first one's late report from the second
        one's.

quiz:
  - id: ch03-overload
    objective: decouple
    ask: >-
      Twelve tasks arrive every second, and the workers can do only ten. You make the queue much bigger. What happens to
      the time that a task waits?
    options:
      - text: It drops to almost nothing.
        why: A queue doesn't make the workers any faster.
      - text: It levels off after a few seconds.
        why: That happens with a burst, because a burst ends. Here, the difference comes back every second.
      - text: It grows until the queue is full.
        right: true
        why: Each task waits longer than the one before it. Only more workers or less work will help.

  - id: ch03-short-lease
    objective: lease
    ask: A lease lasts 30 seconds, the task takes 45, and the worker doesn't extend the lease. How many times is the work done?
    options:
      - text: More than once.
        right: true
        why: >-
          After 30 seconds, another worker gets the task while the first one carries on. The second worker is probably too slow as
          well.
      - text: Exactly once.
        why: The lease protects the task only until it runs out.
      - text: Not even once.
        why: The work does get done. It's only the report that's refused.

  - id: ch03-dead-worker
    objective: lease
    ask: >-
      Predict: a worker is killed in the middle of a task, and its lease has a few seconds left. Right after the kill, how does
      the broker's `/stats` count this task?
    options:
      - text: As `pending`.
        why: For that, the broker would have to see that the worker is dead. It sees nothing.
      - text: As `processing`.
        right: true
        why: Nobody tells the broker. The task goes back only when its lease runs out.
      - text: As `failed`.
        why: One failed delivery isn't the end of a task. And the broker doesn't know about this one yet.
    try:
      command: npx dsc chaos kill worker1
      transcript: dead-worker
      shows: '"processing": 1'

  - id: ch03-acknowledge
    objective: twice
    ask: When should a worker report a task as done, so that no task is ever lost?
    options:
      - text: Right after the last step.
        right: true
        why: If the worker dies before that, another one gets the task. The price is that the work may be done twice.
      - text: Right after it gets the task.
        why: If the worker dies after that, the task is gone, and nobody knows.
      - text: Right before the last step.
        why: The gap is short, but a worker can die in it, and then nobody ever does the last step.

  - id: ch03-safe-twice
    objective: twice
    ask: Which task does no harm if it's delivered twice?
    options:
      - text: Charge $20 for order 7.
        why: The customer pays twice, unless the bank recognizes the charge by its id.
      - text: Email the receipt for order 7.
        why: The customer gets two emails.
      - text: Mark order 7 as paid.
        right: true
        why: The second time changes nothing, unless the status has changed in between.

  - id: apply-stale-export
    objective: twice
    ask: >-
      A worker stalls during an export, and its lease runs out. Another worker uploads a newer file. Then the first one
      wakes up and overwrites it. What would have prevented that for certain?
    options:
      - text: The worker checks its lease just before it uploads.
        why: It can stall again between the check and the upload.
      - text: The file server refuses an older lease number.
        right: true
        why: That's a fencing token. Only the system that's being changed can refuse a late change.
      - text: The broker refuses the first worker's report.
        why: It does, but by then the file has been overwritten.

  - id: ch03-lost-promise
    objective: durable
    ask: >-
      The broker is killed after its `sync`, but before its 201 leaves. The producer sends the task again with the same id. How
      many tasks are there?
    options:
      - text: One.
        right: true
        why: The task is on disk, and the broker knows its id. It responds with 200 and doesn't add a second task.
      - text: None.
        why: The task is on disk. And even if it weren't, the retry would add it.
      - text: Two.
        why: That would happen without an id, because then the broker couldn't recognize the retry.

  - id: apply-mail-outage
    objective: retry
    ask: >-
      Your mail provider is down for an hour. Each email task gets three retries, a few seconds apart. What happens to
      an email from the start of that hour once the provider is back?
    options:
      - text: It goes out with the next retry.
        why: Its retries were used up within the first minute.
      - text: It's missing from the broker's disk.
        why: The broker stops handing the task out, but it keeps it.
      - text: It waits until someone puts it back in.
        right: true
        why: >-
          It's a dead letter, although there's nothing wrong with it. That's why someone has to watch the dead-letter
          queue.
