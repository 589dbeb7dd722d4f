session: 7
nodes: [chat1, chat2]
people: { alice: chat1, bob: chat2, cem: chat2 }
seed: 43
settings: { SUBSCRIBE_MS: 500 }
begin: 650
end: 3000
actions:
  - 700 say alice hello
  - 1200 partition chat1 chat2
  - 1300 say bob hi
  - 2200 heal
picture: 754
question: >-
  Alice is connected to `chat1`, Bob and Cem to `chat2`, and now the two servers have a link. Alice says `hello`. Then the
  link is cut for a second, and Bob says `hi` during that time. Does Alice ever see it?
caption: >-
  Alice's `hello` goes to `chat1` and on to `chat2`, which gives it the number 1 and sends it to Bob and Cem, and back to
  `chat1` for Alice. No publisher has to know who's listening, or where. While the link is cut, Bob's `hi` reaches only the
  people at `chat2`, and nobody gets an error. Later, `chat1` asks what it has missed, and Alice sees it, too.
