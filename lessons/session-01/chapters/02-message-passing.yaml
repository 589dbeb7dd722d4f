page: fundamentals/02-message-passing.md
minutes: { concept: 14, diagram: 1, demo: 4, exercise: 22, run: 10, quiz: 4, summary: 1 }

objectives:
  send: send a message with a limit for each attempt and a deadline for all of them
  pauses: explain why the pauses between attempts grow, and why they're random
  duplicates: explain what makes a retry dangerous, and write a receiver that makes it harmless
  effect: say what "effectively once" requires, and what its limits are
  answers: tell from the status of a response whether anything might have happened

annotation:
  region: receive
  intro: >-
    This is the complete receiver. It has only a few lines, and their order is what matters. Imagine that two copies of the same
    message arrive at the same moment, and follow both of them through the code.
  notes:
    - typescript: "if (known !== undefined) return known;"
      python: "return await asyncio.shield(known)"
      ask: A copy arrives while the first one is still being handled. What does it find here, and what does it get?
      answer: >-
        It finds the promise of the reply (in Python, the task that works on it), because that's stored before the reply exists.
        So it waits, and gets the same reply as the first copy, at the same moment. In Python, `shield` makes sure that a copy
        that stops waiting doesn't stop the handler as well.
    - typescript: "const reply = this.#handle(message);"
      python: "reply = asyncio.create_task(self._handle(message))"
      ask: >-
        This line starts handling the message, but doesn't wait until that's done. A colleague puts an `await` here and stores the
        finished reply on the next line. Her version passes most tests. How can two copies of a message both be handled?
      answer: >-
        The first copy finds nothing in the table, starts working, and frees the thread at the `await`. The second copy arrives in
        the meantime and finds nothing either, so the message is handled twice. And that's exactly when copies arrive, because a
        slow handler is what makes a sender lose patience.
    - typescript: "this.#forgetOldest();"
      python: "self._forget_oldest()"
      ask: Why is this line here, and what does it cost?
      answer: >-
        Without it, the table would grow forever, and the node would eventually run out of memory. The price is that the promise
        has a limit. A copy that arrives after 10,000 other messages is handled again.
    - typescript: "this.#replies.delete(message.id);"
      python: "self._replies.pop(message.id, None)"
      ask: What would happen without this line?
      answer: >-
        The node would remember a failure as if it were a reply, and every later copy would get the same error. But one failure is
        no reason to refuse the next copy. It deserves another try.

quiz:
  - id: ch02-idempotent
    objective: duplicates
    ask: Which of these can be done twice without harm?
    options:
      - text: Set x to 5, and delete task 7.
        right: true
        why: The second time changes nothing, unless another write came in between. Such operations are called idempotent.
      - text: Add 1, and append a line to a file.
        why: Each repetition adds something more.
      - text: Any of them, as long as each is sent with a timeout.
        why: A timeout ends the sender's wait. It doesn't change what the receiver does.

  - id: ch02-no-memory
    objective: duplicates
    ask: >-
      A receiver doesn't remember ids, and on average half of its replies are lost. A node sends it ten "add 1" messages, and
      repeats each of them until it gets a reply. Where does the counter end up?
    options:
      - text: At 10, because there were ten messages.
        why: That's what the sender meant, not what the receiver did. The receiver handles every attempt.
      - text: Above 10, and at about 20 on average.
        right: true
        why: >-
          The receiver handles every attempt, and on average each message takes two. In our runs, the counter ended up at 22, 20,
          and 17.
      - text: Below 10, because some of them were lost.
        why: The replies were lost. The requests arrived, and the receiver handled them.

  - id: ch02-same-id
    objective: duplicates
    ask: Why does a retry have to carry the same id as the first attempt?
    options:
      - text: So that the network can put the messages in order.
        why: The network doesn't look at our ids.
      - text: So that the reply finds its way back to the sender.
        why: The reply comes back on the same connection as the request, whatever the id is.
      - text: So that the receiver can tell that it's the same operation.
        right: true
        why: The id names what should be done, not the attempt. With a new id, a copy looks like a new order.

  - id: ch02-copies-at-once
    objective: duplicates
    ask: >-
      Predict: a `slow` message takes node2 half a second. Five copies of it, with the same id, reach node2 at the same moment.
      What does it do?
    options:
      - text: It handles one copy and sends an error for the other four.
        why: There's nothing wrong with sending a copy. Its sender needs the reply just as much.
      - text: It handles one copy and gives all five the same reply.
        right: true
        why: The others find the promise of the reply and wait for it. The inbox lists the message once.
      - text: It handles all five, because there was no stored reply yet when they arrived.
        why: That would happen if node2 stored only the finished reply. It stores the promise right away.
    try:
      command: npx dsc call node2 POST /message id=slow-1 type=slow from=node1 to=node2 data.ms:=500 --repeat 5 --every 0ms
      transcript: five-copies
      shows: '[ { "id": "slow-1", "type": "slow", "from": "node1", "data": { "ms": 500 }, "receivedAt":'

  - id: ch02-jitter
    objective: pauses
    ask: Why are the pauses random? Isn't doubling them enough?
    options:
      - text: Senders that failed together would retry together.
        right: true
        why: Equal pauses keep them in step, however long the pauses are. Random pauses spread them out.
      - text: Random pauses are shorter on average, so the reply arrives sooner.
        why: They are shorter, but haste is the last thing an overloaded peer needs.
      - text: Doubling doesn't work together with a maximum.
        why: It works fine. The maximum just stops the pauses from growing.

  - id: ch02-deadline
    objective: send
    ask: >-
      The deadline of a send is 1000 ms, and each attempt times out after 300 ms. After 850 ms, another attempt has just failed,
      and the next pause would be 200 ms. What should the node do?
    options:
      - text: Pause for 200 ms, and then try for another 300 ms.
        why: It would respond after 1350 ms. By then, the client is long gone.
      - text: Skip the pause and try for the last 150 ms.
        why: The pause lets the peer catch its breath. It's needed most when nothing has worked so far.
      - text: Respond with 504 immediately.
        right: true
        why: The pause would go past the deadline, so there can't be another attempt. Why make the client wait for that?

  - id: ch02-restart
    objective: effect
    ask: >-
      Predict: node2 has handled the message `pizza-1`, an "add 1", and its counter is 1. You kill it, restart it, and send
      `pizza-1` again. What happens?
    options:
      - text: It handles the message again, and the counter goes from 0 to 1.
        right: true
        why: The ids and the counter were both in the memory of the process, and both are gone.
      - text: It handles the message again, and the counter goes from 1 to 2.
        why: For that, the counter would have to be on disk but the ids in memory, which is the worst of both worlds.
      - text: It knows the id, and replies as before without handling the message.
        why: For that, the ids would have to be on disk. Here, they're only in memory.
    try:
      command: npx dsc chaos kill node2
      transcript: restart-forgets
      shows: '[ { "id": "pizza-1", "type": "add"'

  - id: ch02-new-id
    objective: answers
    ask: >-
      A client has sent an `add`. After which response can it send another `add` with a *new* id, without the risk of adding
      twice?
    options:
      - text: After a 504.
        why: >-
          A 504 means "maybe". The first `add` may have been handled, or may be handled later. After a 504, only the *same* id is
          safe.
      - text: After a 503.
        right: true
        why: In this course, a 503 promises that nothing happened, just like any 4xx.
      - text: After either a 503 or a 504.
        why: They look alike, but they promise different things. After a 504, the first `add` may have been handled.
