page: data-store/05-cap-theorem.md
minutes: { concept: 15, diagram: 1, demo: 7, exercise: 14, run: 10, quiz: 4, summary: 1 }

objectives:
  choice: say what happens to a request while the network is cut, and what each choice costs afterward
  majority: explain why it takes a majority of all owners, and how many of them can be missing
  lww: explain how last write wins loses acknowledged writes
  cap: explain what the CAP theorem says, and what it doesn't
  decide: decide for a piece of data whether to refuse or to take the risk

annotation:
  region: quorum-write
  intro: >-
    This is a complete write. There are three owners, and `MODE=cp`. Imagine that between any two of these lines, the network can
    be cut or this node can be killed. At each numbered line, ask yourself what the others know by now.
  notes:
    - typescript: "const replies = await this.#askOwners(key);"
      python: "replies = await self._ask_owners(key)"
      ask: >-
        At this point, two of three owners have replied. The next line counts them. What does the program know at this moment, and
        what does it only believe?
      answer: >-
        It knows that the two were there *when they replied*, and which versions they had then. It doesn't know whether it can
        still reach them, or whether another node is writing the same key right now. That node may have asked the same owners and
        picked the same version. Then the owners have to choose between two entries with equal versions, and they all have to
        choose the same one.
    - typescript: "throw noQuorum(key, replies)"
      python: "raise _no_quorum(key, replies)"
      ask: This refusal is a 503, and promises that nothing has happened. Why is that true here?
      answer: >-
        So far, this node has only asked the owners. It hasn't told anyone the new value, not even its own disk. So the client can
        try again as often as it likes, here or on another node.
    - typescript: "const confirmed = await this.#tellOwners(entry, replies);"
      python: "confirmed = await self._tell_owners(entry, replies)"
      ask: This node is killed while it waits here. What can a reader find afterward?
      answer: >-
        The old value or the new one. It depends on which owners have heard of the new value, and on which of them the reader's
        node asks. The client gets no response at all, which amounts to "maybe". If a single owner has the entry on its disk, the
        entry may spread to the others later, when they compare their copies.
    - typescript: "throw unconfirmed(key, confirmed, owners)"
      python: "raise _unconfirmed(key, confirmed, owners)"
      ask: >-
        A colleague thinks that two kinds of errors are one too many, and throws `noQuorum` here as well. The tests pass for
        months. What can go wrong one day?
      answer: >-
        A client reads the 503 as "nothing has happened" and acts on it. It tells the user that the payment failed, or it pays
        from another account. Then the network heals, the owner that had the entry passes it on, and now the first payment is
        there, too. A 504 would have told the client to look first.

