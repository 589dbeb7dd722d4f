session: 8
seed: 4
begin: 600
actions:
  - 2000 kill node1
picture: 905
buttons: [isolate node3, heal]
question: >-
  Three nodes have just started, and none of them is the leader. Each blue arc is an election timer running down. Which
  node will be the first to ask for votes? And who takes over when we kill it two seconds later?
caption: >-
  All nodes start as followers. `node1`'s timer fires first, so `node1` becomes a candidate in term 1 and asks the others for
  their votes. With its own vote and one more, it has two of three, and becomes the leader. Its heartbeats keep resetting the
  other timers, until we kill it. Then `node2`'s timer fires, and `node2` becomes the leader of term 2.
  Now isolate `node3` for a few seconds, and then heal the network. Who leads then, and in which term?
