page: fundamentals/03-queue-system.md
minutes: { review: 5, concept: 15, diagram: 1, exercise: 24, run: 16, quiz: 4, summary: 2 }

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
    - typescript: "oldestReady(this.#tasks.all(), now)"
      python: "oldest_ready(self._tasks.all(), now)"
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
    ask: Twelve tasks arrive every second, and the workers can do only ten. Does a bigger queue help?
    options:
      - text: Yes, it absorbs the difference.
        why: That works for a burst, because a burst ends. Here, the difference comes back every second.
      - text: Yes, if the queue is kept on disk instead of in memory.
        why: A disk only makes the queue bigger. It fills up a little later.
      - text: No, the backlog grows without end.
        right: true
        why: Each task waits longer than the one before it. Only more workers or less work will help.

  - id: ch03-short-lease
    objective: lease
    ask: A lease lasts 30 seconds, the task takes 45, and the worker doesn't extend the lease. How many times is the work done?
    options:
      - text: Twice or more.
        right: true
        why: >-
          After 30 seconds, another worker gets the task while the first one carries on. The second worker is probably too slow as
          well.
      - text: Once, because the lease protects it.
        why: The lease protects it only until it runs out.
      - text: Never, because the lease ends too early.
        why: The work does get done. It's only the report that's refused.

  - id: ch03-dead-worker
    objective: lease
    ask: >-
      Predict: a worker is killed in the middle of a task, and its lease has a few seconds left. Right after the kill, how does
      the broker's `/stats` count this task?
    options:
      - text: As `pending`, because the task goes back immediately.
        why: For that, the broker would have to see that the worker is dead. It sees nothing.
      - text: As `processing`, because nothing has changed.
        right: true
        why: Nobody tells the broker. The task goes back only when its lease runs out.
      - text: As `failed`, because the worker didn't finish it.
        why: One failed delivery isn't the end of a task. And the broker doesn't know about this one yet.
    try:
      command: npx dsc chaos kill worker1
      transcript: dead-worker
      shows: '"processing": 1'

  - id: ch03-acknowledge
    objective: twice
    ask: When should a worker report a task as done, so that no task is ever lost?
    options:
      - text: After the work.
        right: true
        why: If the worker dies before that, another one gets the task. The price is that the work may be done twice.
      - text: When it gets the task.
        why: If the worker dies after that, the task is gone, and nobody knows.
      - text: Just before the last step, to save time.
        why: The gap is short, but a worker can die in it, and then nobody ever does the last step.

  - id: ch03-safe-twice
    objective: twice
    ask: Which task does no harm if it's delivered twice?
    options:
      - text: Charge the card $20.
        why: The customer pays twice, unless the bank recognizes the charge by its id.
      - text: Send an email to the customer.
        why: The customer gets two emails.
      - text: Set the status of order 7 to "paid".
        right: true
        why: The second time changes nothing, unless the status has changed in between.

  - id: ch03-late-report
    objective: twice
    ask: >-
      Predict: worker1 is paused in the middle of a task. Its lease runs out, and worker2 gets the task and completes it. Then
      worker1 continues and reports the task as done. What is it told?
    options:
      - text: "`completed`. It did do the work, after all."
        why: It did, but not under a lease that still counts. The broker keeps the result from worker2.
      - text: "`lease_lost`, and nothing changes."
        right: true
        why: The task was completed under a lease with another number.
      - text: "`pending`. There are two results now, so the task is done again."
        why: A late report changes nothing at all. A completed task stays completed.
    try:
      command: npx dsc chaos pause worker1
      transcript: paused-worker
      shows: "worker1 ends task dish: lease_lost"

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

  - id: ch03-poison
    objective: retry
    ask: "Predict: `MAX_RETRIES` is 3, and a task fails every time. How many times does the broker give it to a worker?"
    options:
      - text: Three times.
        why: Three is the number of *re*tries, and the first delivery comes before them.
      - text: Again and again, with longer and longer pauses.
        why: That's what would happen without a limit. A broken task would then keep your workers busy forever.
      - text: Four times.
        right: true
        why: It's delivered once, and then there are three retries. After the fourth failure, it's a dead letter.
    try:
      command: npx dsc call broker POST /task id=poison data.op=fail data.times:=99
      transcript: poison
      shows: "lease poison:4, retries 3"
