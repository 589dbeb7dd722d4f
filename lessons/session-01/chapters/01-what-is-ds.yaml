page: fundamentals/01-what-is-ds.md
minutes: { review: 5, concept: 10, diagram: 1, demo: 6, exercise: 3, run: 3, quiz: 4 }

objectives:
  difference: say what makes a distributed system different from a program on one computer
  silence: name four causes of silence, and explain why a waiting node can't tell them apart
  timeout: explain what a timeout tells you, and what it doesn't
  reasons: give good reasons for using several computers, even though they make everything harder

annotation:
  region: post
  intro: >-
    This is the function you've just read. Go through the numbered lines. For each one, say what the node knows about its peer at
    that point, and what it only believes.
  notes:
    - typescript: "isn't in PEERS"
      python: "self._config.peers[to]"
      ask: >-
        A request to a peer that isn't in the list ends here, with an error other than `NoAnswer`. Why keep the two errors apart?
      answer: >-
        Nothing has been sent yet, so you can be certain that nothing happened, and that trying again won't help. `NoAnswer` is
        the opposite of certain. A caller must never mistake one for the other.
    - typescript: "await exchange(url + path"
      python: "await _exchange(url + path"
      ask: What would change if this wait had no limit?
      answer: >-
        After a single lost message, this call could wait forever. This node's callers would wait, too, and so would theirs. One
        broken cable could bring many programs to a standstill. With the limit, the wait ends. What happened at the peer is still
        unknown.
    - typescript: "catch (error)"
      python: "except NoAnswer as error"
      ask: >-
        A colleague wants to know which nodes are dead, so that he can give their work to other nodes. He'd like to mark them as
        dead right here. What does the program know at this line, and what could go wrong?
      answer: >-
        It knows that it didn't get a complete response, because time ran out or the connection failed. "Dead" is a guess, and
        `suspected` would be an honest name for it. If the node was just slow, it's still doing its work, and now another node is
        doing the same work. That's fine only if doing it twice does no harm. And somebody has to remove the mark when the node
        responds again.
    - typescript: "throw error;"
      python: "raise"
      ask: The error is passed on to the caller. Why doesn't this function simply try again?
      answer: >-
        The first request may have been carried out, so a second one may do the work twice. Whether that's harmless depends on
        what the message means. The caller may know that, but this function can't.

quiz:
  - id: ch01-timeout
    objective: timeout
    ask: node1 sent a message to node2, and its timeout has run out. What can it be sure of?
    options:
      - text: node2 didn't handle the message.
        why: Maybe only the reply was lost. Then the message was handled.
      - text: node2 is down.
        why: A node that's slow or cut off is just as silent.
      - text: It has waited this long without an answer.
        right: true
        why: A timeout is node1's own decision to stop waiting. It says nothing about node2.
      - text: The message is still on its way.
        why: That's possible. But it may just as well have been lost, or handled long ago.

  - id: ch01-not-distributed
    objective: difference
    ask: Which of these is not a distributed system?
    options:
      - text: Two threads in one program.
        right: true
        why: They share memory, and if the computer stops, both of them stop.
      - text: A phone app and its server.
        why: Each can fail without the other, and each knows about the other only through messages.
      - text: A bank's ATMs and its central computer.
        why: An ATM that's cut off keeps running, and it has to make decisions without asking anyone.

  - id: ch01-partial-failure
    objective: difference
    ask: >-
      In one case, a function calls another, and the power goes out. In the other, node1 calls node2, and only node2 loses power.
      What's new in the second case?
    options:
      - text: Nothing. Either way, the caller gets an error and can handle it.
        why: In the first case, there's no caller left. In the second, the caller may get no error, only silence.
      - text: The call takes longer, but it ends the same way.
        why: It does take longer. But it can also end in a third way, with neither a result nor an error.
      - text: The caller keeps running, and it has to decide without knowing.
        right: true
        why: >-
          On one computer, both functions stop together. Here, one part is broken and the rest has to carry on. That's partial
          failure.

  - id: ch01-paused
    objective: silence
    ask: >-
      Predict: node2 is paused. Meanwhile, node1 sends it an `add` of 1 with a deadline of one second, makes three attempts, and
      gets no answer. The counter was 0. What is it after node2 is resumed?
    options:
      - text: 1, because the message was handled once.
        right: true
        why: >-
          The copies were waiting in node2's operating system. When node2 woke up, it handled the first one and recognized the
          others by their id. The next chapter shows how.
      - text: 0, because the send failed.
        why: A 504 doesn't take anything back. node2 doesn't know that nobody is waiting anymore.
      - text: 3, because node1 made three attempts.
        why: That would happen if node2 handled every copy it gets. But it recognizes a copy by its id.
    try:
      command: npx dsc chaos pause node2
      transcript: paused-node
      shows: '"counter": 1'

  - id: ch01-isolated
    objective: silence
    ask: >-
      Predict: node2 is cut off from the network. node1 sends it an `add`, waits for a second, and gives up. Then the network
      heals. What does node2's `/inbox` show?
    options:
      - text: The message, because it was waiting in node2's operating system.
        why: It never got that far. With the paused node, it did, and node1 can't tell the two cases apart.
      - text: Nothing, because the message never reached node2.
        right: true
        why: >-
          Every copy was lost on the way. node1 told you the same thing about the paused node, and yet that node did handle the
          message.
      - text: The message, once for each attempt.
        why: Each attempt was lost on the way. And a node that remembers ids lists a message only once.
    try:
      command: npx dsc chaos isolate node2
      transcript: isolated-node
      shows: "[]"

  - id: ch01-crashed-or-cut
    objective: silence
    ask: How can node1 tell a crashed node2 from one that's cut off?
    options:
      - text: It can't, unless something else answers in node2's place.
        right: true
        why: Either way, node1 sends something and nothing comes back.
      - text: The crashed one answers "connection refused".
        why: Its computer may say that, if it's still running. You can't count on it.
      - text: The one that's cut off answers later.
        why: If the message was lost, an answer may never come. And a late answer may also come from a node that was just slow.

  - id: ch01-longer-timeout
    objective: timeout
    ask: You raise a timeout from 300 ms to 30 seconds. What do you get?
    options:
      - text: Certainty. A node that says nothing for half a minute is dead.
        why: A slow node can always be slower still, and a cable can be broken for hours.
      - text: Better answers, and nobody waits longer than before.
        why: When the other node really is dead, everyone who depends on you now waits for 30 seconds.
      - text: Fewer wrong guesses, and longer waits when a node is dead.
        right: true
        why: That's the trade-off. No single value is right for slow nodes and for dead ones.

  - id: ch01-reasons
    objective: reasons
    ask: Which of these is a good reason to use three computers instead of one?
    options:
      - text: The program gets simpler if you divide it into parts.
        why: Each part may be simpler, but now the parts can fail one at a time.
      - text: The service can keep running when one of them stops.
        right: true
        why: Surviving the failure of a part is the best reason there is. But the program has to be built for it.
      - text: Every single request gets faster.
        why: >-
          Asking another computer takes longer than calling a function. Several computers can do more at the same time, which
          isn't the same thing.
