page: consensus/12-raft-algorithm.md
minutes: { review: 5, concept: 16, diagram: 1, demo: 2, exercise: 4, run: 1, quiz: 2, summary: 1 }

objectives:
  terms: explain what a term is, what a node does when it hears of an earlier or a later one, and what a high term doesn't mean
  map: find your way around Raft's rules, and name the messages and who sends them
  durable: list what must be on disk before a response leaves, and what breaks if it isn't
  time: say where Raft looks at a clock, and what wrong clocks can and can't do

annotation:
  region: raft-state
  intro: >-
    These are a node's fields, as in the paper. For each one, decide: does it have to be on disk, or is memory enough?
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
        The current leader brings the value up to date, and until then, the node applies nothing. A value that's too
        large would be a disaster, but the node starts with 0.
    - typescript: "lastApplied: number;"
      python: "last_applied: int"
      ask: This one isn't on disk either. What kind of node would have to save it? (Where are the applied values kept?)
      answer: >-
        One that keeps its state machine on disk. Here, the state machine is in memory too, so after a restart it's empty, and the
        node applies its log again from the beginning. If the map survived, the node would have to know how far it had gotten, or
        it would apply some entries twice.

quiz:
  - id: ch12-in-an-answer
    objective: terms
    ask: A leader of term 3 gets a *response* that says "no", with term 5. What does it do?
    options:
      - text: It enters term 5 and becomes a follower.
        right: true
        why: The rule holds for responses as well as requests. An old leader often has no other way to find out.
      - text: It stays in term 3 and drops the response.
        why: The "no" itself is worthless, but the term is news.
      - text: It enters term 5 and remains the leader.
        why: It was elected in term 3. Nobody voted for it in term 5.

  - id: ch12-messages
    objective: map
    ask: What is a heartbeat?
    options:
      - text: A third kind of request that says only "I'm here".
        why: >-
          Raft has only two kinds of requests. If you handle this one less carefully than the others, you have the first bug of
          session 9.
      - text: An ordinary `AppendEntries` that's sent on a timer.
        right: true
        why: >-
          It's sent whether or not there are entries to send, and it has to pass the same test as any other
          `AppendEntries`.
      - text: A regular report from a follower to its leader.
        why: Followers only respond. The leader can tell from the responses which nodes are there.

  - id: ch12-on-disk
    objective: durable
    ask: What must be on disk before a node's response leaves?
    options:
      - text: The log and the commit index.
        why: The node can relearn the commit index, but not its term or its vote.
      - text: The term, the log, and the leader.
        why: Every heartbeat says who the leader is, but nobody can remind the node of its vote.
      - text: The term, the vote, and the log.
        right: true
        why: Another node relies on each of them.

  - id: ch12-clocks
    objective: time
    ask: One node's clock runs ten times too fast. What can that cause?
    options:
      - text: Two votes in the same term.
        why: It votes once in each term, however quickly the terms go by.
      - text: Frequent, needless elections.
        right: true
        why: Clocks only affect when a node tries something. Terms, votes, and logs decide what's allowed.
      - text: Entries in the wrong order.
        why: The leader numbers the entries, and that's their order. It doesn't look at a clock.

goingFurther:
  - id: apply-term-on-dashboard
    objective: terms
    ask: >-
      Your dashboard shows three Raft nodes like ours. Two nodes have been in term 12 all week, and one of them leads.
      The third is in term 9,400, and counting. What do you look into first?
    options:
      - text: Whether a firewall has cut the third node off.
        right: true
        why: >-
          It hears no leader, so it keeps calling elections. If its requests got through, the others would be in its
          term.
      - text: Whether the other two have missed many writes.
        why: A term counts elections, not writes. The third node can't have committed anything alone.
      - text: Whether the third node has the wrong date.
        why: >-
          A term doesn't come from the date. And whatever raised it, the others would have entered it if they had heard
          of it.

  - id: ch12-cut-off
    objective: terms
    ask: >-
      Predict: `node3` is cut off for a while. It keeps asking for votes and reaches term 6. All that time, the others have a
      leader in term 1. Then the network heals. What happens?
    options:
      - text: The leader carries on, and `node3` follows it in term 1.
        why: No node ever goes back to an earlier term. `node3` refuses the leader of term 1.
      - text: The leader steps down, and `node3` leads without a vote.
        why: A term alone doesn't make a leader. `node3` needs votes, and it gets them only if its log is up to date.
      - text: The leader steps down, and there's a new election.
        right: true
        why: >-
          The election is unnecessary, but harmless. The winner depends on the logs and on whose timer fires first, not on who has
          the highest term.
    try:
      command: npx dsc chaos isolate node3
      transcript: cut-off-and-back
      shows: '"currentTerm":6'

  - id: ch12-two-leaders
    objective: terms
    ask: "`npx dsc status` shows two nodes that claim to be the leader. Does that break one of Raft's promises?"
    options:
      - text: It does if they're in the same term.
        right: true
        why: >-
          In two different terms it's allowed, and it can happen when a leader is paused or cut off. The older leader can't get
          anything decided anymore.
      - text: It does if it lasts a whole timeout.
        why: 'There''s at most one leader *in each term*. None of the promises says "at any time".'
      - text: It does if clients send writes to both.
        why: Clients can send writes to an old leader. It just can't commit them.

  - id: apply-restored-image
    objective: durable
    ask: >-
      An upgrade goes wrong on one of three Raft nodes. A colleague wants to restore that machine from last night's disk
      image, and let it rejoin. What's the risk?
    options:
      - text: It may pull the others back into last night's term.
        why: No node ever goes back to an earlier term. The restored node enters theirs.
      - text: It may apply last night's entries in the wrong order.
        why: Those entries still have their indexes. The trouble is what the image doesn't have.
      - text: It may help elect a node that lacks today's writes.
        right: true
        why: It has forgotten the entries that it confirmed today, and its votes. The others were counting on both.
