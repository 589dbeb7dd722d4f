page: data-store/04-data-partitioning.md
minutes: { review: 5, concept: 15, diagram: 1, demo: 2, exercise: 10, run: 4, quiz: 2, summary: 1 }

objectives:
  words: tell partitioning from a network partition, and consistent hashing from consistency
  rule: work out which node owns a key, from nothing but the key and the names of the nodes
  moves: predict which keys move when a node joins or leaves, and which rule moves the most
  points: explain why each node gets many points
  limits: name what a ring doesn't do for you (going further)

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
      - text: Only the part about reading the same value.
        why: The ring says which node has a key. What a reader gets to see there is another question, and another chapter.
      - text: Only the part about the network partition.
        why: The ring divides data, which you do on purpose. A network partition happens to you.
      - text: Neither of the two parts of the claim.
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
      - text: About 67, and half of them go to `node3`.
        why: >-
          That's what the remainder does. It would have moved 72 of these keys. On the ring, the other nodes' points stay where
          they are.
      - text: About 33, and half of them go to `node2`.
        why: For that, one of `node2`'s points would have to move. But its points depend only on the name `node2`.
    try:
      command: npx dsc call node1 PUT /_ring nodes.0=node1 nodes.1=node2 nodes.2=node3
      transcript: coats
      shows: '"moved": 36'

  - id: ch04-leaves
    objective: points
    ask: Four nodes with 64 points each are on the ring. One of them leaves. Where do its keys go?
    options:
      - text: They go to the next node clockwise, and no other key moves.
        why: That would happen with one point for each node. That neighbor would then have about twice as many keys.
      - text: They go to the other three nodes, and other keys move, too.
        why: The other three nodes' points stay where they are. A key that met one of them first still does.
      - text: They go to the other three nodes, and no other key moves.
        right: true
        why: Its 64 small arcs were scattered around the ring, so each of the others takes over some of them.

  - id: ch04-prefix
    objective: rule
    ask: All your keys start with `user:`. Where on the ring do they end up?
    options:
      - text: Next to each other, on a single node.
        why: That would happen if each node got a few letters of the alphabet. A hash scatters similar keys.
      - text: On one point each, until none is left.
        why: The points divide the ring into arcs, and an arc can take any number of keys.
      - text: Far from each other, on every node.
        right: true
        why: Change a single character, and you get a completely different number.

goingFurther:
  - id: apply-fifth-cache
    objective: moves
    ask: >-
      Your app picks one of four cache servers with `hash(key) % 4`. Just before a sale, you add a fifth and switch to
      `% 5`. What share of the cached keys does the app now look for on the wrong server?
    options:
      - text: About one fifth.
        why: That's what a ring would move. The remainder also moves keys between the four old servers.
      - text: About four fifths.
        right: true
        why: >-
          A key stays only if both remainders are the same, which happens in four cases out of twenty. All the other
          lookups miss, and go to your database.
      - text: About one half.
        why: "It's worse. Try the hashes 0 to 19: only 0, 1, 2, and 3 keep their server."

  - id: apply-bigger-machine
    objective: points
    ask: >-
      You add a machine with twice the disk space of the others to a ring. How do you get it to hold about twice as many
      keys as each of them?
    options:
      - text: Give the new machine twice as many points.
        right: true
        why: >-
          A node's share of the keys follows its share of the points. All nodes have to know that number, or they'll
          disagree about owners.
      - text: Give all the machines twice as many points.
        why: That makes the shares more even, so the big machine holds as much as a small one.
      - text: Send the new machine twice as many requests.
        why: It forwards them to the owners. Where a request arrives has no effect on where its key is stored.

  - id: apply-orders-of-march
    objective: rule
    ask: >-
      A shop shards its orders over eight nodes by the hash of keys like `order:2025-03-14:881`. A report needs all of
      the 50,000 orders from March. Which nodes does it have to ask?
    options:
      - text: The owner of `order:2025-03`.
        why: The whole key is hashed. The hash of its beginning says nothing about where it is.
      - text: A few neighbors on the ring.
        why: Keys that are next to each other in the alphabet aren't next to each other on the ring.
      - text: All the nodes on the ring.
        right: true
        why: A hash scatters similar keys. That spreads the writes evenly, and makes ranges expensive to read.

  - id: ch04-hot-key
    objective: limits
    ask: One key gets nine out of ten requests, and its owner can't keep up. What helps?
    options:
      - text: Putting a cache in front of the store.
        right: true
        why: It's a hot key. It needs a cache, or somebody who knows what it means and can split it.
      - text: Doubling the number of nodes.
        why: Each node takes an equal share of the *keys*. This one key stays whole, in one place on the ring.
      - text: Giving every node more points.
        why: Many points divide the keys more evenly, but they don't divide a single key.
