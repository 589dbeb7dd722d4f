page: real-time/08-websockets.md
minutes: { review: 5, concept: 17, diagram: 1, demo: 4, exercise: 7, run: 2, quiz: 4, summary: 1 }

objectives:
  upgrade: explain how a WebSocket begins, and how it differs from asking again and again
  sent: say what you know when `send` has returned, and what's lost when the connection breaks
  half-open: explain how a connection can be open with nobody at the other end, and detect it
  ends: name the ways a connection can end, and clean up after each of them
  slow: keep a slow reader from hurting the others or the server

annotation:
  region: chat-heartbeat
  intro: >-
    These are the two functions of the heartbeat. Alice's laptop has been closed for eight seconds, and the timeout is ten. The
    server calls `sweep` every three seconds.
  notes:
    - typescript: "connection.heard();"
      python: "connection.heard()"
      ask: >-
        A colleague wants to remove this line. The operating system knows whether a connection is open, he says. What
        happens to a healthy client without it?
      answer: >-
        It gets its pongs, but `sweep` takes it for silent and throws it out after the timeout. And asking the operating
        system wouldn't help, because it says that Alice's connection is open, too.
    - typescript: "connection.send({ type: 'pong' });"
      python: 'connection.send({"type": "pong"})'
      ask: Now the server knows that the client is there. So what's the response for, and who would miss it?
      answer: >-
        The client would. It can't see whether the *server* is gone, or whether the connection is dead. Without a `pong`, it would
        wait for messages that never come, and keep showing the old ones as if everything were fine.
    - typescript: "if (connection.silentMs() > timeoutMs) giveUp(connection);"
      python: "if connection.silent_ms() > timeout_ms:"
      ask: Counting from Alice's last ping, when does Bob hear that she's offline, at the earliest and at the latest?
      answer: >-
        After ten seconds at the earliest. Then the next `sweep` has to come around, so it can take up to thirteen. "Offline after
        ten seconds" really means between ten seconds and ten plus one round of the sweep. Shorter rounds make it more precise,
        and cost a little work.

quiz:
  - id: apply-export-backpressure
    objective: slow
    ask: >-
      Your service streams a huge database export to one customer, whose connection is slow. Its memory keeps growing.
      The customer needs every row. What should the service do when its buffer is full?
    options:
      - text: Stop reading rows until the buffer drains.
        right: true
        why: That's backpressure. Unlike a room full of people, this producer can wait.
      - text: Close the connection and start the export over.
        why: The customer is just as slow the next time, so the export never ends.
      - text: Move the waiting rows to a second buffer.
        why: The rows still pile up in memory, only in another place.

  - id: ch08-polling
    objective: upgrade
    ask: A thousand clients ask once a second whether there's any news. There's one message a minute. What does a WebSocket save?
    options:
      - text: The half-second delay, but not the requests.
        why: Each client makes one request, to open its connection. After that, there are only frames.
      - text: The requests, but not the half-second delay.
        why: Messages were late because they had to wait for the next request. Now there's no request to wait for.
      - text: The requests, and the half-second delay.
        right: true
        why: Nobody asks in vain anymore, and each message goes out as soon as it's there.

  - id: ch08-sent
    objective: sent
    ask: "`send` has returned without an error. What do you know?"
    options:
      - text: The bytes have reached the other program.
        why: They may still be in a buffer in your own program.
      - text: The bytes have reached a local buffer.
        right: true
        why: If you want to know whether the message was accepted, the other side has to tell you. That's what `ack` is for.
      - text: The bytes have reached the other computer.
        why: "`send` doesn't wait for that. And even then, the program over there may not have read them."

  - id: ch08-at-most-once
    objective: sent
    ask: A connection breaks, and the client reconnects. What does WebSocket guarantee for messages that were on their way?
    options:
      - text: Each arrives at most once.
        right: true
        why: TCP resends within one connection. When the connection is gone, so is that memory.
      - text: Each arrives at least once.
        why: TCP resends only as long as the connection lasts. A new connection starts from scratch.
      - text: Each arrives exactly once.
        why: Reconnecting brings back the connection, not what was said in the meantime.

  - id: ch08-lid
    objective: half-open
    ask: Somebody closes a laptop. A minute later, what does the server's operating system say about the connection?
    options:
      - text: It's closed after a minute of silence.
        why: TCP has no rule that silence means the end. A connection can be silent for days.
      - text: It's open, and TCP is probing it.
        why: That's TCP's keepalive. It's off unless somebody turns it on, and it usually asks after two hours.
      - text: It's open, just as it was a minute ago.
        right: true
        why: Nobody has hung up. The only way to find out that nobody is there is to send something and wait for a response.

  - id: apply-frozen-dashboard
    objective: half-open
    ask: >-
      A dashboard on the office wall only listens on its WebSocket. Some mornings, it shows last night's numbers and
      still says "connected". Which change to the page fixes that?
    options:
      - text: Reconnect whenever the connection reports a close.
        why: The connection is half-open, so the page never hears of a close.
      - text: Send pings, and reconnect when the pongs stop.
        right: true
        why: A client that only listens can't tell a quiet connection from a dead one. It needs its own heartbeat.
      - text: Check the socket's state, and reconnect if it's closed.
        why: Nobody has hung up on this end, so the state is still open.

  - id: ch08-ends
    objective: ends
    ask: Your library tells you that a connection has ended with code 1006. Where does that code come from?
    options:
      - text: From the library on your own side.
        right: true
        why: >-
          It means that no `close` frame arrived. You have to clean up the same things as after a 1000.
      - text: From the program on the other side.
        why: Nobody may send a 1006. For an error, the server would send a 1011.
      - text: From the other operating system.
        why: It knows nothing about close codes. It ends the TCP connection.

  - id: ch08-slow
    objective: slow
    ask: >-
      One of five hundred people in a room has a very slow connection. What should the server do with the messages she doesn't
      read in time?
    options:
      - text: Hold up the room until she has read them.
        why: Then five hundred people wait for one.
      - text: Keep them up to a limit, then disconnect her.
        right: true
        why: She's the only one who notices anything.
      - text: Keep them in memory until she reads them.
        why: If she never does, they pile up without end, and take down the server and everyone on it.
