session: 7
nodes: [chat1, chat2]
people: { alice: chat1, bob: chat2 }
seed: 28
settings: { SUBSCRIBE_MS: 500 }
begin: 650
end: 1800
actions:
  - 700 say bob one
  - 900 cut chat2 chat1
  - 1000 say bob two
  - 1500 heal
  - 1600 say bob three
picture: 1655
question: >-
  `chat2` numbers the messages in the room, and Alice is connected to `chat1`. For a moment, nothing that `chat2` sends will
  reach `chat1`. Bob says `two` during that time, and `three` after it. What does `chat1` do when number 3 arrives?
caption: >-
  `chat1` has message 1, and the next one it gets is number 3. So it knows that one is missing. It holds the 3, and asks
  `chat2` for everything after 1. Only when it has both does it send them to Alice, in order. It had asked before, as it does
  every half second, but the response got lost in the cut. `chat2` couldn't know that, and went on with 3.
