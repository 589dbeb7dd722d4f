session: 4
seed: 52
begin: 600
end: 3000
actions:
  - '1500 call node1 PUT /roof {"value": "tiles"}'
  - 2000 kill node1
  - '2050 call node3 PUT /roof {"value": "straw"}'
  - 2060 call node3 GET /roof
picture: 2690
requests:
  Write: 'PUT /roof {"value": "roof #"}'
  Read: GET /roof
question: >-
  Each blue arc is a timer running down, and each heartbeat resets it. Once there's a leader, we kill it. Right after
  that, a client sends `node3` a write and a read. What does it get for each? **Step** shows one event at a time.
caption: >-
  `node1`'s timer runs out first, so it asks for votes in term 1. Its own vote and one more are a majority, and it becomes
  the leader. When we kill it, its heartbeats stop. `node2`'s timer runs out, and `node3`'s vote makes it the leader of
  term 2. Meanwhile, a client has sent `node3` a write and a read. The write gets a 504 right away. The read waits for
  `node2`, and returns `tiles`.
