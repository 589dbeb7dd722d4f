page: consensus/13-raft-leader-election.md
minutes: { concept: 11, diagram: 1, demo: 5, exercise: 20, run: 7, quiz: 4, summary: 1 }

objectives:
  election: describe an election from the first silence to the first heartbeat, and count the votes correctly
  vote: say when a node may vote, and why its vote must be on disk first
  up-to-date: decide which of two logs is more up to date
  split: explain what random timeouts achieve, and what they don't
  timer: name what resets the election timer, and what must not
  give-way: say when a leader or a candidate steps down, and how there can be two leaders at the same time

annotation:
  region: raft-request-vote
  intro: >-
    This is the whole vote. If the candidate's term was later, the node has already entered it. Two candidates ask at nearly the
    same time, and the node can be killed between any two lines.
  notes:
    - typescript: "const isUpToDate = lastLogTerm > own.term"
      python: "is_up_to_date = (data.last_log_term, data.last_log_index) >= (own_term, own_index)"
      ask: >-
        The node's own log ends with entry 9 from term 3. Which candidates can get its vote, if their last entry is (a) entry 14
        from term 2, (b) entry 9 from term 3, or (c) entry 4 from term 5?
      answer: >-
        (b) and (c). The log of (a) is longer, but it ends in an earlier term, so it has nothing from the leader of term 3. (b) is
        exactly as up to date as this node. (c) is shorter, but a majority elected the leader that wrote its last entry in term 5.
    - typescript: "const isFree = node.votedFor === null || node.votedFor === from;"
      python: "is_free = node.voted_for is None or node.voted_for == message.from_"
      ask: What's the second half for? The node has already voted, after all.
      answer: >-
        The yes may have been lost, or the candidate may have sent its request twice. It's the same vote, so the node can repeat
        it as often as the candidate asks. Without this half, one lost response can cost a candidate the election.
    - typescript: "const voteGranted = term === node.currentTerm && isFree && isUpToDate;"
      python: "vote_granted = message.term == node.current_term and is_free and is_up_to_date"
      ask: The node has already entered any later term. So which candidates does the first condition keep out?
      answer: >-
        Those from an earlier term. Their election is over. They get a no along with the current term, and that's how they learn
        that they've missed something.
    - typescript: "effects.persist = true;"
      python: "effects.persist = True"
      ask: This line only notes that something has to go to disk. Who makes sure that happens before the response leaves?
      answer: >-
        The shell does. It takes the effects, saves the state, waits for the disk, and only then sends the response. If it worked
        the other way around, a kill between the two steps would give you a node that votes twice.
    - typescript: "effects.resetElectionTimer = true;"
      python: "effects.reset_election_timer = True"
      ask: Why is this line inside the `if`? What happens if you move it below?
      answer: >-
        Then a candidate whose log is behind keeps resetting everyone's timer, even though it can't win. That delays the nodes
        that could win, and if its timeout is always the shortest, you never get a leader. Nothing becomes unsafe, though.

