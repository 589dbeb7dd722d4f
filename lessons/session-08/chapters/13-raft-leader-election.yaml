page: consensus/13-raft-leader-election.md
minutes: { concept: 15, diagram: 1, demo: 1, exercise: 16, run: 7, quiz: 3, summary: 2 }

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
  - id: apply-fixed-random-numbers
    objective: split
    ask: >-
      To make a test repeatable, a colleague has every node draw the same sequence of random numbers. The change reaches
      production by accident. What can it cause when a leader dies?
    options:
      - text: Two leaders in the next term.
        why: Each node still votes once per term. Safety doesn't depend on chance.
      - text: Several terms without a leader.
        right: true
        why: >-
          Nodes that draw the same timeouts become candidates together, and each votes for itself, again and again.
      - text: A leader with an outdated log.
        why: Timers decide only who asks first. The voters still compare logs.

  - id: ch13-count
    objective: election
    ask: A candidate in term 6, one of five nodes, has its own vote. Which of these responses make it the leader?
    options:
      - text: A yes from `node2`, a no from `node3`, and another yes from `node2`, all in term 6.
        why: That's one voter whose message arrived twice. Together with its own vote, the candidate has two of five.
      - text: A yes from `node2` and a no from `node4` in term 6, and a yes from `node3` in term 5.
        why: The second yes belongs to an election that's over. In term 6, `node3` may have voted for another candidate.
      - text: A yes from `node2`, a no from `node3`, and a yes from `node4`, all in term 6.
        right: true
        why: That's three of five, including its own vote. A no doesn't count against it.

  - id: ch13-second-candidate
    objective: vote
    ask: >-
      A follower voted for A in term 5. Then B asks for its vote, first in term 5 and later in term 6. What does the follower say?
    options:
      - text: It refuses, and then it goes by B's log.
        right: true
        why: It has one vote per term, and it compares the logs in every term.
      - text: It refuses, and then it stands by A again.
        why: That promise was for term 5. In term 6, it has a new vote.
      - text: It refuses, and then it has to vote for B.
        why: The later term only gives it a new vote. Whether B gets that vote depends on B's log.

  - id: ch13-logs
    objective: up-to-date
    ask: >-
      The entries in one node's log have the terms 1, 1, 1, 1, 1. In another node's log they have the terms 1, 1, 2. The third
      node is dead. Which of the two can be elected?
    options:
      - text: Only the first one.
        why: Length counts only if the last terms are equal. This node was probably cut off when it wrote its last entries.
      - text: Only the second one.
        right: true
        why: Its last term is later. The first node has to vote for it, and it must not vote for the first.
      - text: Whichever asks first.
        why: The first node can ask as often as it likes. It'll never get the vote.

  - id: ch13-timer
    objective: timer
    ask: Which of these resets a follower's election timer?
    options:
      - text: A `RequestVote` from this term that it refuses.
        why: If it did, a candidate that can't win could keep all the others from starting an election.
      - text: An `AppendEntries` from the last term's leader.
        why: That node isn't the leader anymore. A follower that keeps listening to it could wait forever.
      - text: An `AppendEntries` from this term that it refuses.
        right: true
        why: The leader is alive, and that's all the timer is about. The log gets repaired in the meantime.
      - text: A `RequestVote` from a later term that it refuses.
        why: It makes the node a follower. It doesn't say that there's a leader.

  - id: ch13-candidate
    objective: give-way
    ask: A candidate in term 6 receives an `AppendEntries` from the leader of term 6. What does it do?
    options:
      - text: It becomes the sender's follower in term 6.
        right: true
        why: The leader of term 6 has the votes of a majority. The election is over.
      - text: It keeps asking for votes in term 6.
        why: It can't win anymore. There's only one majority to be had.
      - text: It starts an election in term 7.
        why: That would depose a leader that was just elected, for no reason.

goingFurther:
  - id: apply-no-volume
    objective: vote
    ask: >-
      Your Raft nodes run in containers without volumes, so a node that crashes is back within a second, with its old
      name and an empty disk. One of them crashes during an election. What's the worst that can happen?
    options:
      - text: The election has to be repeated.
        why: That would only cost time. But the node may have voted before it crashed, and that vote still counts.
      - text: The others shut that node out.
        why: It has its old name, so they can't tell that it has forgotten anything.
      - text: Two nodes win the same term.
        right: true
        why: The node can vote once before the crash and once after it, and each vote can complete a majority.

  - id: apply-leader-sends-mail
    objective: give-way
    ask: >-
      A service sends reminder emails from whichever node believes it's the Raft leader. The leader's virtual machine
      freezes for a minute, just before it sends one. Can the customer get that email from two nodes?
    options:
      - text: No. The old leader learns of the new term first.
        why: Nothing guarantees that. It has already checked its role, and it carries on from there.
      - text: Yes. The old leader carries on when it wakes up.
        right: true
        why: >-
          The others have elected a new leader by then. They refuse the old one's term, but a mail server knows nothing
          about terms.
      - text: Yes. The others elect a second leader in its term.
        why: They do elect another leader, but in a later term. No term has two.
