session: 1
begin: 1000
end: 4000
actions:
  - 1200 isolate node2
  - '1300 call node1 POST /send {"to": "node2", "type": "add", "data": {"n": 1}, "deadlineMs": 800}'
  - 2300 heal
  - 2500 pause node2
  - '2600 call node1 POST /send {"to": "node2", "type": "add", "data": {"n": 1}, "deadlineMs": 800}'
  - 3800 resume node2
picture: 3940
requests:
  Add 1: 'POST /send {"to": "node2", "type": "add", "data": {"n": 1}, "deadlineMs": 800}'
server: node1
question: >-
  `node2` will be cut off, and a client will ask `node1` to send it "add 1". Does the message arrive once the network
  heals, as it did after the pause? For comparison, we then pause `node2` and send another one.
caption: >-
  `node2` is first cut off and later paused, and the client gets a 504 both times. The first message never arrives, even
  after the network heals. But while `node2` is paused, its operating system keeps the second one. When `node2` wakes up,
  it adds 1, even though nobody is waiting for that anymore.
