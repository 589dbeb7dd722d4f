session: 5
seed: 4
settings:
  # A follower that hears from the leader so late must be patient.
  node3: { ELECTION_MIN_MS: 5000, ELECTION_MAX_MS: 5100 }
begin: 1900
end: 3000
actions:
  - '1500 call node1 PUT /track {"value": 4}'
  - 2000 delay 200ms node1 node3
  - '2300 call node1 PUT /track {"value": 7}'
  - 2430 call node3 GET /track?consistency=eventual
  - 2440 call node3 GET /track?consistency=quorum
picture: 2497
requests:
  Write: 'PUT /track {"value": #}'
  "Read: eventual": GET /track?consistency=eventual
  "Read: quorum": GET /track?consistency=quorum
  "Read: strong": GET /track?consistency=strong
question: >-
  Messages between `node3` and the leader (`node1`) will take 200 ms longer. The client reads twice, with `eventual` and
  with `quorum`. `node2` is close by, and already has the 7 in its log. Does the `quorum` read get it from there, or does
  it wait for the slow link?
caption: >-
  For the `eventual` read, `node3` looks only at what it has applied, and returns 4, which is out of date. For the `quorum`
  read, it asks the others how long their logs are. `node2` responds right away: its log has an entry that `node3` hasn't
  applied yet. So `node3` waits until that entry arrives over the slow link and is committed, and returns 7.
