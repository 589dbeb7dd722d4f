page: fundamentals/01-what-is-ds.md
minutes: { concept: 13, diagram: 1, demo: 4, exercise: 3, run: 2, quiz: 4 }

objectives:
  difference: say what makes a distributed system different from a program on one computer
  silence: name four causes of silence, and explain why a waiting node can't tell them apart
  timeout: explain what a timeout tells you, and what it doesn't
  reasons: give good reasons for using several computers, even though they make everything harder

annotation:
  region: post
  intro: >-
    This function calls the code that you've just read. Go through the numbered lines. For each one, say what the node knows
    about its peer at that point, and what it only believes.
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
      - text: node2 has stopped running.
        why: A node that's slow or cut off is just as silent.
      - text: No answer has arrived so far.
        right: true
        why: A timeout is node1's own decision to stop waiting. It says nothing about node2.
      - text: The message is still on its way.
        why: That's possible. But it may just as well have been lost, or handled long ago.

  - id: ch01-not-distributed
    objective: difference
    ask: Which of these is not a distributed system?
    options:
      - text: Two threads and their shared cache.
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
      - text: The caller gets an error, and it can tell what went wrong.
        why: In the first case, there's no caller left. In the second, the caller may get no error, only silence.
      - text: The caller waits longer, and then it ends the same way.
        why: It does take longer. But it can also end in a third way, with neither a result nor an error.
      - text: The caller lives on, and it has to decide without knowing.
        right: true
        why: >-
          On one computer, both functions stop together. Here, one part is broken and the rest has to carry on. That's partial
          failure.

  - id: apply-refund-503
    objective: silence
    ask: >-
      At work, you ask a payment service for a refund. The proxy in front of it responds with 503. What should your app
      tell the customer?
    options:
      - text: '"The refund failed. Please request a new one."'
        why: >-
          Our nodes promise that nothing happened after a 503, but a proxy doesn't. The customer could get two refunds.
      - text: '"The refund is unconfirmed. We''re looking into it."'
        right: true
        why: The proxy may have lost its connection before or after the service did the work. The outcome is unknown.
      - text: '"The refund is delayed, but it''s on its way."'
        why: The request may never have reached the service, and the proxy doesn't keep it for later.

  - id: apply-silent-invoices
    objective: timeout
    ask: >-
      The server that emails your invoices has missed three health checks, so a script starts the same job on a spare
      server. What do you have to plan for?
    options:
      - text: Both servers may send out the same invoices.
        right: true
        why: The first server is only suspected. If it's slow, or cut off from the script, it's still sending.
      - text: The spare may have to wait its turn.
        why: Nothing makes it wait. The two servers share no memory, and neither knows what the other is doing.
      - text: The timeouts may have ended the old job.
        why: A timeout ends the script's wait. It does nothing to the other server.

  - id: ch01-crashed-or-cut
    objective: silence
    ask: node1 sends node2 a message and gets no reply. Which of these would show that the message wasn't handled?
    options:
      - text: A "connection refused" on its only attempt.
        right: true
        why: >-
          Without a connection, the message never left. That doesn't prove that node2 is dead, because a firewall can refuse
          a connection, too.
      - text: A timeout on ten attempts in a row.
        why: node2 may have handled the message, while all of its replies got lost.
      - text: A report that node3 can't reach it either.
        why: node2 may have handled the message just before it went silent.

  - id: ch01-longer-timeout
    objective: timeout
    ask: You raise a timeout from 300 ms to 30 seconds. What do you get?
    options:
      - text: No more wrong guesses, and longer waits for a dead node.
        why: A slow node can always be slower still, and a cable can be broken for hours.
      - text: Fewer wrong guesses, and the same waits for a dead node.
        why: When the other node really is dead, everyone who depends on you now waits for 30 seconds.
      - text: Fewer wrong guesses, and longer waits for a dead node.
        right: true
        why: That's the trade-off. No single value is right for slow nodes and for dead ones.

  - id: ch01-reasons
    objective: reasons
    ask: Which of these is a good reason to use three computers instead of one?
    options:
      - text: The program can be simpler to debug.
        why: Each part may be simpler, but now the parts can fail one at a time.
      - text: The service can outlive one of the machines.
        right: true
        why: Surviving the failure of a part is the best reason there is. But the program has to be built for it.
      - text: Every single request can finish sooner.
        why: >-
          Asking another computer takes longer than calling a function. Several computers can do more at the same time, which
          isn't the same thing.
