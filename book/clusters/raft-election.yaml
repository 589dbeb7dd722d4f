session: 8
seed: 4
begin: 600
end: 3000
actions:
  - 2000 kill node1
picture: 905
buttons: [isolate node3, heal]
question: >-
  Three nodes have just started, and none of them is the leader. Each blue arc is an election timer running down. After
  two seconds, we kill the leader. What happens to the followers' timers before that, and what happens afterward?
caption: >-
  All nodes start as followers. `node1`'s timer fires first, so `node1` becomes a candidate in term 1 and asks the others for
  their votes. With its own vote and one more, it has two of three, and becomes the leader. Its heartbeats keep resetting the
  other timers, until we kill it. Then `node2`'s timer fires, and it wins term 2 before `node3`'s timer runs out.
  Now isolate `node3` for a few seconds, and then heal the network. Who leads then, and in which term?
