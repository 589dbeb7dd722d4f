page: consensus/14-log-replication.md
minutes: { review: 5, concept: 24, diagram: 1, demo: 15, exercise: 25, run: 6, quiz: 4, summary: 1 }

objectives:
  matching: explain what index and term together identify, and why a single question is enough to compare two whole logs
  repair: repair a follower's log, and tell nextIndex from matchIndex
  old-messages: explain why a follower truncates its log only at the first difference, and why a leader counts what it has sent
  committed: say when an entry is committed, and why being on a majority of the nodes isn't enough
  maybe: say what a client knows after a 200, 421, 503, or 504
  follower-commit: decide how far a follower can believe what the leader says is committed

annotation:
  region: raft-append-entries
  intro: >-
    This function handles what a leader sends. A follower's log has the terms 1, 1, 2. Now three messages arrive, in this order.
    (a) From the leader of term 3: after entry 2 (term 1) comes entry 3 (term 3), committed up to 2. (b) The same message again.
    (c) An old message from the leader of term 2: after entry 2 (term 1) comes entry 3 (term 2).
  notes:
    - typescript: "if (term < node.currentTerm) return"
      python: "if message.term < node.current_term:"
      ask: Which of the three messages does the node refuse here? What would happen without this line?
      answer: >-
        (c), because its leader has been replaced. Without this line, the node would remove entry 3 from term 3, even though it
        said yes to it in (a).
    - typescript: "if (termAt(node.log, prevLogIndex) !== prevLogTerm)"
      python: "if term_at(node.log, data.prev_log_index) != data.prev_log_term:"
      ask: "What does this line do for `prevLogIndex: 0`, and for an index far past the end of the log?"
      answer: >-
        Index 0 is before the log and has term 0 on every node, so it always matches. Past the end there's no term, and "none"
        differs from every number, so the node refuses. If you compare carelessly here, you accept entries after a gap.
    - typescript: "if (termAt(node.log, entry.index) === entry.term) continue;"
      python: "if term_at(node.log, entry.index) == entry.term:"
      ask: What does this line do for message (b)? And why is it enough to compare the term?
      answer: >-
        The entry is already there, so it stays, along with everything after it. Index and term together identify an entry. If the
        same index has the same term, it's the same command.
    - typescript: "cutFrom(node.log, entry.index);"
      python: "cut_from(node.log, entry.index)"
      ask: What does the node remove in (a)? Could it ever remove something that was committed?
      answer: >-
        It removes entry 3 from term 2, which wasn't committed. If it had been, the leader of term 3 would have it, or it couldn't
        have been elected. If this line ever removes a committed entry, the bug is somewhere else, in a vote or in the counting.
    - typescript: "const matchIndex = prevLogIndex + entries.length;"
      python: "match_index = data.prev_log_index + len(data.entries)"
      ask: Why not simply use the end of this node's log?
      answer: >-
        After the last entry in the message, this node may have entries that the leader doesn't have. The message says nothing
        about them. The leader would count this node as having its entry, even though the node has a different one.
    - typescript: "Math.min(leaderCommit, matchIndex)"
      python: "min(data.leader_commit, match_index)"
      ask: Suppose the leader had said that entry 4 is committed. Why wouldn't the node simply believe it?
      answer: >-
        The leader is talking about *its* entry 4. The node knows only that the two logs are the same up to the last entry in this
        message. And its commit index never goes down, even if an old message mentions a lower one.

