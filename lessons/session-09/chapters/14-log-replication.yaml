page: consensus/14-log-replication.md
minutes: { review: 5, concept: 30, diagram: 1, demo: 2, exercise: 25, run: 6, quiz: 4, summary: 2 }

objectives:
  matching: explain what index and term together identify, and why a single question is enough to compare two whole logs
  repair: repair a follower's log, and tell `nextIndex` from `matchIndex`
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
      - text: It's the same entry, but the first six can differ.
        why: Each node accepted entry 7 only after the test for entry 6, and so on.
      - text: It's the same entry, and it has been committed.
        why: They may be only two nodes out of five. And even an entry on three of them might not be committed.
      - text: It's the same entry, and so are the first six.
        right: true
        why: >-
          There's one leader per term, and it writes one entry per index. And each node that accepted the entry had the same one
          before it.

  - id: apply-truncation-alert
    objective: repair
    ask: >-
      After a network outage, the former leader of your Raft cluster logs "truncated 40 conflicting entries". All disks
      are fine. Your manager asks how many confirmed orders were lost. What do you say?
    options:
      - text: Not a single one was lost.
        right: true
        why: A confirmed order is committed, so the new leader has it. No client got a 200 for these 40 entries.
      - text: Exactly 40 of them were lost.
        why: An entry in the leader's log isn't confirmed yet. These were never committed.
      - text: Only the newest ones were lost.
        why: A new leader has every committed entry, however recent. Otherwise, it wouldn't have been elected.

  - id: ch14-next-index
    objective: repair
    ask: Because of a memory error, a leader's `nextIndex` for one follower becomes 1. What gets lost?
    options:
      - text: The entries in the follower's log.
        why: The follower truncates it only where an entry *differs*.
      - text: The time it takes to send the log again.
        right: true
        why: The number is a guess, and any guess is allowed. With `matchIndex`, it would be a different story.
      - text: The entries that were committed last.
        why: Nothing has changed on any disk.

  - id: ch14-old-message
    objective: old-messages
    ask: >-
      Predict: a follower has accepted entries 1 to 3 of term 5. Then an old message from the same leader arrives, with only entry
      1 in it. How long is the log afterward, and what does the follower respond?
    options:
      - text: It has one entry, and confirms entry 1.
        why: Then two entries that the leader may already have counted would be gone.
      - text: It has three entries, and refuses the message.
        why: The message is from the current term and passes the test, so the follower says yes.
      - text: It has three entries, and confirms entry 1.
        right: true
        why: Nothing differs, so nothing is removed. And this message says nothing about entries 2 and 3.
    try:
      start: npx dsc start session-9 --solution --set ELECTION_MIN_MS=600000 --set ELECTION_MAX_MS=600000
      command: npx dsc call node2 POST /raft type=AppendEntries term:=5 from=node1 to=node2 data.prevLogIndex:=0 data.prevLogTerm:=0 data.entries.0.index:=1 data.entries.0.term:=5 data.entries.0.command:=null data.leaderCommit:=0
      transcript: old-message
      shows: '"matchIndex": 1'

  - id: ch14-sent
    objective: old-messages
    ask: >-
      A leader sends entries 5 and 6. Before the response arrives, clients add entries 7 to 9. The follower responds with a
      success. What's its `matchIndex` now?
    options:
      - text: "9"
        why: The follower has never seen 7 to 9. The leader would count them on a disk that doesn't have them.
      - text: "6"
        right: true
        why: What counts is what the leader sent, not how long its log is by now.
      - text: "4"
        why: The follower definitely has 6, and that may be just what a majority was waiting for.

  - id: ch14-figure-8
    objective: committed
    ask: >-
      A new leader of term 4 has an entry from term 2 in its log, and now that entry is on two of three disks. Nobody has written
      anything in term 4 yet. Is the entry committed?
    options:
      - text: No. A later leader is still able to replace it.
        right: true
        why: >-
          A node with an entry from term 3 could win until an entry from term 4 is on a majority of the disks. That's why a
          leader begins with one of its own.
      - text: Yes. Every later leader is bound to have it.
        why: >-
          A candidate needs a vote from one of these two nodes. But it gets one even without the entry if its last term is
          later than 2.
      - text: No. It has to be on all three disks first.
        why: Raft never has to wait for all nodes. Two disks are enough, once they also have an entry from term 4.

  - id: apply-deploy-timeout
    objective: maybe
    ask: >-
      A deploy script turns on a feature flag in a Raft cluster, and gets a 504. A moment later, it finds no such entry
      in one follower's log. What should it report?
    options:
      - text: The flag is off, and will stay off.
        why: The entry may be in the leader's log, and it can be committed after the script has looked.
      - text: The flag is on, or will be soon.
        why: If a node without the entry is elected, the entry disappears.
      - text: The flag is in doubt, and needs a retry.
        right: true
        why: >-
          The outcome depends on which logs have the entry, and who leads next. To be sure, the script has to write until it
          gets a 200.

  - id: ch14-believe
    objective: follower-commit
    ask: >-
      Predict: a node has three entries from term 5. A leader of term 6, which has a different entry 3, sends a heartbeat: "no new
      entries after entry 2 from term 5; committed up to 3". What is the node's commit index afterward?
    options:
      - text: "3"
        why: The leader is talking about a different entry 3. The node would apply something that was never committed.
      - text: "2"
        right: true
        why: Up to entry 2, the message has shown that the logs are the same. The rest comes with the next messages.
      - text: "0"
        why: The heartbeat passes the test. The node has entry 2 from term 5.
    try:
      start: npx dsc start session-9 --solution --set ELECTION_MIN_MS=600000 --set ELECTION_MAX_MS=600000
      command: npx dsc call node2 POST /raft type=AppendEntries term:=6 from=node3 to=node2 data.prevLogIndex:=2 data.prevLogTerm:=5 data.entries:="[]" data.leaderCommit:=3
      transcript: careful-heartbeat
      shows: '"commitIndex": 2'
