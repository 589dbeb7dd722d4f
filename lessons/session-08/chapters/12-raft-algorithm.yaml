page: consensus/12-raft-algorithm.md
minutes: { concept: 11, diagram: 1, demo: 7, run: 1, quiz: 4 }

objectives:
  terms: explain what a term is, what a node does when it hears of an earlier or a later one, and what a high term doesn't mean
  map: find your way around the paper's figure 2, and name the messages and who sends them
  durable: list what must be on disk before a response leaves, and what breaks if it isn't
  time: say where Raft looks at a clock, and what wrong clocks can and can't do

annotation:
  region: raft-state
  intro: >-
    These are a node's fields, as in the paper's figure 2. For each one, decide: does it have to be on disk, or is memory enough?
    Then imagine that the node is killed and restarted.
  notes:
    - typescript: "currentTerm: number;"
      python: "current_term: int"
      ask: The node was in term 7. It's killed, and now it thinks it's in term 4. What can happen?
      answer: >-
        It can vote again in terms 5, 6, and 7, where it has already voted, and that can give a term two leaders. It could also
        accept entries from the old leader of term 5, which it refused before. So this field must be on disk.
    - typescript: "votedFor: string | null;"
      python: "voted_for: str | None"
      ask: Suppose the term and the log are on disk, but the node forgets this field. Tell the story with three nodes.
      answer: >-
        node1 and node2 are both candidates in term 5. node3 votes for node1, is killed, and comes back. Then node2 asks for its
        vote, also in term 5, and node3 votes again. Now both candidates have two of three votes. Each writes an entry with the
        same index and the same term, but the two entries are different.
    - typescript: "commitIndex: number;"
      python: "commit_index: int"
      ask: So much depends on this field, and yet it's *not* on disk. Why does that do no harm?
      answer: >-
        A value that's too small is always safe, because the node just assumes that fewer entries are committed than really are.
        The next leader brings the value up to date, and until then, the node applies nothing. A value that's too large would be a
        disaster, but the node starts with 0.
    - typescript: "lastApplied: number;"
      python: "last_applied: int"
      ask: This one isn't on disk either. What kind of node would have to save it? (Where are the applied values kept?)
      answer: >-
        One that keeps its state machine on disk. Here, the state machine is in memory too, so after a restart it's empty, and the
        node applies its log again from the beginning. If the map survived, the node would have to know how far it had gotten, or
        it would apply some entries twice.

quiz:
  - id: ch12-restarted
    objective: terms
    ask: >-
      Predict: `node1` was the leader of term 1 and was killed. `node2` was elected in term 2. `node1` has restarted and heard
      from `node2`. What does its `/status` say?
    options:
      - text: It's in term 2, its leader is `node2`, and it hasn't voted in this term.
        right: true
        why: It learned about the term from a message, when the election was already over.
      - text: It's in term 2, its leader is `node2`, and it voted for `node2`.
        why: Nobody asked for its vote. `node2` got its majority without it.
      - text: It's in term 1, and its leader is `node2`.
        why: Every message carries a term, and a node that hears of a later one enters it immediately.
    try:
      command: npx dsc chaos kill-leader
      transcript: terms
      shows: '"state": "follower", "currentTerm": 2, "votedFor": null, "leader": "node2"'

  - id: ch12-cut-off
    objective: terms
    ask: >-
      Predict: `node3` is cut off for a while. It keeps asking for votes and reaches term 6. All that time, the others have a
      leader in term 1. Then the network heals. What happens?
    options:
      - text: Nothing. The leader carries on, and `node3` follows it in term 1.
        why: No node ever goes back to an earlier term. `node3` refuses the leader of term 1.
      - text: "`node3` becomes the leader immediately, because it has the highest term."
        why: A term alone doesn't make a leader. `node3` needs votes, and it gets them only if its log is up to date.
      - text: The leader steps down because there's a later term, and an election follows.
        right: true
        why: >-
          The election is unnecessary, but harmless. The winner depends on the logs and on whose timer fires first, not on who has
          the highest term.
    try:
      command: npx dsc chaos isolate node3
      transcript: cut-off-and-back
      shows: '"currentTerm":6'

  - id: ch12-in-an-answer
    objective: terms
    ask: A leader of term 3 gets a *response* that says "no", with term 5. What does it do?
    options:
      - text: It enters term 5 and becomes a follower, even though it doesn't know whose.
        right: true
        why: The rule holds for responses as well as requests. An old leader often has no other way to find out.
      - text: It drops the response, because it belongs to another term.
        why: The "no" itself is worthless, but the term is news.
      - text: It raises its term to 5 and remains the leader.
        why: It was elected in term 3. Nobody voted for it in term 5.

  - id: ch12-messages
    objective: map
    ask: What is a heartbeat?
    options:
      - text: A separate kind of message that says "I'm here", and nothing else.
        why: >-
          Raft has only two kinds of requests. If you handle this one less carefully than the others, you have the first bug of
          session 9.
      - text: An `AppendEntries` without entries, but with everything else that belongs in it.
        right: true
        why: >-
          It carries the term, the previous entry, and the commit index, and it has to pass the same test as any other
          `AppendEntries`.
      - text: A message from a follower to the leader, so that the leader knows who is alive.
        why: Followers only respond. The leader can tell from the responses which nodes are there.

  - id: ch12-on-disk
    objective: durable
    ask: What must be on disk before a node's response leaves?
    options:
      - text: The log and the commit index.
        why: The node can relearn the commit index, but not its term or its vote.
      - text: The term, the vote, the log, and who the leader is.
        why: Every heartbeat says who the leader is, and that may have changed while the node was away.
      - text: The term, the vote, and the log.
        right: true
        why: Each of them is a promise that another node relies on.

  - id: ch12-two-leaders
    objective: terms
    ask: "`npx dsc status` shows two nodes that claim to be the leader. Does that break one of Raft's promises?"
    options:
      - text: Only if both are in the same term.
        right: true
        why: >-
          In two different terms it's allowed, and it can happen when a leader is paused or cut off. The older leader can't get
          anything decided anymore.
      - text: Yes. There's at most one leader.
        why: 'There''s at most one leader *in each term*. None of the promises says "at any time".'
      - text: No. Raft allows two leaders as long as they don't write.
        why: One term can never have two leaders, whether they write or not.

  - id: ch12-clocks
    objective: time
    ask: One node's clock runs ten times too fast. What can that cause?
    options:
      - text: The node can vote twice, because its term runs ahead.
        why: It votes once in each term, however quickly the terms go by.
      - text: The node keeps calling elections and disturbs the cluster, but no result becomes wrong.
        right: true
        why: Clocks only affect when a node tries something. Terms, votes, and logs decide what's allowed.
      - text: Entries end up in the wrong order.
        why: The leader numbers the entries, and that's their order. It doesn't look at a clock.

  - id: ch12-continents
    objective: time
    ask: You want to run five nodes on five continents. What do you have to change in Raft?
    options:
      - text: The majority, because it would take too long to reach one.
        why: A smaller number wouldn't be safe anymore.
      - text: The clocks. They have to be synchronized.
        why: Raft never compares clocks.
      - text: The election timeout. It has to be longer.
        right: true
        why: It must be much longer than a round trip. Everything else stays the same, except that each write takes longer.