quiz:
  - id: ch14-name
    objective: matching
    ask: Two nodes both have an entry with index 7 and term 3. What follows from that?
    options:
      - text: It's the same entry. You know nothing about the others.
        why: Each node accepted entry 7 only after the test for entry 6, and so on.
      - text: It's the same entry, and it's committed.
        why: They may be only two nodes out of five. And even an entry on three of them might not be committed.
      - text: It's the same entry, and the first six are the same as well.
        right: true
        why: >-
          There's one leader per term, and it writes one entry per index. And each node that accepted the entry had the same one
          before it.

  - id: ch14-three-drafts
    objective: repair
    ask: >-
      Predict: `node1` is the leader and gets cut off. Clients send it three commands (504). The others elect `node2`, which
      accepts one command (200). Then the network heals. What happens to the first three?
    options:
      - text: They're removed, and `node1`'s log becomes the same as `node2`'s.
        right: true
        why: They were on one disk, and from an earlier term. Their clients had been told "maybe".
      - text: They're added at the end of the common log.
        why: Their places are taken. Nobody moves entries around, because an entry in another place would be a different decision.
      - text: They win, because `node1`'s log is longer.
        why: Its last term is 1. A node that has an entry from term 2 doesn't vote for it.
    try:
      command: npx dsc chaos isolate node1
      transcript: two-diaries
      shows: '"index": 3, "term": 2'

  - id: ch14-next-index
    objective: repair
    ask: Because of a memory error, a leader's `nextIndex` for one follower becomes 1. What gets lost?
    options:
      - text: The follower's log, which is truncated at index 1.
        why: The follower truncates it only where an entry *differs*.
      - text: Only time. The leader sends everything again, and the follower already has it.
        right: true
        why: It's a guess, and any guess is allowed. With `matchIndex`, it would be a different story.
      - text: Committed entries, if the leader dies now.
        why: Nothing has changed on any disk.

  - id: ch14-old-message
    objective: old-messages
    ask: >-
      Predict: a follower has accepted entries 1 to 3 of term 5. Then an old message from the same leader arrives, with only entry
      1 in it. How long is the log afterward, and what does the follower respond?
    options:
      - text: One entry, with a matchIndex of 1.
        why: Then two entries that the leader may already have counted would be gone.
      - text: Three entries, and it refuses, because the message is old.
        why: The message is from the current term and passes the test, so the follower says yes.
      - text: Three entries, with a matchIndex of 1.
        right: true
        why: Nothing differs, so nothing is removed. And this message says nothing about entries 2 and 3.
    try:
      command: npx dsc call node2 POST /raft type=AppendEntries term:=5 from=node1 to=node2 data.prevLogIndex:=0 data.prevLogTerm:=0 data.entries.0.index:=1 data.entries.0.term:=5 data.entries.0.command:=null data.leaderCommit:=0
      transcript: old-message
      shows: '"matchIndex": 1'

  - id: ch14-sent
    objective: old-messages
    ask: >-
      A leader sends entries 5 and 6. Before the response arrives, clients add entries 7 to 9. The follower responds with a
      success. What's its `matchIndex` now?
    options:
      - text: 9, which is the end of the leader's log.
        why: The follower has never seen 7 to 9. The leader would count them on a disk that doesn't have them.
      - text: "6"
        right: true
        why: What counts is what the leader sent, not how long its log is by now.
      - text: The same as before, until the follower has 9.
        why: The follower definitely has 6, and that may be just what a majority was waiting for.

  - id: ch14-figure-8
    objective: committed
    ask: >-
      A new leader of term 4 has an entry from term 2 in its log, and now that entry is on two of three disks. Nobody has written
      anything in term 4 yet. Is the entry committed?
    options:
      - text: No. A node with an entry from term 3 can still be elected, and replaces it.
        right: true
        why: >-
          That node is out of the race only when an entry from term 4 is on a majority of the disks. That's why a leader begins
          with one of its own.
      - text: Yes. A majority has it, and every later leader needs a vote from that majority.
        why: >-
          It does need such a vote. But it gets one if its last term is later than 2, and a node with an entry from term 3
          qualifies.
      - text: Yes, but the leader can't tell the client yet.
        why: A leader can tell the client as soon as an entry is committed. But this one can still disappear.

  - id: ch14-maybe
    objective: maybe
    ask: >-
      Predict: the leader is cut off, and a client gets a 504 for a command. The network heals, and the same node is the leader
      again. What happens to the command?
    options:
      - text: It's removed, because the client was told that it failed.
        why: >-
          The client was told that nobody knows. A leader never removes an entry from its own log, whether a client is still
          waiting or not.
      - text: It stays in that node's log forever, and is never carried out.
        why: In the end, every entry is either replaced by another leader or committed.
      - text: It's committed, after the client was told "maybe".
        right: true
        why: >-
          It's in the leader's log, and the leader keeps replicating it. If another node had been elected instead, the command
          could have disappeared.
    try:
      command: npx dsc chaos isolate node1
      transcript: maybe
      shows: '"command": { "key": "cinema", "value": "Friday"'

  - id: ch14-believe
    objective: follower-commit
    ask: >-
      Predict: a node has three entries from term 5. A leader of term 6, which has a different entry 3, sends a heartbeat: "no new
      entries after entry 2 from term 5; committed up to 3". What is the node's commit index afterward?
    options:
      - text: 3, because the leader says so, and the node has three entries.
        why: The leader is talking about a different entry 3. The node would apply something that was never committed.
      - text: "2"
        right: true
        why: Up to entry 2, the message has shown that the logs are the same. The rest comes with the next messages.
      - text: 0, because it refuses the heartbeat.
        why: The heartbeat passes the test. The node has entry 2 from term 5.
    try:
      command: npx dsc call node2 POST /raft type=AppendEntries term:=6 from=node3 to=node2 data.prevLogIndex:=2 data.prevLogTerm:=5 data.entries:="[]" data.leaderCommit:=3
      transcript: careful-heartbeat
      shows: '"commitIndex": 2'
