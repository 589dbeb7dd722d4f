page: fundamentals/02-message-passing.md
minutes: { concept: 18, diagram: 1, demo: 1, exercise: 22, run: 9, quiz: 4, summary: 1 }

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
        It finds the placeholder for the reply (a `Promise`, or in Python a task), because that's stored before the reply exists.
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
      - text: Delete the task with the id 7.
        right: true
        why: The second time changes nothing. Such an operation is called idempotent.
      - text: Append a line to a file.
        why: Each repetition adds another line.
      - text: Delete the oldest task in a list.
        why: The second time, another task is the oldest.

  - id: apply-rate-limit
    objective: answers
    ask: >-
      At work, your nightly import calls a shipping company's API. Halfway through, a request gets a 429. What should
      the import do with that request?
    options:
      - text: Report it as invalid, and skip it.
        why: Among our nodes, a 4xx is final. But a 429 only says that you're sending too fast.
      - text: Wait a while, and send it again.
        right: true
        why: A 429 means "try again later". Back off, and respect `Retry-After` if the response has it.
      - text: Send it again without a pause.
        why: The service has just told you that it gets too many requests from you.

  - id: ch02-same-id
    objective: duplicates
    ask: Why does a retry have to carry the same id as the first attempt?
    options:
      - text: So that the network can put the messages in order.
        why: The network doesn't look at our ids.
      - text: So that the reply finds its way back to the sender.
        why: The reply comes back on the same connection as the request, whatever the id is.
      - text: So that the receiver can recognize a copy.
        right: true
        why: The id names what should be done, not the attempt. With a new id, a copy looks like a new order.

  - id: apply-expired-key
    objective: effect
    ask: >-
      A payment service remembers idempotency keys for a day. On Friday, it makes a charge, but your request times out.
      On Monday, you repeat the request with the same key. What does the service do?
    options:
      - text: It returns Friday's reply.
        why: It would have on Friday. By Monday, it has forgotten the key and the reply.
      - text: It refuses the key as too old.
        why: A key that it has forgotten looks just like one that it has never seen.
      - text: It charges the card a second time.
        right: true
        why: A key protects you only while the receiver remembers it. After that, look the charge up before you retry.

  - id: ch02-jitter
    objective: pauses
    ask: Why are the pauses random? Isn't doubling them enough?
    options:
      - text: Random pauses keep senders from retrying in step.
        right: true
        why: Equal pauses keep them in step, however long the pauses are. Random pauses spread them out.
      - text: Random pauses get the reply to the sender sooner.
        why: Ours are a little shorter, but that isn't the point. Haste is the last thing an overloaded peer needs.
      - text: Random pauses keep the wait below the maximum.
        why: The ceiling does that, with or without a random part.

  - id: ch02-deadline
    objective: send
    ask: >-
      The deadline of a send is 1000 ms, and each attempt times out after 300 ms. After 850 ms, another attempt has just failed,
      and the next pause would be 200 ms. What should the node do?
    options:
      - text: Pause, and try for another 300 ms.
        why: It would respond after 1350 ms. By then, the client is long gone.
      - text: Skip the pause, and try for 150 ms.
        why: The pause lets the peer catch its breath. It's needed most when nothing has worked so far.
      - text: Skip the pause, and respond with 504.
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
      - text: It recognizes the message, and the counter stays at 1.
        why: For that, the ids would have to be on disk. Here, they're only in memory.
    try:
      command: npx dsc chaos kill node2
      transcript: restart-forgets
      shows: '[ { "id": "pizza-1", "type": "add"'

  - id: ch02-new-id
    objective: answers
    ask: >-
      At work, you send a charge to a service behind a proxy. After which response can you send it with a *new* id,
      without the risk of charging twice?
    options:
      - text: After a 504.
        why: A 504 means "maybe". Only the *same* id is safe.
      - text: After a 400.
        right: true
        why: The request was refused as invalid, so nothing happened.
      - text: After a 503.
        why: Our nodes promise that nothing happened, but a proxy can send a 503 after the work was done.
