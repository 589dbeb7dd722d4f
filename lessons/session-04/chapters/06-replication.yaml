page: data-store/06-replication.md
minutes: { review: 5, concept: 25, diagram: 1, demo: 4, exercise: 23, run: 7, quiz: 4, summary: 2 }

objectives:
  log: explain why a single log, applied in order, keeps copies identical
  majority: tell when a leader can acknowledge a write, and why a majority is enough
  election: explain how a leader is elected, and why there's at most one per term
  newer: decide which of two logs is ahead, and which acknowledged write would be lost if the longer one always won
  maybe: tell what may have happened to a write that got a 504

annotation:
  region: grant-vote
  intro: >-
    Everything depends on these few lines. `node1` has four entries, all from term 1. `node3` has three, one from term 1 and two
    from term 2. Both ask `node2` for its vote. Its log is the same as `node3`'s.
  notes:
    - typescript: "if (request.term < voter.term) return false;"
      python: "if request.term < voter.term:"
      ask: What does this line keep out?
      answer: >-
        It keeps out a candidate that has slept through a term. The old term may already have had a leader, and this vote could
        help elect a second one. The response carries the current term, so the candidate finds out that it's behind.
    - typescript: "if (voter.votedFor !== null && voter.votedFor !== request.candidate) return false;"
      python: "if voter.voted_for is not None and voter.voted_for != request.candidate:"
      ask: >-
        Why does the same candidate get through a second time? And which two things outside this function does the line depend on?
      answer: >-
        The first response may have been lost, and repeating it isn't a second vote. The line depends on `votedFor` being empty in
        each new term, which is the job of `observeTerm`. It also depends on `votedFor` being on disk. If a node dies and forgets
        its vote, it votes twice, and then one term can have two leaders.
    - typescript: "if (request.lastLogTerm !== voter.lastLogTerm) return request.lastLogTerm > voter.lastLogTerm;"
      python: "if request.last_log_term != voter.last_log_term:"
      ask: If you kept only the next line and left this one out, which write would you lose?
      answer: >-
        `node1` would get the vote with its four entries. The others would copy its log and lose the two entries from term 2, one
        of which was acknowledged. Three of the four entries that `node1` has were never promised to anyone.
    - typescript: "return request.lastLogIndex >= voter.lastLogIndex;"
      python: "return request.last_log_index >= voter.last_log_index"
      ask: Suppose you write `>` instead of `>=`. What happens in a cluster that has just started?
      answer: >-
        All logs are empty, so no log is ahead of any other, and each node votes only for itself. You get one election after
        another, but never a leader. The rule says "not behind" rather than "ahead".

quiz:
  - id: ch06-same-order
    objective: log
    ask: Three nodes apply the same log, and one of them is much slower. Why can its values be old, but never different?
    options:
      - text: It sorts the writes by the time on its clock.
        why: The index decides which entry comes first. Nobody has to look at a clock.
      - text: It does the same things in the same order.
        right: true
        why: It's where the others were a while ago. That's what "behind" means.
      - text: It confirms each write before the client gets a 200.
        why: The leader waits only for a majority. A slow node holds nobody up, as the experiment with the delay shows.

  - id: apply-distant-follower
    objective: majority
    ask: >-
      Your leader and one follower are in Virginia, where a follower confirms a write in 2 ms. The other follower is in
      Ireland, and takes 80 ms. Writes wait for a majority. What happens to them while you reboot the follower in
      Virginia?
    options:
      - text: They still take about 2 ms.
        why: The leader alone isn't a majority. It now needs the follower in Ireland.
      - text: They still take about 80 ms.
        why: They didn't take that long before, when the two nodes in Virginia were a majority.
      - text: They slow down to about 80 ms.
        right: true
        why: A write waits for the fastest majority. The distant follower cost nothing until it was needed.

  - id: ch06-five
    objective: majority
    ask: A cluster of five nodes acknowledges a write once a majority has it. How many nodes can be down while writes still work?
    options:
      - text: Two.
        right: true
        why: The remaining three of five are a majority.
      - text: One.
        why: That's the answer for three nodes and for four, which is why nobody uses four.
      - text: Four.
        why: The leader alone is one of five. It acknowledges nothing, and steps down.

  - id: ch06-why-majority
    objective: majority
    ask: A leader has put an entry from its own term on two of three nodes. Why can no election lose it?
    options:
      - text: The third node always catches up before an election.
        why: It may become the leader before that, unless something prevents it.
      - text: The two disks are unlikely to fail on the same day.
        why: True, but that says nothing about elections. If the voters aren't careful, a node without the entry can win.
      - text: The winner needs a vote from one of the two nodes.
        right: true
        why: Any two groups of two have a node in common. That node doesn't vote for a log without the entry.

  - id: apply-long-pauses
    objective: election
    ask: >-
      A few times a day, garbage collection freezes your leader for two seconds, and each time there's a failover. A
      colleague raises the election timeout from about one second to about ten. What's the price?
    options:
      - text: Writes stop for longer after a real crash.
        right: true
        why: The followers can't tell a crash from a pause, so now they wait ten seconds in both cases.
      - text: Two leaders can be elected in the same term.
        why: One vote per term rules that out, whatever the timeout is.
      - text: Every write takes longer to be committed.
        why: A write waits for a majority to confirm it. The election timeout plays no part in that.

  - id: ch06-two-leaders
    objective: election
    ask: Can two nodes claim to be the leader at the same moment?
    options:
      - text: Yes, but only one can commit a new write.
        right: true
        why: >-
          A majority has moved on to the later term and refuses the old leader, which steps down when a response tells it so,
          or when no majority has responded for too long.
      - text: No, the old one always steps down first.
        why: Elections guarantee at most one leader *per term*. A paused leader doesn't know that there was another election.
      - text: Yes, and both of them can commit new writes.
        why: For that, each of them would need a majority that follows it. But any two majorities have a node in common.

  - id: ch06-which-log
    objective: newer
    ask: >-
      Node A has entries from terms 1, 1, 1, 1. Node B has entries from terms 1, 2. The third node is down. Which of the two can
      become the leader?
    options:
      - text: Only A.
        why: >-
          Three of its entries may be drafts that nobody acknowledged. B has one from term 2, and that one may have been
          acknowledged.
      - text: Either one.
        why: A needs B's vote, and B refuses a candidate whose last entry is from an earlier term.
      - text: Only B.
        right: true
        why: Each needs the other's vote. B's last entry has the later term, so A votes for B, but B doesn't vote for A.
    try:
      command: npx dsc chaos isolate node1
      transcript: long-wrong-log
      shows: "no_such_key"

  - id: ch06-maybe
    objective: maybe
    ask: >-
      Predict: `node1` is the leader, and is cut off during a client's write of `straw`. The client gets a 504. The others elect
      `node2`, and the network heals. What do you know about `straw`?
    options:
      - text: It can't end up on any of the nodes.
        why: The entry might have reached `node2` just in time, and then it survives. A 504 promises neither outcome.
      - text: It ends up either everywhere or nowhere.
        right: true
        why: In our run, it's gone, because no other node had it. It must never stay on just some of them.
      - text: It ends up on `node1`, and maybe only there.
        why: "`node1` is a follower now, and its log becomes a copy of the one on `node2`."
    try:
      command: npx dsc chaos isolate node1
      transcript: cut-leader
      shows: "is in the leader's log, but not enough nodes"
