import type { ImpactDetector, Incident } from '../../src/verify/authoring.ts';

/** The timeout, one more sweep, and some slack. */
const GONE_WITHIN_MS = 5000;

const stillOnline: ImpactDetector = ({ people }) => {
  for (const { name, goneMs } of people) {
    const other = people.find((each) => each.goneMs === 0 && each.present.includes(name));
    if (other && goneMs > GONE_WITHIN_MS)
      return `${name} has been gone for over 5 s, and ${other.name} still sees them online`;
  }
  return undefined;
};

export const incident: Incident = {
  title: "She's been online all night",
  ticket: `Your chat said that Alice was online when I asked her about dinner. It turns out that her laptop
was shut, and I thought she was ignoring me!

Alice and Bob are both connected to chat1. Clients ping every second, and the server gives up on one
after 3 s of silence. Support has shut a laptop to try it, and its user went offline right on time.`,
  goal: 'Bob sees Alice online after she has been gone for more than 5 s',
  examples: { Greet: 'say alice hi' },
  nodes: ['chat1'],
  settings: { HEARTBEAT_MS: '1000', PRESENCE_TIMEOUT_MS: '2500' },
  changes: [
    {
      title: 'Wait longer for a ping',
      reason: 'People on trains kept going offline and online again.',
      settings: { PRESENCE_TIMEOUT_MS: '3000' },
    },
    {
      title: 'Spread out a wave of timeouts',
      reason: 'When an office lost its network, closing all of its connections at once stalled the server.',
      typescript: [
        [
          'chat/heartbeat.ts',
          `  for (const connection of connections) {
    if (connection.silentMs() > timeoutMs) giveUp(connection);
  }`,
          `  const silent = connections.filter((connection) => connection.silentMs() > timeoutMs);
  for (const connection of silent.slice(0, 100)) giveUp(connection);`,
        ],
      ],
      python: [
        [
          'chat/heartbeat.py',
          `    for connection in connections:
        if connection.silent_ms() > timeout_ms:
            give_up(connection)`,
          `    silent = [connection for connection in connections if connection.silent_ms() > timeout_ms]
    for connection in silent[:100]:
        give_up(connection)`,
        ],
      ],
    },
    {
      title: 'Throw out fewer phones',
      reason: 'Slow phones sent their pings late, and were disconnected although they were in use.',
      isCause: true,
      typescript: [
        [
          'chat/connection.ts',
          '    this.#socket.send(broadcast.text);',
          `    this.#socket.send(broadcast.text);
    this.heard();`,
        ],
      ],
      python: [
        [
          'chat/connection.py',
          '        self._socket.send(broadcast.text)',
          `        self._socket.send(broadcast.text)
        self.heard()`,
        ],
      ],
    },
  ],
  impact: stillOnline,
  impactIsDelay: true,
  scenario: ['pause alice', 'wait 1500ms', 'say bob hello', 'wait 2s', 'say bob anyone?', 'wait 2s'],
  variations: [
    // The room is never quiet for long, even before Alice is gone.
    {
      scenario: [...Array.from({ length: 25 }, (_, n) => `${50 * n} say bob ${n + 1}`), '1250 pause alice'],
      bulk: {
        afterLine: 26,
        summary: 'Bob says 120 more things',
        skipMs: 0,
        steps: Array.from({ length: 120 }, (_, n) => `say bob ${n + 26}`),
      },
    },
    {
      scenario: [
        'pause alice',
        ...Array.from({ length: 11 }, (_, n) => [`say bob ${n + 1}`, 'wait 400ms']).flat(),
      ],
    },
    {
      scenario: [
        'isolate bob',
        'say alice one',
        'wait 1800ms',
        'say alice two',
        'wait 1800ms',
        'say alice three',
        'wait 1800ms',
      ],
    },
  ],
  lastNight: [
    // The room is quiet.
    ['pause bob', 'wait 4s', 'resume bob', 'wait 2s'],
    // The program ends, so its connection is closed.
    ['kill alice', 'say bob lunch?', 'wait 1s', 'restart alice', 'wait 1s'],
    // The room is busy.
    [
      'restart chat1',
      'wait 2s',
      'pause alice',
      'wait 1s',
      'say bob dinner?',
      'wait 2s',
      'say bob hello?',
      'wait 2s',
      'say bob alice?',
      'wait 2s',
      'resume alice',
      'wait 3s',
    ],
    // The room falls quiet.
    ['pause bob', 'say alice sorry', 'wait 4s', 'resume bob', 'wait 2s'],
    // The silence is short.
    ['pause alice', 'say bob ok', 'wait 1s', 'resume alice', 'wait 1s'],
  ],
  hints: {
    reproduce: [
      `Bob was gone for a while last night, too, and Alice saw him go offline. What was different
about the room then?`,
      `Sending to a dead connection succeeds, because the bytes only go into a buffer. Does the
server conclude anything from that?`,
      'Pause Alice, and have Bob say something every second or two, for more than five seconds.',
    ],
    fix: `Which events reset the time since a client was last heard? Does each of them prove that it's there?`,
  },
  answer: `Change 3 counts a message *to* a client as a sign of life. But a send only fills a buffer, so
it succeeds long after the other end is gone. In a quiet room, the timeout still works, which is why
support saw nothing. Only what comes *from* a client shows that it's there.`,
  realCase: {
    shares: 'cause',
    text: `In 2025, a bug report showed that Eclipse Paho's MQTT client for Go timed its pings from the
last packet that it had sent. As long as it kept sending, it never pinged, and didn't notice that its
connection was gone.`,
    source: 'https://github.com/eclipse-paho/paho.golang/issues/288',
  },
  interview: [
    {
      question: "Why doesn't the server get an error when it sends to a laptop that's shut?",
      answer:
        'The operating system buffers the bytes and keeps retrying. It can take many minutes to give up.',
    },
    {
      question: "Why doesn't `kill alice` reproduce this?",
      answer: 'Her operating system is still there to close the connection, so the server finds out at once.',
    },
    {
      question: 'How else could you help the slow phones, and at what cost?',
      answer: 'With a longer timeout. Then people who are really gone stay online for longer.',
    },
  ],
};
