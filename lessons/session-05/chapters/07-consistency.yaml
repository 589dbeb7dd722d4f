page: data-store/07-consistency.md
minutes: { review: 5, concept: 16, diagram: 2, demo: 9, exercise: 22, run: 6, quiz: 4, summary: 2 }

objectives:
  stale: explain where a stale read comes from, and when it's a bug
  levels: say what eventual, session, quorum, and strong promise, and which of them still answer while the network is cut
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

  - id: ch07-election
    objective: levels
    ask: "Predict: the leader was killed a moment ago. Which reads does a follower still answer?"
    options:
      - text: "`eventual` reads, but not `strong` ones."
        right: true
        why: An `eventual` read doesn't need anyone else. A `strong` one needs a leader, and for about a second there isn't one.
      - text: None. Without a leader, there are no reads.
        why: Without a leader, there are no *writes*. An `eventual` read only looks at what the node has.
      - text: All of them, because two of three nodes are alive.
        why: Two of three can elect a leader, and then `strong` reads work again. Until then, they don't.
    try:
      command: npx dsc chaos kill-leader
      transcript: no-leader-reads
      shows: '"servedBy": "node3"'

  - id: ch07-invisible
    objective: levels
    ask: An entry is in a follower's log, but it isn't committed yet. Can an `eventual` read return it?
    options:
      - text: Yes, because `eventual` promises nothing.
        why: It promises that the value was committed at some point. Another leader may still remove this entry.
      - text: Only on the leader, because the leader's log is always right.
        why: If an entry isn't on a majority of the nodes, it can be lost along with the leader.
      - text: No, because the reader might see a value that never takes effect.
        right: true
        why: That's why reads look at what was applied, not at the log.

  - id: ch07-profile
    objective: session
    ask: >-
      A user saves her profile and reloads the page, which any node may serve. She has to see the change. What's the cheapest way?
    options:
      - text: Use `session`, with the token from her write.
        right: true
        why: The node waits until it has caught up that far, and most of the time it already has. Nobody else pays for it.
      - text: Use `strong` for every read.
        why: That works, but every read by anyone now costs a round trip to a majority.
      - text: Use `eventual`, because the nodes catch up within milliseconds.
        why: Most of the time, that's good enough. On the day when a node is slow, she saves her profile twice.

  - id: ch07-history
    objective: linearizable
    ask: >-
      Ann starts to write 7 and hasn't gotten a response yet. Ben reads and gets 7. After Ben has his response, Cem reads and gets
      the old value, 4. Then Ann gets her "done". Is this linearizable?
    options:
      - text: Yes. While the write is in progress, both values are right.
        why: >-
          Both are, as long as the responses fit together. But Ben's 7 says that the write has taken effect, and Cem asked after
          that.
      - text: No. Once a client has seen the 7, no client may get the 4 anymore.
        right: true
        why: Ben had his response before Cem sent his request. No instant for the write explains both.
      - text: You can't tell without the nodes' clocks.
        why: It's enough to know which responses came before which requests.

  - id: ch07-leader-reads
    objective: strong
    ask: 'A colleague says, "The leader has everything, so reading from the leader is strong." What did he forget?'
    options:
      - text: That the leader may be slow.
        why: A late response can still be right.
      - text: That the leader's disk may be broken.
        why: Then it doesn't respond at all.
      - text: That the leader may have been replaced without knowing it, and that a new leader may not know yet what's committed.
        right: true
        why: >-
          So the leader asks a majority after the read has arrived, and strong reads wait until its own first entry is committed.

  - id: ch07-ack-one
    objective: cost
    ask: >-
      Predict: `node1` is the leader and gets cut off. A client writes to it with `ack=one` and gets a 200. The others elect
      `node2`, and the network heals. What's left of the write?
    options:
      - text: Nothing. It's lost on all three nodes.
        right: true
        why: The client asked for the promise of a single node, and that's what it got.
      - text: The value is there, because the write was acknowledged.
        why: Only one node acknowledged it. `node2` never heard of it, and all the logs become copies of the one on `node2`.
      - text: The value is on `node1`, but not on the others.
        why: All the logs end up the same. A value never stays on just some of the nodes.
    try:
      command: npx dsc chaos isolate node1
      transcript: hope
      shows: no_such_key

  - id: ch07-bill
    objective: cost
    ask: "Predict: messages to and from `node2`, a follower, take 100 ms longer. Which reads from it slow down?"
    options:
      - text: All of them.
        why: A read that doesn't ask anyone doesn't notice the delay.
      - text: "`quorum` and `strong` reads."
        right: true
        why: >-
          They need a round trip to other nodes. `eventual` doesn't ask anyone, and neither does `session` if the node has caught
          up far enough.
      - text: Only `strong` reads, because they go to the leader.
        why: "`quorum` doesn't go to the leader, but it does ask other nodes."
    try:
      command: npx dsc chaos delay 100ms node2
      transcript: bill
      shows: "consistency=quorum -> 200"
