session: 10
seed: 52
begin: 1450
end: 4000
actions:
  - '1500 call node1 PUT /kv/roof {"value": "tiles"}'
  - 2000 isolate node1
  - '2650 call node2 PUT /kv/roof {"value": "slate"}'
  - 2850 call node1 GET /kv/roof?local=true
  - 2950 call node1 GET /kv/roof
  - 3000 call node2 GET /kv/roof
  - 3600 heal
picture: 2888
requests:
  Write: 'PUT /kv/roof {"value": "roof #"}'
  Read: GET /kv/roof
  Read locally: GET /kv/roof?local=true
question: >-
  `node1` is the leader and will be cut off. A client replaces `tiles` with `slate` at the new leader, and then reads
  from `node1`. With `?local=true`, it gets what's in the node's own map. What does an ordinary read get, while `node1`
  still believes that it leads: `tiles`, `slate`, or an error?
caption: >-
  `node1` is cut off, `node2` is elected, and a client writes `slate` there. For a local read, `node1` looks only at its
  own map, and returns `tiles`, which is out of date. For an ordinary read, it first asks the others whether it's still the
  leader. No response comes, so the client gets a 503. `node2` asks the same question, hears from `node3`, and returns
  `slate`.
