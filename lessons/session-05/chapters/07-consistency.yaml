page: data-store/07-consistency.md
minutes: { review: 5, concept: 20, diagram: 1, demo: 4, exercise: 32, run: 6, quiz: 4, summary: 4 }

objectives:
  stale: explain where a stale read comes from, and when it's a bug
  levels: say what eventual, session, quorum, and strong promise, and which of them still answer during a network partition
  session: explain how a token lets a client see its own writes and never go back in time
  linearizable: decide whether a small history is linearizable
  strong: name what a leader has to know before it answers a strong read
  cost: choose a level for a read, and say what it costs

annotation:
  region: read-strong
  intro: >-
    This is a complete strong read. Imagine that the node can be paused for a minute before any of these lines, and that the
    others can elect another leader in the meantime.
  notes:
    - typescript: "if (leadership === undefined) return undefined;"
      python: "if leadership is None:"
      ask: Who answers the read in this case?
      answer: >-
        The node that this one believes to be the leader. The read is forwarded once. If that node isn't the leader either, the
        response is a 503. A follower never answers a strong read, however fresh its copy may be, because it can't know how fresh
        it is.
    - typescript: "if (!(await leadership.isReady()))"
      python: "if not await leadership.is_ready():"
      ask: >-
        The old leader acknowledged `x` and died. The new one has `x` in its log. What would a reader get without this line, and
        until when?
      answer: >-
        The value from before `x`, until the new leader's first entry is committed. The new leader has `x`, but it doesn't know
        yet that `x` is committed, so it hasn't applied it. That's a stale read from a node that really is the leader.
    - typescript: "if (!(await leadership.confirm()))"
      python: "if not await leadership.confirm():"
      ask: What does this line rule out? And why does it have to ask now, if there was a heartbeat fifty milliseconds ago?
      answer: >-
        It rules out that another leader was elected and has acknowledged a write. The responses from fifty milliseconds ago only
        say that there was no other leader *then*. Between that heartbeat and now, this process may have been paused for any
        length of time.
    - typescript: "return this.#keyValues.get(key);"
      python: "return self._key_values.get(key)"
      ask: While the leader waits for the confirmation, another client's write is committed. May the read return it?
      answer: >-
        Yes. The two overlap, so either can count as the first. The read just can't return anything older than what was
        acknowledged before it arrived. And that was applied here long ago, because this node is ready and still the leader.

quiz:
  - id: ch07-cut-off
    objective: stale
    ask: >-
      Predict: `track` is 4 everywhere. `node3` is cut off, and a client writes 7 to `node1`. What does `node3` return for an
      `eventual` read, and for a `quorum` read?
    options:
      - text: 7, and 7.
        why: Nothing has reached `node3` since it was cut off. It can't know about the 7.
      - text: 4, and 4.
        why: For `quorum`, it would have to hear from a majority, and it hears from nobody. So it refuses.
      - text: 4, and an error.
        right: true
        why: "`eventual` makes no promise about age. `quorum` does, and a node that can't keep a promise says so."
    try:
      command: npx dsc chaos isolate node3
      transcript: stale-read
      shows: '"value": 4, "version": 2, "servedBy": "node3"'

  - id: apply-invoice-job
    objective: session
    ask: >-
      A web server writes an invoice and queues a job to email it. The worker reads the invoice from a follower with
      `session` and its own token, and sometimes gets a 404. What fixes that for good?
    options:
      - text: Passing the write's token along in the job.
        right: true
        why: >-
          The worker's token covers only what the worker has seen. With the writer's token, no node answers from before
          the invoice.
      - text: Delaying each of the jobs by a full second.
        why: That hides the problem until the day when the replication lag is more than a second.
      - text: Sending the worker's reads to a single follower.
        why: That follower can be behind, too, and the worker's token gives it no reason to wait.

  - id: ch07-invisible
    objective: levels
    ask: An entry isn't committed yet. Where can an `eventual` read return it?
    options:
      - text: On any node that has it.
        why: That level promises that the value was committed at some point. Another leader may still remove this entry.
      - text: On the leader alone.
        why: If an entry isn't on a majority of the nodes, it can be lost along with the leader.
      - text: On no node at all.
        right: true
        why: The reader might see a value that never takes effect. That's why reads look at what was applied.

  - id: apply-help-articles
    objective: levels
    ask: >-
      Each of your three data centers has one node of the store, and a web server that reads help articles from it. The
      articles have to load even in a data center that's cut off, and even for visitors who have just written something
      through another one. Which level do you use?
    options:
      - text: "`session`"
        why: >-
          A visitor's token may be ahead of the node that's cut off. It can neither catch up nor reach the leader, so
          the read fails.
      - text: "`eventual`"
        right: true
        why: It's the only level that never needs another node, and an old article is better than none.
      - text: "`quorum`"
        why: It doesn't need the leader, but it does need a majority, and this node is alone.

  - id: ch07-history
    objective: linearizable
    ask: >-
      Ann starts to write 7 and hasn't gotten a response yet. Ben reads and gets 7. After Ben has his response, Cem reads and gets
      the old value, 4. Then Ann gets her "done". Is this linearizable?
    options:
      - text: Yes, the write overlaps the two reads.
        why: >-
          An overlap allows either value. But Ben's 7 says that the write has taken effect, and Cem asked after
          that.
      - text: No, Cem's read began after Ben's had ended.
        right: true
        why: Ben had his response before Cem sent his request. No instant for the write explains both.
      - text: Maybe, depending on the nodes' clocks.
        why: It's enough to know which responses came before which requests.

  - id: ch07-leader-reads
    objective: strong
    ask: 'A colleague says, "The leader has everything, so reading from the leader is strong." What did he forget?'
    options:
      - text: That the leader may be slower than its followers.
        why: A late response can still be right.
      - text: That a follower may still be missing some entries.
        why: A follower that's behind doesn't make the leader's copy any older.
      - text: That the leader may have been replaced by now.
        right: true
        why: >-
          So the leader asks a majority after the read has arrived. A new leader also waits until its first entry is committed.

  - id: ch07-ack-one
    objective: cost
    ask: >-
      Predict: `node1` is the leader and gets cut off. After that, a client writes to it with `ack=one` and gets a 200. The others
      elect `node2`, and the network heals. What's left of the write?
    options:
      - text: The value is gone from all three nodes.
        right: true
        why: The client asked for a single node's acknowledgment, and that's what it got.
      - text: The value is on all three nodes.
        why: Only one node acknowledged it. `node2` never heard of it, and all the logs become copies of the one on `node2`.
      - text: The value is only on `node1`.
        why: All the logs end up the same. A value never stays on just some of the nodes.
    try:
      command: npx dsc chaos isolate node1
      transcript: hope
      shows: no_such_key

  - id: ch07-bill
    objective: cost
    ask: "Predict: `node2`, a follower, has caught up. Now its messages take 100 ms longer. Which reads from it slow down?"
    options:
      - text: "`session` and `quorum` reads."
        why: A node that has caught up answers `session` reads alone, while `strong` reads have to go to the leader.
      - text: "`quorum` and `strong` reads."
        right: true
        why: >-
          They need a round trip to other nodes. `eventual` doesn't ask anyone, and neither does `session` if the node has caught
          up far enough.
      - text: "`strong` reads and no others."
        why: "`quorum` doesn't go to the leader, but it does ask other nodes."
    try:
      command: npx dsc chaos delay 100ms node2
      transcript: bill
      shows: "consistency=quorum -> 200"
