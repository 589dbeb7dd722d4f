page: consensus/15-consensus-system.md
minutes: { review: 5, concept: 20, diagram: 1, demo: 9, exercise: 24, run: 7, quiz: 4, summary: 2 }

objectives:
  apply: explain what a replicated state machine is, and what its apply is allowed to depend on
  reads: list what a leader must know before it answers a read, and in which order it finds out
  once: make a repeated request take effect once, and say where it has to be remembered
  limits: separate what Raft promises from what you have to build on top of it
  maybe: say what a client can conclude from a 503 and from a 504, and what it should do next
  choose: pick the weakest system that is good enough for a task

annotation:
  region: raft-apply
  intro: >-
    Ann's request 4 is committed, but the leader dies. Ann sends the request again, to the new leader, where it becomes a second
    entry. Every node calls this function for both entries, and after a restart it calls it for all entries again.
  notes:
    - typescript: "if (command === null) return null;"
      python: "if command is None:"
      ask: Which entries does this line handle, and what are they for?
      answer: >-
        The first entry of each leader. It changes nothing in the map, but committing it also committed everything that earlier
        leaders had left behind.
    - typescript: "if (last?.requestId === requestId) return last.outcome;"
      python: "if request_id == last_id:"
      ask: 'Why does it return the remembered outcome instead of just "done"? Think of a compare-and-set.'
      answer: >-
        The client wants to know how its request turned out. If that was a mismatch, "done" would be a lie. Computing the outcome
        again doesn't work either: a client that won would hear "mismatch", because by now the key holds the client's own value.
    - typescript: "if (last && requestId < last.requestId)"
      python: "if request_id < last_id:"
      ask: How can a smaller number ever arrive?
      answer: >-
        A copy of an earlier request got stuck on the way and arrives after a later one. Executing it now would mean doing it
        twice, or in the wrong order. Its client isn't waiting for it anymore.
    - typescript: "const outcome = this.execute(command, index);"
      python: "outcome = self.execute(command, entry.index)"
      ask: >-
        The node is killed right after this line, before it has remembered the outcome. Does it execute the request twice after
        the restart?
      answer: >-
        No. The map and the table are both in memory, so both are gone. The node applies its log from the beginning and rebuilds
        them together. If the map were on disk, the node would have to write both there in a single step.

quiz:
  - id: ch15-deterministic
    objective: apply
    ask: 'The log contains a command "give this customer the next free number". Which `apply` is allowed?'
    options:
      - text: One that takes the highest number in the map and adds one.
        right: true
        why: It depends only on the state, and every node has the same state when it gets to this entry.
      - text: One that picks a random number that isn't in use yet.
        why: Every node would pick a different one.
      - text: One that takes the time in milliseconds, because that only ever grows.
        why: Three nodes apply the entry at three different times. After a restart, there's a fourth.

  - id: ch15-where-decided
    objective: apply
    ask: A compare-and-set can succeed or fail. Where is that decided?
    options:
      - text: On the leader, when the request arrives. The leader has the newest map.
        why: >-
          Other entries can still come before this one in the log. The state may have changed by the time this entry is applied.
      - text: In the client, which read the value before.
        why: Another client may have written between its read and its write.
      - text: In `apply`, on every node.
        right: true
        why: At this point in the log, all nodes have the same state, so they all get the same result.

  - id: ch15-old-leader
    objective: reads
    ask: >-
      Predict: the leader, `node1`, is cut off. `node2` is elected, and a client uses it to replace `tiles` with `slate`. What
      does `node1` return for `GET /kv/roof`?
    options:
      - text: tiles
        why: You'd get that only with `?local=true`. Without it, the node has to be sure, and it can't be.
      - text: slate
        why: Nothing has reached `node1` since it was cut off.
      - text: an error
        right: true
        why: The node can't find out whether its value is the newest, and it says so. A 503 is a response, too.
    try:
      command: npx dsc chaos isolate node1
      transcript: old-leader-reads
      shows: '"error": "no_quorum"'

  - id: ch15-new-leader
    objective: reads
    ask: A node was elected a millisecond ago, and a majority confirms that it's the leader. Why can't it answer a read yet?
    options:
      - text: It may have missed entries that were committed.
        why: Then it wouldn't have been elected. They're all in its log.
      - text: It doesn't know yet how much of its log is committed, so its map may be behind.
        right: true
        why: It finds out once the first entry of its own term is committed. Until then, the read has to wait.
      - text: The old leader may still be alive.
        why: That's possible. But the old leader can't get anything decided anymore, and a majority has confirmed the new one.

  - id: ch15-twice
    objective: once
    ask: >-
      Predict: a client adds "milk " to a list, with a number. The leader is killed. The client sends the request again, with the
      same number, to the new leader, which was a follower the first time. What does it get?
    options:
      - text: '"milk ", with the same version as the first time.'
        right: true
        why: The table of clients is part of the replicated state. A node that has the value also remembers the request.
      - text: '"milk milk ", because the new leader sees the request for the first time.'
        why: It has applied the entry, and when it did, it noted whose request that was.
      - text: A 409, because the number has already been used.
        why: The same number means a repeated request, and that gets the same response. The 409 is for a smaller number.
    try:
      command: npx dsc chaos kill-leader
      transcript: asked-twice
      shows: '"key": "bill", "value": "milk "'

  - id: ch15-raft-alone
    objective: limits
    ask: 'A colleague says, "Our store runs on Raft, so it''s linearizable." What is missing?'
    options:
      - text: Nothing. That's what consensus is for.
        why: Consensus is about the log. What a client gets to see is decided at the edge of the store.
      - text: Synchronized clocks, so that reads can be put in order.
        why: No clock is needed. One optional optimization for reads uses clocks, and it makes the promise weaker.
      - text: Reads that make sure the node is still the leader, and a record of the requests that were already handled.
        right: true
        why: Without them, clients get old values and do things twice, on top of a perfect log.

  - id: ch15-all-down
    objective: maybe
    ask: >-
      Predict: two of three nodes are down. A client writes `straw` to the third one, the leader, and gets a 504. Then that node
      dies, too. It's restarted together with *one* of the others. What is the value?
    options:
      - text: The old one, because the write failed.
        why: A 504 says that nobody knows. The write is in the log of one of the two nodes.
      - text: straw
        right: true
        why: >-
          Only the node with the more up-to-date log can be elected. The last terms are equal and it has one more entry, which is
          the write. "Maybe" has become yes.
      - text: None at all, because the map was only in memory.
        why: The map was, but the log is on disk, and the nodes apply it again.
    try:
      command: npx dsc chaos kill node3
      transcript: all-down
      shows: '"value": "straw"'

  - id: ch15-choose
    objective: choose
    ask: An online shop shows how many people are looking at each product right now. What do you use?
    options:
      - text: A store where every node answers, and has the latest value sooner or later.
        right: true
        why: An old number does no harm. Consensus is for the few things where two different answers cost money.
      - text: The store from this session. Wrong numbers make a bad impression.
        why: That's the most expensive way to count something that's wrong a second later anyway, and it stops without a majority.
      - text: The queue from session 2, with one task for each visitor.
        why: The queue is for tasks that must be done, each at least once. Nobody misses a visitor who wasn't counted.