quiz:
  - id: ch13-equal
    objective: split
    ask: >-
      Predict: the two survivors of a three-node cluster have exactly the same election timeout, and messages take a while. The
      leader has just been killed. What happens next?
    options:
      - text: The node with the smaller name wins.
        why: There's no such rule. Each node has voted for itself before it hears from the other.
      - text: The terms go up, and there's no leader.
        right: true
        why: >-
          Both nodes become candidates at the same moment, again and again, until their timers happen to drift apart or you change
          one of them.
      - text: After the first split vote, each node votes for the other, and both become leaders.
        why: >-
          In the next term, both become candidates again and vote for themselves first. And there can't be two leaders in one
          term.
    try:
      command: npx dsc chaos delay 150ms
      transcript: equal-timers
      shows: '"state":"candidate","currentTerm":6'

  - id: ch13-count
    objective: election
    ask: A candidate in term 6, one of five nodes, has its own vote. Which of these responses make it the leader?
    options:
      - text: A yes from `node2`, and another yes from `node2`.
        why: That's one voter whose message arrived twice. Together with its own vote, the candidate has two of five.
      - text: A yes from `node2` in term 6, and a yes from `node3` in term 5.
        why: The second yes belongs to an election that's over. In term 6, `node3` may have voted for another candidate.
      - text: A yes from `node2`, a no from `node3`, and a yes from `node4`, all in term 6.
        right: true
        why: That's three of five, including its own vote. A no doesn't count against it.

  - id: ch13-second-candidate
    objective: vote
    ask: >-
      A follower voted for A in term 5. Then B asks for its vote, first in term 5 and later in term 6. What does the follower say?
    options:
      - text: No, and then yes, provided that B's log is at least as up to date as its own.
        right: true
        why: It has one vote per term, and it compares the logs in every term.
      - text: No, and then no. It promised its vote to A.
        why: That promise was for term 5. In term 6, it has a new vote.
      - text: No, and then yes, because the term is later.
        why: The later term only gives it a new vote. Whether B gets that vote depends on B's log.

  - id: ch13-wiped
    objective: vote
    ask: >-
      Predict: `node2` voted for `node1` in term 5, then was killed and restarted. `node3` asks for its vote in term 5. Then
      `node2`'s disk is wiped, and `node3` asks again. What does `node2` say each time?
    options:
      - text: It says yes, and then yes. A restarted node starts over.
        why: Its term and its vote survive the restart. They have to, or there could be two leaders in one term.
      - text: It says no, and then no. The others remind it of its vote.
        why: The only other node that knows about the vote is the candidate that got it.
      - text: It says no, and then yes.
        right: true
        why: >-
          The vote was on disk. Once the disk is wiped, the node forgets its vote, and two candidates end up with a vote from the
          same node in the same term.
    try:
      command: npx dsc chaos restart node2 --wipe
      transcript: wiped-voter
      shows: '"voteGranted": false'

  - id: ch13-logs
    objective: up-to-date
    ask: >-
      The entries in one node's log have the terms 1, 1, 1, 1, 1. In another node's log they have the terms 1, 1, 2. The third
      node is dead. Which of the two can be elected?
    options:
      - text: The first one, because its log is longer.
        why: Length counts only if the last terms are equal. This node was probably cut off when it wrote its last entries.
      - text: The second one.
        right: true
        why: Its last term is later. The first node has to vote for it, and it must not vote for the first.
      - text: Either of them, whichever asks first.
        why: The first node can ask as often as it likes. It'll never get the vote.

  - id: ch13-timer
    objective: timer
    ask: Which of these resets a follower's election timer?
    options:
      - text: A request for its vote that it refuses.
        why: If it did, a candidate that can't win could keep all the others from starting an election.
      - text: An `AppendEntries` from a leader of an earlier term.
        why: That node isn't the leader anymore. A follower that keeps listening to it could wait forever.
      - text: An `AppendEntries` from this term's leader that it has to refuse because its log is different.
        right: true
        why: The leader is alive, and that's all the timer is about. The log gets repaired in the meantime.
      - text: Any message with a later term.
        why: It makes the node a follower. It doesn't say that there's a leader.

  - id: ch13-cut-off
    objective: give-way
    ask: >-
      Predict: the leader has a very long election timeout. It's cut off, and the others elect a new leader. How many nodes claim
      to be the leader?
    options:
      - text: One. A leader that's cut off hears nothing, so it knows that it's no longer the leader.
        why: >-
          It knows only that it hears nothing. It can't know whether the others have elected a new leader. After an election
          timeout it steps down, just in case.
      - text: Two, in different terms.
        right: true
        why: >-
          The old leader believes it's still the leader until a later term reaches it, or until it hasn't heard from a majority
          for too long. It can't get anything decided.
      - text: Two, in the same term.
        why: That would be the end of Raft. The new leader was elected in a later term.
    try:
      command: npx dsc chaos isolate node1
      transcript: two-leaders
      shows: '"term": 1'

  - id: ch13-candidate
    objective: give-way
    ask: A candidate in term 6 receives an `AppendEntries` from the leader of term 6. What does it do?
    options:
      - text: It follows the sender.
        right: true
        why: The leader of term 6 has the votes of a majority. The election is over.
      - text: It refuses, because it's a candidate in the same term.
        why: It can't win anymore. There's only one majority to be had.
      - text: It increments its term to 7 and asks for votes again.
        why: That would depose a leader that was just elected, for no reason.
