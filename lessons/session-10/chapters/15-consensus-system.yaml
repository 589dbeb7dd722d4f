page: consensus/15-consensus-system.md
minutes: { review: 5, concept: 19, diagram: 1, demo: 2, exercise: 34, run: 6, quiz: 4, summary: 4 }

objectives:
  apply: explain what a replicated state machine is, and what its apply is allowed to depend on
  reads: list what a leader must know before it answers a read, and in which order it finds out
  once: make a repeated request take effect once, and say where it has to be remembered
  limits: separate what log replication guarantees from what you have to build on top of it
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
      - text: One that adds one to the highest number in the map.
        right: true
        why: It depends only on the state, and every node has the same state when it gets to this entry.
      - text: One that picks a random number that isn't in use yet.
        why: Every node would pick a different one.
      - text: One that takes the current time in milliseconds.
        why: Three nodes apply the entry at three different times. After a restart, there's a fourth.

  - id: ch15-where-decided
    objective: apply
    ask: A compare-and-set can succeed or fail. Where is that decided?
    options:
      - text: On the leader, when the request arrives.
        why: >-
          Other entries can still come before this one in the log. The state may have changed by the time this entry is applied.
      - text: In the client, when it reads the value.
        why: Another client may have written between its read and its write.
      - text: On each node, when it applies the entry.
        right: true
        why: At this point in the log, all nodes have the same state, so they all get the same result.

  - id: apply-revoked-key
    objective: reads
    ask: >-
      Your gateway looks up API keys in this store. To save round trips, a colleague has the leader answer at once if a
      majority responded within the last five seconds. You revoke a key, and get a 200. Can a later lookup still find
      it?
    options:
      - text: No. The 200 means that every node has applied the change.
        why: It means that a majority has the entry. A leader that was cut off has never heard of it.
      - text: No. A majority has recently confirmed the node that answers.
        why: That was before the read arrived. Five seconds is plenty of time for an election and a write.
      - text: Yes. A leader that was just replaced still trusts its map.
        right: true
        why: The new leader revoked the key, and the old one doesn't know. It has to ask after the read arrives.

  - id: ch15-new-leader
    objective: reads
    ask: A node was elected a millisecond ago, and a majority confirms that it's the leader. Why can't it answer a read yet?
    options:
      - text: Its log may be missing committed entries.
        why: Then it wouldn't have been elected. They're all in its log.
      - text: Its map may be missing committed writes.
        right: true
        why: It can't be sure what to apply until the first entry of its own term is committed, so the read has to wait.
      - text: The old leader may still be committing writes.
        why: The old leader can't get anything new decided, because a majority has moved on to the new term.

  - id: apply-shared-client-id
    objective: once
    ask: >-
      You scale a billing service from one process to two. Both use the client id `billing`, and each counts its own
      requests. The first appends a charge as request 7. Then the second appends a different charge, also as request 7.
      What happens to that one?
    options:
      - text: It gets a 200, and is never stored.
        right: true
        why: It looks like a retry, so it gets the first charge's outcome. Each process needs its own client id.
      - text: It gets a 200, and is stored once.
        why: The store recognizes a request by its client and its number. It doesn't compare the commands.
      - text: It gets a 409, and is never stored.
        why: The 409 is for a smaller number. The same number gets the remembered outcome, so nobody notices.

  - id: ch15-raft-alone
    objective: limits
    ask: 'A colleague says, "Our store runs on Raft, so it''s linearizable." What is missing?'
    options:
      - text: Nothing, as long as a majority is up.
        why: Consensus is about the log. What a client gets to see is decided at the edge of the store.
      - text: Synchronized clocks, and timestamps on reads.
        why: No clock is needed. The log orders the writes, and a majority confirms each read.
      - text: Confirmed reads, and a record of handled requests.
        right: true
        why: Without them, clients get old values and do things twice, on top of a perfect log.

  - id: ch15-all-down
    objective: maybe
    ask: >-
      Predict: two of three nodes are down. A client writes `straw` to the third one, the leader, and gets a 504. Then that node
      dies, too. It's restarted together with *one* of the others. What is the value?
    options:
      - text: The key has its old value.
        why: A 504 says that nobody knows. The write is in the log of one of the two nodes.
      - text: The key has the value `straw`.
        right: true
        why: >-
          Only the node with the more up-to-date log can be elected. The last terms are equal and it has one more entry, which is
          the write. "Maybe" has become yes.
      - text: The key has no value at all.
        why: The map was lost, but the log is on disk, and the nodes apply it again.
    try:
      command: npx dsc chaos kill node3
      transcript: all-down
      shows: '"value": "straw"'

  - id: ch15-choose
    objective: choose
    ask: An online shop shows how many people are looking at each product right now. What do you use?
    options:
      - text: The store from session 3, in its `ap` mode.
        right: true
        why: A wrong number does no harm, and any node can take a write. Consensus is for the few things where two different answers cost money.
      - text: The store from this session, with confirmed reads.
        why: That's the most expensive way to count something that's wrong a second later anyway, and it stops without a majority.
      - text: The queue from session 2, with a task per visitor.
        why: The queue is for tasks that must be done, each at least once. Nobody misses a visitor who wasn't counted.
