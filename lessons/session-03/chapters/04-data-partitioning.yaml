page: data-store/04-data-partitioning.md
minutes: { review: 5, concept: 13, diagram: 2, demo: 2, exercise: 10, run: 5, quiz: 4, summary: 1 }

objectives:
  words: tell partitioning from a network partition, and consistent hashing from consistency
  rule: work out which node owns a key, from nothing but the key and the names of the nodes
  moves: predict which keys move when a node joins or leaves, and which rule moves the most
  points: explain why each node gets many points
  limits: name what a ring doesn't do for you

annotation:
  region: owners
  intro: >-
    This is the walk from a key to its owners. Take the ring with one point for each node (`node2` at 30.7%, `node3` at 47.5%, and
    `node1` at 87.0%), and follow the keys `apple` (22.8%) and `lemon` (95.5%) through the code.
  notes:
    - typescript: "const place = hash32(key);"
      python: "place = hash32(key)"
      ask: >-
        A TypeScript node and a Python node in the same cluster reach this line with the key `café`. What has to be the same so
        that they agree on the owner?
      answer: >-
        Everything that goes into the number. The key has to be decoded (`café` rather than `caf%C3%A9`), both languages have to
        encode it as UTF-8, and both have to read the eight hex digits as an unsigned number. If any of these differs, each node
        is happy with its own result, and a key written through one of them may not be found through the other.
    - typescript: "const start = found === -1 ? 0 : found;"
      python: "start = next("
      ask: There's no point after `lemon`. What does the search return for it, and how does the key get to `node2`?
      answer: >-
        Each language has its own way to say that a search found nothing. In TypeScript, `findIndex` returns -1. In Python, `next`
        returns the 0 that it was given for this case. Either way, the walk starts at the first point again, and that one belongs
        to `node2`. On our ring with 64 points per node, only about three keys in a thousand come after the last point, so a bug
        here can go unnoticed for a long time.
    - typescript: "[...ring.slice(start), ...ring.slice(0, start)]"
      python: "[*ring[start:], *ring[:start]]"
      ask: There are three nodes, and you ask for five owners. When does the walk end, and how many owners do you get?
      answer: >-
        It ends after one full round, with three. There are no other nodes to meet. So if you need a majority later on, count how
        many owners there *are*, not how many you asked for.
    - typescript: "if (!owners.includes(node)) owners.push(node);"
      python: "if point.node not in owners:"
      ask: What would three copies be worth without this test?
      answer: >-
        Often less than three. For 64 of the 192 points on our ring, the next point clockwise belongs to the same node. Then two
        of the three copies are on the same disk and die together.

