session: 8
seed: 205
begin: 1800
end: 3400
actions:
  - 2000 kill node1
picture: 2556
question: >-
  `node1` is the leader, and is about to die. The other two nodes' timers will fire only 3 ms apart, `node3`'s first.
  Which node leads in term 2?
caption: >-
  After the leader's death, the timers of `node3` and `node2` fire 3 ms apart. Both become candidates in term 2, and both
  have voted for themselves by the time the other's request arrives. Nobody gets a second vote, and the term ends without a
  leader. Their next timeouts are random again, and further apart: `node2` asks first, and becomes the leader of term 3.
