session: 1
begin: 1000
end: 1800
actions:
  - 1200 cut node2 node1
  - '1300 call node1 POST /send {"to": "node2", "type": "add", "data": {"n": 1}}'
  - 1640 heal
picture: 1690
requests:
  Add 1: 'POST /send {"to": "node2", "type": "add", "data": {"n": 1}}'
server: node1
question: >-
  `node2` will add 1, but its reply will get lost, so `node1` sends the message again. What does `node2` send back for the
  second copy: an error, a reply, or nothing at all?
caption: >-
  At first, nothing that `node2` sends reaches `node1`. So `node2` adds 1 to its counter, but its reply gets lost. After
  300 ms without a reply, `node1` pauses for a moment and sends the message again, with the same id. `node2` has handled that
  id, so it only repeats its reply: the counter is 1.
