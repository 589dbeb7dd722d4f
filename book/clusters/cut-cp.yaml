session: 3
begin: 1200
end: 5000
actions:
  - '600 call node1 PUT /balance {"value": 100}'
  - 1500 isolate node1
  - '1600 call node1 PUT /balance {"value": 80}'
  - '1800 call node3 PUT /balance {"value": 70}'
  - 3300 heal
  - 3320 call node1 GET /balance
picture: 2300
requests:
  Write: 'PUT /balance {"value": #}'
  Read: GET /balance
question: >-
  `node1` will be cut off. Then Mara writes 80 to it, and Jon writes 70 to `node3`. Right after the network has healed, a
  client reads the balance from `node1`. What does it get?
caption: >-
  `node1` can't reach the other owners, so Mara gets a 503, and nothing has happened. `node3` and `node2` are two of three owners,
  and Jon gets a 200. Once the network has healed, `node1` still holds 100. But for a read, it asks the other owners, and
  they have a higher version. So it responds with 70. A moment later, the owners compare their copies, and `node1` gets the
  70, too.
