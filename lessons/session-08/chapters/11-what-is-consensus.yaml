page: consensus/11-what-is-consensus.md
minutes: { concept: 11, diagram: 1, demo: 3, exercise: 3, run: 1, quiz: 2 }

objectives:
  consensus: say what consensus is, and what it doesn't require
  safety: tell safety from liveness, and say which comes first
  majority: explain why a majority of all nodes is enough to decide, and how many nodes can fail
  model: list the failures that the next three sessions are prepared for, and the ones they aren't
  limits: say what the FLP result says, and what it doesn't (going further)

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
      - text: A safety property.
        right: true
        why: Something bad, a loss, never happens. Nothing that comes later can make up for it.
      - text: A liveness property.
        why: It must never be gone in the first place. "Eventually" is too late for everyone who reads in the meantime.
      - text: A timing property.
        why: It sets no deadline. The write has to be there however long the crash lasts.

  - id: apply-data-centers
    objective: majority
    ask: Your cluster has to keep deciding when any one data center loses power. Which layout does that?
    options:
      - text: Three nodes, in three different data centers.
        right: true
        why: >-
          Whichever one fails, two of three nodes are left. No layout with two data centers works, because one of them
          has at least half of the nodes.
      - text: Five nodes, in two data centers.
        why: One of the two has at least three nodes. If it fails, the rest aren't a majority.
      - text: Six nodes, split evenly over two data centers.
        why: Three of six are only half, so losing either data center stops the cluster.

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

goingFurther:
  - id: apply-standby-scheduler
    objective: safety
    ask: >-
      Only one scheduler may send out invoices at a time. A colleague adds a standby that takes over, without asking
      anyone, once the first one has been silent for 30 seconds. What does that change?
    options:
      - text: It improves safety, and puts liveness at risk.
        why: It's the other way around. Invoices now go out after a crash, but two schedulers may be sending them.
      - text: It improves liveness, and leaves safety intact.
        why: That assumes that 30 seconds of silence prove a crash. The first scheduler may only be paused or cut off.
      - text: It improves liveness, and puts safety at risk.
        right: true
        why: The work goes on after a crash. But a scheduler that was only cut off keeps working, too, and then there are two.

  - id: ch11-odd
    objective: majority
    ask: Why do people use three or five nodes, and rarely four?
    options:
      - text: Four nodes can tie, and then never get a leader.
        why: Votes can be split among three nodes, too. Then the nodes just try again.
      - text: Four nodes survive no more failures than three do.
        right: true
        why: A majority of four is three. Four can spare one node, and so can three.
      - text: Four nodes can elect two leaders in one term.
        why: A leader needs three of the four votes. Any two majorities of four have a node in common as well.

  - id: ch11-flp
    objective: limits
    ask: What does the result by Fischer, Lynch, and Paterson say about a deterministic consensus algorithm?
    options:
      - text: With unlimited delays and one possible crash, no run ever reaches a decision.
        why: Nearly all runs do decide. The result only says that no such algorithm can promise it for every run.
      - text: With unlimited delays and one possible crash, some run never reaches a decision.
        right: true
        why: It's about termination. It doesn't affect safety, and real clusters decide all the time.
      - text: With unlimited delays and one possible crash, some run must reach two decisions.
        why: An algorithm can always guarantee agreement, whatever the timing. What nobody can promise is that it ever finishes.
