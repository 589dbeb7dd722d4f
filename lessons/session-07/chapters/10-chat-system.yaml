page: real-time/10-chat-system.md
minutes: { review: 5, concept: 18, diagram: 1, demo: 3, exercise: 35, run: 6, quiz: 4, summary: 3 }

objectives:
  order: explain why timestamps and connections don't give you a common order, and how a sequencer does
  durable: tell when a server can acknowledge a message, and which number comes next after a crash
  once: make a repeated message take effect once, and say what that takes
  catch-up: catch up after a break without gaps or duplicates
  buffer: put numbered messages in order, and notice when one is missing
  cut: tell what still works while servers are cut off or down

annotation:
  region: ordering-buffer
  intro: This is the buffer in Bob's client. The last message it showed him was 17. Now 19, 16, 18, and 18 arrive, in this order.
  notes:
    - typescript: "if (message.sequenceNumber > this.#last) this.#held.set(message.sequenceNumber, message);"
      python: "if message.sequence_number > self._last:"
      ask: Which of the four messages does this line drop, and which ones does the buffer hold?
      answer: >-
        It drops 16, which Bob saw long ago, and holds 19. It also holds the first 18, but only until the next line. It drops the
        second 18, because by then the last message is 19.
    - typescript: "const next = this.#held.get(this.#last + 1);"
      python: "while self._last + 1 in self._held:"
      ask: Why is this a loop? A colleague wrote the same thing without one, and his tests pass.
      answer: >-
        When 18 arrives, both 18 *and* 19 are due. Without the loop, 19 stays in the buffer until the next message arrives, and
        then that one stays there. The room is always one message behind. If you test with messages in order, you'll never see it.
    - typescript: "if (next === undefined) return due;"
      python: "return due"
      ask: 19 has arrived, and 18 never does. What happens? And who has to do something about it?
      answer: >-
        The buffer passes nothing on anymore, and keeps growing. It can't ask for the missing message itself. It can only say that
        there's a gap. The server or client that uses it then has to ask for everything after `last`, or the room stays silent
        forever.

quiz:
  - id: apply-sync-by-time
    objective: order
    ask: >-
      Several servers stamp orders with their own clocks. Every minute, a job fetches the orders stamped later than the
      newest one it has. Now and then, it misses one. What fixes that for good?
    options:
      - text: Stamp the orders in microseconds, and fetch by those.
        why: The clocks still disagree, so a new order can get an older stamp than one that the job already has.
      - text: Number the orders in one log, and fetch by number.
        right: true
        why: With one counter and no gaps, an offset says exactly what the job has, and what it's missing.
      - text: Run the job every second, and sort what it fetches.
        why: An order from a server with a slow clock still lands behind the job's position.

  - id: ch10-two-orders
    objective: order
    ask: >-
      Two servers without a sequencer tell each other everything over TCP, which keeps the order. What order do the clients
      see?
    options:
      - text: The same one, as long as no connection breaks.
        why: >-
          TCP keeps the order within one connection. Two senders have two connections, and TCP promises nothing about the order
          between them.
      - text: The same one, as long as the clocks agree.
        why: Whatever the clocks say, each server shows its own people's messages first.
      - text: Different ones, if two people talk at once.
        right: true
        why: Some clients see "hello, hi" and others see "hi, hello", even though both connections did their job.

  - id: ch10-number-at-sender
    objective: order
    ask: Why isn't an independent counter for each sender enough?
    options:
      - text: A sender's numbers could arrive out of order.
        why: So can a sequencer's, and an ordering buffer takes care of that.
      - text: Two senders' numbers couldn't be compared.
        right: true
        why: Numbers from different counters have no order among themselves. The simplest fix is one server that counts for everyone.
      - text: A sender's counter couldn't survive a restart.
        why: It could write the counter to disk. The counters of two clients still wouldn't know about each other.

  - id: ch10-killed
    objective: durable
    ask: >-
      Predict: the sequencer has acknowledged message 2. Right then, it's killed with SIGKILL, and you restart it. Which number
      does the next message get?
    options:
      - text: Number 1.
        why: Then there would be two messages with the number 1. The sequencer rebuilds its counter from the log.
      - text: Number 2.
        why: It would, if the server had acknowledged the message before it was on disk.
      - text: Number 3.
        right: true
        why: Message 2 was on disk before the server acknowledged it. The next number is one more than the last one on disk.
    try:
      command: npx dsc chaos kill chat2
      transcript: killed-sequencer
      shows: "#3 alice: three"

  - id: ch10-once
    objective: once
    ask: Connections break. What does it take for a message to be in the list exactly once?
    options:
      - text: Retries until the `ack`, and an id that the server remembers.
        right: true
        why: >-
          With the retries, the message arrives at least once, and with the id, it counts at most once. The message may be
          delivered many times, but it takes effect once.
      - text: Retries until the `ack`, and a growing pause between them.
        why: On its own, that creates duplicates. Maybe only the `ack` got lost.
      - text: A single attempt, and an id that the server remembers.
        why: On its own, that loses messages. An id doesn't help if the only attempt never arrives.

  - id: apply-live-inventory
    objective: catch-up
    ask: >-
      A warehouse app loads the stock list and follows a feed of numbered changes, such as "3 sold". The list says which
      change it includes last. How should the app start?
    options:
      - text: Load the list, subscribe, and apply each change from then on.
        why: A change between the first two steps is in neither the list nor the feed.
      - text: Subscribe, load the list, and apply the changes that it lacks.
        right: true
        why: The app holds changes back while it loads. The list's number tells it which of them to drop.
      - text: Subscribe, load the list, and apply every change that arrived.
        why: Nothing is missing, but a change that's already in the list counts twice.

  - id: ch10-gap
    objective: buffer
    ask: A client has messages 1 to 17, and gets 19. What should it do?
    options:
      - text: Show 19, and insert 18 when it arrives.
        why: Then the order changes while people are reading, and 18 may never arrive.
      - text: Hold 19, and wait until 18 arrives.
        why: If 18 got lost on the way, the client waits forever.
      - text: Hold 19, and ask for everything after 17.
        right: true
        why: 18 may be late, or it may never arrive. You can be sure to get it only if you ask.

  - id: ch10-cut
    objective: cut
    ask: >-
      Predict: the servers are cut off from each other. Alice, at `chat1`, writes in a room whose sequencer is `chat2`. What
      happens?
    options:
      - text: Her client keeps it until the network heals.
        right: true
        why: The outbox keeps the message, and its id makes sure that it takes effect once.
      - text: Her server numbers it until the network heals.
        why: Then two servers would give out numbers for one room, and two messages would have the same one.
      - text: Her client drops it after the first error.
        why: The client still has it, because it never got an `ack`.
    try:
      command: npx dsc chaos partition chat1 chat2
      transcript: cut-servers
      shows: "room_unavailable"
