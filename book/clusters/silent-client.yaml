session: 6
nodes: [chat1]
people: { alice: chat1, bob: chat1 }
seed: 1
settings: { HEARTBEAT_MS: 300, PRESENCE_TIMEOUT_MS: 1000 }
begin: 1050
end: 5000
actions:
  - 1100 say alice hello
  - 1500 isolate alice
  - 1700 say bob still there?
  - 4000 heal
picture: 1740
question: >-
  Alice and Bob are in the same room. In half a second, somebody cuts Alice's cable. You've seen the server give up on a
  silent client, but this time it has no way to tell Alice. Does her program find out before the cable is repaired?
caption: >-
  Nothing gets through Alice's cable anymore, but nobody gets an error. The server still lists her as online, and sends her
  what Bob writes. It's lost. After a second without a `ping`, the server gives up on her, and tells Bob that she's offline.
  Her own program hasn't heard a `pong`, so it hangs up, too. Once the network heals, it connects again. But what Bob wrote
  in the meantime is gone.