quiz:
  - id: ch05-cut-cp
    objective: choice
    ask: >-
      Predict: there are three copies, `MODE=cp`, and the cut `node1|node2,node3`. One client writes to `node1`, and another one
      to `node3`. What do they get?
    options:
      - text: 503 and 200.
        right: true
        why: "`node1` reaches one of three owners, which is itself. `node3` reaches two."
      - text: 503 and 503, because `cp` stops during a cut.
        why: The side with two of three owners has a majority, and no other side can have one. So it carries on.
      - text: 200 and 200, because each node has its own copy.
        why: That's `ap`. In `cp`, having your own copy isn't enough.
    try:
      command: npx dsc chaos partition node1 "node2,node3"
      transcript: cut-cp
      shows: "balance -> 503"

  - id: ch05-cut-ap
    objective: choice
    ask: >-
      Predict: it's the same cut with `MODE=ap`. First, a client writes 80 to `node1`, and then another one writes 70 to `node3`.
      Both get a 200. What's the value once the network heals?
    options:
      - text: 80 on `node1`, and 70 on the two others.
        why: That's how it is during the cut. Afterward, the owners compare their copies, and they all choose the same entry.
      - text: A conflict that somebody has to resolve before anyone can read the key again.
        why: >-
          In `ap`, a conflict doesn't block reads. A rule has resolved it, and `/_conflicts` lists it for a person to see.
      - text: 70 everywhere. The 80 is lost, even though it was acknowledged.
        right: true
        why: The 70 has the larger timestamp. `/_conflicts` lists the write of 80, and that's all that's left of it.
    try:
      command: npx dsc chaos restart node1 node2 node3 --set MODE=ap
      transcript: cut-ap
      shows: "the larger timestamp wins"

  - id: ch05-two-copies
    objective: majority
    ask: >-
      Predict: `REPLICAS=2`, and `MODE=cp`. `apple` is stored on `node2` and `node1`. After the cut `node1|node2,node3`, which
      side can write `apple`?
    options:
      - text: The side with `node2` and `node3`, because that's two of three nodes.
        why: What counts is the owners of the key, and `node3` doesn't own `apple`.
      - text: Neither side.
        right: true
        why: With two owners, a majority means both. Each side has one owner. `node3` isn't an owner, so it doesn't count.
      - text: The side with `node2`, because that's the first owner.
        why: The first owner has no special rights here. It takes a majority of the owners.
    try:
      command: npx dsc chaos restart node1 node2 node3 --set REPLICAS=2
      transcript: two-owners
      shows: "only node2 can be reached"

  - id: ch05-slow-clock
    objective: lww
    ask: >-
      Predict: `MODE=ap`, and nothing is cut. `node2`'s clock is five seconds slow. A client writes `first` to `node1` and, right
      after that, `second` to `node2`. Both writes get a 200. What does a read return?
    options:
      - text: "`first`, from every node."
        right: true
        why: >-
          "Last write wins" keeps the write with the largest timestamp. The later write was acknowledged, and now it's gone,
          without any cut or crash.
      - text: "`second`, because it was written last."
        why: It was, but the rule doesn't see that. It sees two timestamps, and the one on `second` is smaller.
      - text: "`first` from `node1`, and `second` from `node2`."
        why: All owners apply the same rule to the same two timestamps, and `node2` is no exception.
    try:
      command: npx dsc chaos restart node2 --set MODE=ap --set CLOCK_SKEW_MS=-5000
      transcript: slow-clock
      shows: '"value": "first",'

  - id: ch05-ties
    objective: lww
    ask: >-
      A `merge(a, b)` returns `a` if its timestamp is larger, and `b` otherwise. Two entries have the same timestamp. What can
      happen?
    options:
      - text: Nothing bad, because they're equal.
        why: The timestamps are equal. The values aren't.
      - text: Both writes are lost.
        why: The function always returns one of the two.
      - text: Two owners keep different values forever.
        right: true
        why: >-
          An owner that has one entry and receives the other merges them in the opposite order. You need a tiebreaker that doesn't
          depend on the order, such as the names of the writers.

  - id: ch05-ca
    objective: cap
    ask: '"Our system is CA. We chose consistency and availability." What do you say?'
    options:
      - text: '"Then it has no copies, so it can''t be cut."'
        why: A single node may well call itself consistent. But a client that's cut off from it gets no response.
      - text: '"And when the cable is cut, does it refuse, or does it take the risk?"'
        right: true
        why: It will do one of the two. Nobody can choose to have no cuts, and the label hides what happens during one.
      - text: '"Great. That''s the most reliable of the three choices."'
        why: It isn't one of the choices. "Pick two" only sounds as if you could opt out of cuts.

  - id: ch05-uncut
    objective: cap
    ask: Nothing is cut, and all nodes are healthy. What does the CAP theorem force you to give up?
    options:
      - text: Consistency or availability, whichever you chose.
        why: You face that choice when there's a cut. Without one, a system can have both.
      - text: Speed, because that's what the third letter stands for.
        why: The third letter stands for partition tolerance. CAP says nothing about speed.
      - text: Nothing.
        right: true
        why: >-
          The theorem is only about what happens during a cut. Without one, what's left is the choice between latency and
          freshness.

  - id: ch05-which
    objective: decide
    ask: >-
      Think of a shopping cart, the seats in a theater, and the number of likes on a post. Where is it better to refuse than to
      take the risk?
    options:
      - text: The cart, because it's about money.
        why: >-
          Nobody has paid for anything in the cart yet. Customers see an extra product before they pay, and a shop that refuses
          loses them.
      - text: The seats, because you can't split a seat that's been sold twice.
        right: true
        why: A customer who is refused can try again. If two people have the same ticket, no merge can help them.
      - text: The likes, because the number has to be exact.
        why: Nobody is harmed if it says 1,041 instead of 1,042. A page that doesn't load is worse.
