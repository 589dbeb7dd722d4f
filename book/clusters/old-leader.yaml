session: 9
seed: 52
begin: 1450
end: 4500
actions:
  - '1500 call node1 POST /command {"key": "n", "value": 1}'
  - 2000 isolate node1
  - '2100 call node1 POST /command {"key": "n", "value": 2}'
  - '2200 call node1 POST /command {"key": "n", "value": 3}'
  - '2700 call node2 POST /command {"key": "n", "value": 9}'
  - 3500 heal
picture: 3000
requests:
  Write: 'POST /command {"key": "n", "value": #}'
question: >-
  Every leader begins with an entry that has no command, a no-op. `node1` leads, and commits one write after its no-op.
  Then it's cut off, but a client can still reach it, and writes to it twice. The next leader appends its own no-op and a
  command, so both logs grow by two. Up to which index do they match, and how can the nodes tell?
caption: >-
  `node1` is cut off after its first write. It's still the leader of term 1, so it appends entries 3 and 4, but it can't
  get them to a majority, and its client gets a 504 for each. Meanwhile, `node2` commits its own entries 3 and 4, in term
  2. The terms show that the logs match only up to index 2. Once the network heals, `node1` replaces the rest.
