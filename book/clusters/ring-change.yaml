session: 3
settings: { REPLICAS: 1, VNODES: 1 }
begin: 1200
end: 3500
actions:
  - '500 call node1 PUT /_ring {"nodes": ["node1", "node2"]}'
  - '700 call node1 PUT /apple {"value": "red"}'
  - '750 call node1 PUT /price {"value": 2}'
  - '800 call node1 PUT /banana {"value": "ripe"}'
  - '850 call node1 PUT /lemon {"value": "sour"}'
  - '1500 call node1 PUT /_ring {"nodes": ["node1", "node2", "node3"]}'
  - '2500 call node1 PUT /_ring {"nodes": ["node1", "node3"]}'
picture: 2200
requests:
  All three on the ring: 'PUT /_ring {"nodes": ["node1", "node2", "node3"]}'
  Without node2: 'PUT /_ring {"nodes": ["node1", "node3"]}'
  Without node3: 'PUT /_ring {"nodes": ["node1", "node2"]}'
  Write a key: 'PUT /key-# {"value": #}'
question: >-
  This is the ring from the first figure, with one point for each node, but only `node1` and `node2` are on it. First,
  `node3` joins. A second later, `node2` leaves. Which of the four keys move each time, and where?
caption: >-
  When `node3` joins, its point lands between `price` and `node1`'s point. It takes over `price`, and no other key moves. When `node2`
  leaves, its two keys, `apple` and `lemon`, move on to the next point, which belongs to `node3`. Each time, the nodes first
  copy what has to move. Then they switch to the new ring, and drop what they no longer own.