quiz:
  - id: ch04-words
    objective: words
    ask: >-
      A colleague says, "We use consistent hashing, so everyone reads the same value, even during a network partition." Which part
      of that is right?
    options:
      - text: The first half. The ring makes reads consistent.
        why: The ring says which node has a key. What a reader gets to see there is another question, and another chapter.
      - text: The second half. Partitioning is what the ring was made for.
        why: The ring divides data, which you do on purpose. A network partition happens to you.
      - text: None of it. It mixes up two pairs of words that sound alike.
        right: true
        why: Consistent hashing has nothing to do with consistency, and partitioning has nothing to do with a network partition.

  - id: ch04-third-node
    objective: moves
    ask: >-
      Predict: a hundred keys are on the ring of `node1` and `node2`, with one copy each. `node3` joins. What does `moved` say?
    options:
      - text: About 33, and all of them go to `node3`.
        right: true
        why: It was 36, and afterward `node3` held 36. A key either stays where it is or meets a point of the newcomer first.
      - text: About 67, because with three nodes nearly every key gets a new place.
        why: >-
          That's what the remainder does. It would have moved 72 of these keys. On the ring, the other nodes' points stay where
          they are.
      - text: About 33, and some of them go from `node1` to `node2`.
        why: For that, one of `node2`'s points would have to move. But its points depend only on the name `node2`.
    try:
      command: npx dsc call node1 PUT /_ring nodes.0=node1 nodes.1=node2 nodes.2=node3
      transcript: coats
      shows: '"moved": 36'

  - id: ch04-remainder
    objective: moves
    ask: The rule is `hash(key) % n`, and a fourth node joins three others. What share of the keys moves to another node?
    options:
      - text: About a quarter.
        why: That's what the fourth node needs, and what the ring moves. The remainder also moves keys between the other nodes.
      - text: About three quarters.
        right: true
        why: >-
          We counted 75.5% of 10,000 keys. A key stays only if dividing by three and by four leaves the same remainder, and that
          happens in three cases out of twelve.
      - text: None, because only new keys go to the new node.
        why: With the new rule, clients look for old keys on other nodes. If you don't move them, nobody finds them.

  - id: ch04-leaves
    objective: points
    ask: Four nodes with 64 points each are on the ring. One of them leaves. Where do its keys go?
    options:
      - text: All of them go to the next node clockwise.
        why: That would happen with one point for each node. That neighbor would then have about twice as many keys.
      - text: They go to the other three nodes, and some keys of those three move as well.
        why: The other three nodes' points stay where they are. A key that met one of them first still does.
      - text: They go to the other three nodes, and no other key moves.
        right: true
        why: Its 64 small arcs were scattered around the ring, so each of the others takes over some of them.

  - id: ch04-one-point
    objective: points
    ask: >-
      Predict: three nodes have one point each (`VNODES=1`), and you write a hundred keys. How many are on the node with the
      fewest?
    options:
      - text: "13"
        right: true
        why: Three random points rarely divide a circle into equal parts. `node3` has 16.8% of this ring.
      - text: About 33
        why: That would be fair, and with many points you get close to it. With one point for each node, it's a matter of luck.
      - text: None
        why: There's an arc in front of every point, even if it's a small one.
    try:
      command: npx dsc chaos restart node1 node2 node3 --set REPLICAS=1 --set VNODES=1
      transcript: one-point
      shows: "node3 13"

  - id: ch04-prefix
    objective: rule
    ask: All your keys start with `user:`. Is that a problem for the ring?
    options:
      - text: Yes, because similar keys sit next to each other on the ring.
        why: That would happen if each node got a few letters of the alphabet. A hash scatters similar keys.
      - text: Only if there are more users than points.
        why: The points divide the ring into arcs, and an arc can take any number of keys.
      - text: No, because their hashes are spread over the whole ring.
        right: true
        why: >-
          Change a single character, and you get a completely different number. The price is that a range of keys is spread over
          all the nodes.

  - id: ch04-any-node
    objective: rule
    ask: >-
      Predict: each key has one copy, and `apple` belongs to `node2`. A client writes `apple` to `node3` and reads it from
      `node1`. What does `servedBy` say in the two responses?
    options:
      - text: "`node3`, and then `node1`, because those are the nodes it asked."
        why: They only pass the request on. What comes back is the owner's response, unchanged.
      - text: "`node2`, and then `node2`."
        right: true
        why: Both nodes work out the same owner from the ring, and forward the request to it.
      - text: "`node3`, and then `node3`, because it kept what it was given."
        why: A node keeps only the keys it owns. Otherwise, nobody would know where to look.
    try:
      command: npx dsc call node3 PUT /apple value=red
      transcript: any-node
      shows: '"servedBy": "node2"'

  - id: ch04-hot-key
    objective: limits
    ask: One key gets nine out of ten requests, and its owner can't keep up. Do more nodes help?
    options:
      - text: No, because one key is in one place, however many nodes there are.
        right: true
        why: It's a hot key. It needs a cache, or somebody who knows what it means and can split it.
      - text: Yes, because each node takes an equal share of the requests.
        why: Each takes an equal share of the *keys*. This one key stays whole, in one place on the ring.
      - text: Yes, if they have many points.
        why: Many points divide the keys more evenly, but they don't divide a single key.
