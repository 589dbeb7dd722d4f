page: real-time/08-websockets.md
minutes: { review: 5, concept: 18, diagram: 1, demo: 4, exercise: 13, run: 2, quiz: 4, summary: 1 }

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
        A colleague also calls `heard` whenever the server *sends* something to the client without an error. So much traffic is
        surely a sign of life, he says. Whose?
      answer: >-
        His own server's. A frame that was sent is in a buffer, whether anyone reads it or not. In a lively room, Alice would stay
        online until the buffer is full.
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
  - id: ch08-status
    objective: upgrade
    ask: Which status does a server send in response to the request that begins a WebSocket (in HTTP/1.1)?
    options:
      - text: 101 Switching Protocols.
        right: true
        why: It's the last thing anyone says in HTTP on this connection. From here on, there are frames.
      - text: 200 OK.
        why: That would be an ordinary response with a body, and then the request would be over.
      - text: 426 Upgrade Required.
        why: A server uses that to refuse a client that has *not* asked for the upgrade.

  - id: ch08-polling
    objective: upgrade
    ask: A thousand clients ask once a second whether there's any news. There's one message a minute. What does a WebSocket save?
    options:
      - text: Nothing. A thousand open connections cost more than a thousand short requests.
        why: A silent connection costs a little memory. The requests cost work, sixty thousand times a minute.
      - text: The requests. But messages still arrive half a second late on average.
        why: They were late because they had to wait for the next request. Now there's no request to wait for.
      - text: Nearly all the requests, and the half second that a message waits on average.
        right: true
        why: Nobody asks in vain anymore, and each message goes out as soon as it's there.

  - id: ch08-sent
    objective: sent
    ask: "`send` has returned without an error. What do you know?"
    options:
      - text: The server has the message.
        why: It may still be in a buffer in your own program.
      - text: The bytes are in a buffer. You know nothing about the other side.
        right: true
        why: If you want to know whether the message was accepted, the other side has to tell you. That's what `ack` is for.
      - text: The other computer has the bytes, because TCP has acknowledged them.
        why: "`send` doesn't wait for that. And even then, the program over there may not have read them."

  - id: ch08-at-most-once
    objective: sent
    ask: A connection breaks, and the client reconnects. What does WebSocket guarantee for messages that were on their way?
    options:
      - text: >-
          Nothing. Each of them may or may not have arrived, and the new connection knows nothing about them. That's at most once.
        right: true
        why: TCP resends within one connection. When the connection is gone, so is that memory.
      - text: They're sent again, because TCP is reliable.
        why: TCP does that as long as the connection lasts. A new connection starts from scratch.
      - text: They arrive exactly once, if the library reconnects on its own.
        why: Reconnecting brings back the connection, not what was said in the meantime.

  - id: ch08-lid
    objective: half-open
    ask: Somebody closes a laptop. A minute later, what does the server's operating system say about the connection?
    options:
      - text: It's closed, because nothing has come in for a minute.
        why: TCP has no rule that silence means the end. A connection can be silent for days.
      - text: It's open, and within a minute TCP asks on its own whether anyone is there.
        why: That's TCP's keepalive. It's off unless somebody turns it on, and it usually asks after two hours.
      - text: It's open.
        right: true
        why: Nobody has hung up. The only way to find out that nobody is there is to send something and wait for a response.

  - id: ch08-pause
    objective: half-open
    ask: >-
      Predict: Alice's program is frozen with SIGSTOP for longer than the ten seconds of `PRESENCE_TIMEOUT_MS`, and then
      continues. What does Bob see?
    options:
      - text: Right away, Alice is offline.
        why: That's what happens if her program is killed. Then her operating system hangs up on its behalf.
      - text: First nothing, and then she's offline. When her program continues, she's online again.
        right: true
        why: The server believes her for ten seconds. Then it closes her connection with 4001, and her program reconnects.
      - text: Nothing at all, because the connection never breaks.
        why: The server breaks it after ten seconds without a ping.
    try:
      command: npx dsc chat --user bob --room garden
      transcript: silent-client
      shows: "alice is gone"

  - id: ch08-ends
    objective: ends
    ask: Your library tells you that a connection has ended with code 1006. Who sent that code?
    options:
      - text: Nobody. It's your library's way of saying that the connection ended without a `close` frame.
        right: true
        why: >-
          That makes it the code for broken connections and killed programs. You have to clean up the same things as after a 1000.
      - text: The other side, because of an error.
        why: Nobody may send a 1006. For an error, the server would send a 1011.
      - text: The other side's operating system.
        why: It knows nothing about close codes. It ends the TCP connection.

  - id: ch08-slow
    objective: slow
    ask: >-
      One of five hundred people in a room has a very slow connection. What should the server do with the messages she doesn't
      read in time?
    options:
      - text: Wait until she has read them, so that nothing gets lost.
        why: Then five hundred people wait for one.
      - text: Keep them up to a limit, then close her connection, and let her come back and catch up.
        right: true
        why: She's the only one who notices anything.
      - text: Keep them until she reads them. Memory is cheap.
        why: If she never does, they pile up without end, and take down the server and everyone on it.
