session: 4
seed: 52
begin: 1450
end: 4200
actions:
  - '1500 call node1 PUT /roof {"value": "tiles"}'
  - 2000 isolate node1
  - '2100 call node1 PUT /roof {"value": "straw"}'
  - '2600 call node2 PUT /roof {"value": "slate"}'
  - '3100 call node1 PUT /roof {"value": "reed"}'
  - 3600 heal
  - 4000 call node1 GET /roof
picture: 2900
requests:
  Write: 'PUT /roof {"value": "roof #"}'
  Read: GET /roof
question: >-
  `node1` is the leader, and is about to be cut off. One client writes `straw` to it, and another one writes `slate` to
  `node2`. What response does each client get, and which value does a read return once the network heals?
caption: >-
  `node1` is cut off, but it's still the leader, and accepts `straw`. It can't get the entry to a majority, so its client
  gets a 504, which means "maybe". The other two nodes have elected `node2` in the meantime, and `slate` gets a 200,
  because it's on two of three disks. A third client sends `reed` to `node1` after it has stepped down, and gets a 503. Once the
  network heals, `slate` is in all three logs, and `straw` is in none.
