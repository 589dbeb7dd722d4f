session: 8
nodes: 5
seed: 9
begin: 1500
end: 5500
actions:
  - 2000 partition node1,node2 node3,node4,node5
picture: 3500
question: >-
  `node1` is the leader. In half a second, a network partition will separate `node1` and `node2` from the other three.
  Two seconds later, how many nodes will claim to be the leader, and on which side?
caption: >-
  `node1` is the leader until a network partition leaves it with only `node2`. On the other side, `node4` is elected in
  term 2, because three of five nodes are a majority. `node1` notices that no majority responds anymore, and steps down.
  From then on, it and `node2` ask for votes in one term after another. Two of five are never enough.
