page: real-time/10-chat-system.md
minutes: { review: 5, concept: 17, diagram: 1, demo: 6, exercise: 25, run: 7, quiz: 4, summary: 2 }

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
  - id: ch10-timestamps
    objective: order
    ask: >-
      Predict: Alice asks something in a room. The clock of the server that numbers the messages is set back by a minute. Bob
      reads the question and answers. What do the messages say?
    options:
      - text: The answer has the larger number and the earlier timestamp.
        right: true
        why: The number counts the room's messages. The timestamp just repeats what the clock said.
      - text: The answer has the larger number and the later timestamp, because it was written later.
        why: A server can only write down what its clock says, and that was set back.
      - text: The answer has the smaller number, because messages are sorted by time.
        why: The number is one more than the last one. No clock is involved.
    try:
      command: npx dsc chaos restart chat2 --set CLOCK_SKEW_MS=-60000
      transcript: clock-set-back
      shows: "#2 bob: My answer is yes."

  - id: ch10-two-orders
    objective: order
    ask: >-
      Two servers without a sequencer tell each other everything over TCP, which keeps the order. Do all clients see the same
      order?
    options:
      - text: Yes, because TCP keeps the order.
        why: >-
          It keeps the order within one connection. Two senders have two connections, and TCP promises nothing about the order
          between them.
      - text: Yes, but only if the clocks of both servers agree.
        why: No two clocks ever agree exactly. And if two timestamps were equal, you'd still have to decide.
      - text: No. Each server shows its own people's messages first.
        right: true
        why: Some clients see "hello, hi" and others see "hi, hello", even though both connections did their job.

  - id: ch10-number-at-sender
    objective: order
    ask: Why don't the senders number their own messages?
    options:
      - text: Because they could cheat.
        why: They could, but that isn't the reason. It wouldn't work with honest senders either.
      - text: Because Alice's 5 and Bob's 5 say nothing about each other.
        right: true
        why: Numbers from different counters have no order among themselves. One server has to count for everyone.
      - text: Because a client loses its counter when it restarts.
        why: It could write the counter to disk. The counters of two clients still wouldn't know about each other.

  - id: ch10-killed
    objective: durable
    ask: >-
      Predict: the sequencer has acknowledged message 2. Right then, it's killed with SIGKILL, and you restart it. Which number
      does the next message get?
    options:
      - text: 1, because the counter was in its memory.
        why: Then there would be two messages with the number 1. The sequencer rebuilds its counter from the log.
      - text: 2, because a kill takes the last message with it.
        why: It would, if the server had acknowledged the message before it was on disk.
      - text: "3"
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
      - text: An acknowledgment, and an id that the server remembers on disk.
        right: true
        why: >-
          With the acknowledgment, the message arrives at least once, and with the id, it counts at most once. The message may be
          delivered many times, but it takes effect once.
      - text: An acknowledgment. If the client doesn't get one, it sends the message again.
        why: On its own, that creates duplicates. Maybe only the `ack` got lost.
      - text: An id for each message, which the server remembers.
        why: On its own, that loses messages. Without an `ack`, the sender doesn't know that it has to try again.

  - id: ch10-join
    objective: catch-up
    ask: Bob comes back and asks for what he missed. What does the server do, and in which order?
    options:
      - text: It sends the history, and then makes him a member of the room.
        why: >-
          Whatever is said in between isn't in the history, and Bob isn't a member yet. So he never gets it, but that's so rare
          that you'll hardly notice it when you test by hand.
      - text: >-
          It makes him a member but holds back new messages, sends the history, and then sends what it held back, except for what
          was in the history.
        right: true
        why: Nothing is missing, nothing arrives twice, and the order is right.
      - text: It makes him a member, and then sends the history.
        why: Nothing is missing, but a live message may arrive before the history, and then again as part of it.

  - id: ch10-gap
    objective: buffer
    ask: A client has messages 1 to 17, and gets 19. What should it do?
    options:
      - text: Show 19, and put 18 in front of it when it arrives.
        why: Then the order changes while people are reading, and 18 may never arrive.
      - text: Hold 19 until 18 arrives.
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
      - text: "She gets `room_unavailable`. After the cut, her program sends the message again, and it's in the list once."
        right: true
        why: The outbox keeps the message, and its id makes sure that it takes effect once.
      - text: "`chat1` numbers it for the time being."
        why: Then two servers would give out numbers for one room, and two messages would have the same one.
      - text: It's lost, because the sequencer never got it.
        why: The client still has it, because it never got an `ack`.
    try:
      command: npx dsc chaos partition chat1 chat2
      transcript: cut-servers
      shows: "room_unavailable"
