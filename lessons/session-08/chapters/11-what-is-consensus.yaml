page: consensus/11-what-is-consensus.md
minutes: { review: 5, concept: 9, diagram: 1, demo: 2, run: 1, quiz: 4 }

objectives:
  consensus: say what consensus is, and what it doesn't require
  safety: tell safety from liveness, and say which comes first
  majority: explain why a majority of all nodes is enough to decide, and how many nodes can fail
  model: list the failures that the next three sessions are prepared for, and the ones they aren't
  limits: say what the FLP result says, and what it doesn't

annotation:
  region: raft-majority
  intro: >-
    This is the smallest function in the course. Imagine that a network partition splits five nodes into two and three, and that
    one node on each side calls this function.
  notes:
    - typescript: "export function hasMajority"
      python: "def has_majority"
      ask: >-
        As the second argument, a colleague passes the number of nodes that responded, because "the dead don't vote". What happens
        on the two sides of the partition?
      answer: >-
        On each side, every node within reach has responded, so both sides conclude that they have a majority. You get two
        leaders, and each has the blessing of everyone it can see. The dead don't vote, but they do count.
    - typescript: "return nodes > clusterSize / 2;"
      python: "return nodes > cluster_size / 2"
      ask: Could you write >= instead of >? Try it with three nodes, and then with four.
      answer: >-
        With three nodes it makes no difference, because nobody casts half a vote. With four, two would be enough, so the nodes
        could split into two pairs, and each pair could decide on something different.

quiz:
  - id: ch11-asked-for
    objective: consensus
    ask: Five nodes use consensus to agree on a value. Which of these is *not* required?
    options:
      - text: A node that has decided never changes its decision.
        why: This is required. Otherwise, you could act on a decision and later find that it has changed.
      - text: One of the nodes proposed the value.
        why: This is required. Otherwise, "always pick 0" would be a fine algorithm.
      - text: No two nodes decide on different values.
        why: This is required, and it's the heart of consensus.
      - text: All five nodes have said yes to the value.
        right: true
        why: >-
          A majority decides. The others may be dead, or hear about it a day later. What they must never do is decide on a
          different value.

  - id: ch11-kind
    objective: safety
    ask: '"Every acknowledged write is still there after a crash." What kind of property is this?'
    options:
      - text: Safety. If a write is missing, you can point to the moment when it got lost.
        right: true
        why: Something bad, a loss, never happens. Nothing that comes later can make up for it.
      - text: Liveness. The write has to come back eventually.
        why: It must never be gone in the first place. "Eventually" is too late for everyone who reads in the meantime.
      - text: Neither, because it's about crashes.
        why: What may fail is part of the model. The property says what has to hold in spite of it.

  - id: ch11-two-dead
    objective: safety
    ask: >-
      Predict: there are three nodes, and one of them is the leader. You kill two, including the leader. What does the last one
      say about itself, and is anything wrong?
    options:
      - text: It's the leader, because it's the majority of all the nodes that are alive.
        why: The dead count, too. And maybe they aren't dead, but talking to each other on the other side of a partition.
      - text: It's a follower of the dead leader, and that's wrong, because it returns old data forever.
        why: After a while, it notices the silence and asks for votes. It doesn't pretend.
      - text: It's a candidate that never wins, and nothing is wrong. It's safe, but not live.
        right: true
        why: One of three can't decide anything. When a second node is back, one of the two is elected.
    try:
      command: npx dsc chaos kill-leader
      transcript: two-of-three
      shows: '"state": "candidate"'

  - id: ch11-two-two-one
    objective: majority
    ask: A network partition splits five nodes into groups of two, two, and one. Which group elects a leader?
    options:
      - text: None of them.
        right: true
        why: It takes three of five. They all wait until two of the groups are connected again.
      - text: One of the two larger groups, whichever is quicker.
        why: >-
          Two of five aren't a majority. If they were, both groups could elect a leader, and neither would know about the other's.
      - text: The group with the old leader.
        why: It can't know whether the others are electing a new leader. Without a majority, it gives up, too.

  - id: ch11-odd
    objective: majority
    ask: Why do people use three or five nodes, and rarely four?
    options:
      - text: With an even number, votes can be split, and then there's never a leader.
        why: Votes can be split among three nodes, too. Then the nodes just try again.
      - text: With four, you can't afford to lose more nodes than with three, and there's one more that can fail.
        right: true
        why: A majority of four is three. Four can spare one node, and so can three.
      - text: The algorithm isn't correct with an even number.
        why: It's correct with any number. Any two majorities of four have a node in common as well.

  - id: ch11-model
    objective: model
    ask: Which of these can break the promises in this part of the course?
    options:
      - text: A node that freezes for an hour in the middle of a message.
        why: We're prepared for pauses of any length. They can delay things, but they can't break anything.
      - text: A message that arrives ten minutes late, and twice.
        why: Messages may arrive late, twice, or never.
      - text: A node that lost its disk and comes back under its old name.
        right: true
        why: It has broken its word. Everyone who counted on it was misled, and it makes no difference that it meant no harm.

  - id: ch11-flp
    objective: limits
    ask: What does the result by Fischer, Lynch, and Paterson say?
    options:
      - text: If messages can get lost, consensus is impossible.
        why: >-
          It's true even if every message arrives, as long as messages can take any amount of time. And it doesn't say
          "impossible".
      - text: If anything can take any amount of time and one node may crash, no deterministic algorithm can promise a decision.
        right: true
        why: It's about termination. It doesn't affect safety, and real clusters decide all the time.
      - text: If one node may crash, two nodes may decide on different values.
        why: An algorithm can always guarantee agreement, whatever the timing. What nobody can promise is that it ever finishes.
