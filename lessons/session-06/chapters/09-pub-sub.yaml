page: real-time/09-pub-sub.md
minutes: { concept: 11, diagram: 1, demo: 4, exercise: 17, run: 6, quiz: 4, summary: 1 }

objectives:
  topics: explain publish and subscribe, and how it differs from a queue
  rooms: keep rooms apart, and explain what leaks when the client does the filtering
  presence: say what "online" means, and when it changes
  nothing-kept: tell what a latecomer misses, and when that's fine
  two-servers: explain why a second server splits every room

annotation:
  region: publish
  intro: >-
    Everything anyone says goes through this loop. There are three hundred members, and one of them reads nothing. A colleague
    wants to make the loop safer and puts an `await` in front of each send.
  notes:
    - typescript: "for (const member of members) {"
      python: "for member in members:"
      ask: >-
        With an `await` in the loop, other code can run in between. Suppose somebody leaves the room at that moment. What can
        happen if `members` is the room's own list rather than a copy?
      answer: >-
        The list changes while the loop is going through it. With a Python list or a JavaScript array, the members after the one
        who left move up, so the loop may silently skip one of them. With a Python set, it ends with an error, and everyone after
        that point gets nothing. As it is, the loop runs in one go, and it goes through a copy.
    - typescript: "if (member.bufferedBytes() > maxBufferBytes) giveUp(member);"
      python: "if member.buffered_bytes() > max_buffer_bytes:"
      ask: What happens without this line, and who notices first?
      answer: >-
        Whatever that one member doesn't read piles up in the server's memory. At first, nobody notices. Eventually, the operating
        system kills the server for using too much memory, and then all three hundred notice at once, along with everyone in all
        the other rooms.
    - typescript: "else member.sendLive(broadcast);"
      python: "member.send_live(broadcast)"
      ask: The call has returned for all the members. How many of them have read the message?
      answer: >-
        As far as you know, none. It's in three hundred buffers. That isn't the loop's fault. Pub/sub promises to pass each
        message on once, to everyone it knows of at that moment. If you need more, you have to write the messages down and let the
        readers ask for them. That's the next session.

quiz:
  - id: ch09-who-knows
    objective: topics
    ask: Who knows which clients get a message?
    options:
      - text: The client that sends it.
        why: It knows only the name of the topic. That's why listeners can come and go without telling it.
      - text: The server that passes it along.
        right: true
        why: That's where the listeners have subscribed.
      - text: Each client that receives it.
        why: >-
          Receivers know only that somebody is speaking. Presence tells them who else is there, but the chat would work without
          it.

  - id: ch09-queue
    objective: topics
    ask: There's one message, and there are three consumers. How many of them get it from a queue, and how many through pub/sub?
    options:
      - text: One from the queue, and three through pub/sub.
        right: true
        why: A queue divides up work. Pub/sub spreads news.
      - text: Three from the queue, and one through pub/sub.
        why: It's the other way around. If three workers did the same task, the work would be done three times.
      - text: Three from the queue, and three through pub/sub.
        why: Once a task is done, it's gone from the queue. The other workers never see it.

  - id: apply-missed-price
    objective: nothing-kept
    ask: >-
      Your web servers cache prices, and hear about changes through Redis Pub/Sub. One server is disconnected for two seconds,
      just as a price changes. Which price does it show after it reconnects?
    options:
      - text: The new one, once the topic replays the change.
        why: Some products keep messages for that, but Redis Pub/Sub keeps nothing.
      - text: The new one, once the publisher tries again.
        why: The publisher doesn't know who should be listening, so it sees no reason to try again.
      - text: The old one, until something refreshes it.
        right: true
        why: The message is gone. A subscriber like this should empty its cache whenever it reconnects.

  - id: ch09-megaphone
    objective: nothing-kept
    ask: For which of these is a megaphone without any memory exactly right?
    options:
      - text: The orders in an online shop.
        why: Every single one counts. They belong in something that keeps them, such as a queue or a log.
      - text: The position of a moving taxi.
        right: true
        why: The next position makes the last one worthless. Latecomers get the next one within a second.
      - text: The messages in a support chat.
        why: People want to read what was said while they were away.

  - id: ch09-filter
    objective: rooms
    ask: >-
      To avoid keeping lists of members, a server sends all messages to all clients, and the page shows only the rooms you've
      joined. What's wrong with that?
    options:
      - text: Anyone can read the messages of any room.
        right: true
        why: A filter in the client doesn't hide anything. Don't send people what they aren't allowed to read.
      - text: Traffic can grow, though rooms stay private.
        why: They don't. Anyone can read them in the browser's developer tools, or with a program of their own.
      - text: Messages can arrive in a different order.
        why: The order is the same. The point is who can read them.

  - id: ch09-two-windows
    objective: presence
    ask: "Predict: Bob is in a room with two windows, and closes one of them. What do the others see?"
    options:
      - text: Bob goes offline and stays offline.
        why: That's what a server says if it announces every connection. Bob is still there in his other window.
      - text: Bob goes offline until his next ping.
        why: People don't come and go to suit the server's bookkeeping. Nothing has changed for the others.
      - text: Bob stays online the whole time.
        right: true
        why: A member is a connection, but presence is about a person. Bob is offline when his *last* connection is gone.
    try:
      command: npx dsc chat --user bob --room garden
      transcript: two-windows
      shows: "- bob is here\n#1 alice: Is Bob still there?"

  - id: apply-second-instance
    objective: two-servers
    ask: >-
      Your app pushes each new comment to the browsers that are connected to it. You start a second instance, and spread
      connections and requests evenly over both. What do users see without reloading?
    options:
      - text: Every new comment, but twice.
        why: A browser is connected to only one instance, and each comment arrives at only one.
      - text: About half of all new comments.
        right: true
        why: Each instance tells only the browsers that it knows of, and nobody gets an error.
      - text: Every new comment, but later.
        why: Nothing carries a comment from one instance to the other.
