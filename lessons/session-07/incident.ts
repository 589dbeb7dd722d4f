import type { ImpactDetector, Incident, UncheckedJson } from '../../src/verify/authoring.ts';

const postedTwice: ImpactDetector = ({ people, calls }) => {
  const histories = calls.filter(
    ({ path, response }) => path.endsWith('/messages') && response?.status === 200,
  );
  for (const shown of [
    ...people.map((each) => each.shown),
    ...histories.map(({ response }) => response!.body),
  ]) {
    for (const { name, said } of people) {
      const copiesOf = (text: string) =>
        shown.filter((each: UncheckedJson) => each.userId === name && each.content === text).length;
      const text = said.find((each) => copiesOf(each) > said.filter((other) => other === each).length);
      if (text) return `the room shows "${text}" more often than ${name} said it`;
    }
  }
  return undefined;
};

export const incident: Incident = {
  title: 'I said it once, and it was posted twice',
  ticket: `I wrote "sell" once, and it was in the room twice. My colleague sold twice as much as I wanted!

Alice is connected to chat1, and Bob to chat2, which numbers the messages of their room. A client sends
a message again until it's acknowledged.`,
  goal: 'someone sees a message twice that was said once',
  examples: { Talk: 'say alice sell' },
  settings: { PUBLISH_TIMEOUT_MS: '1000' },
  changes: [
    {
      title: 'Keep the index of ids small',
      reason: "It had grown to a gigabyte, and no one sends last week's messages again.",
      isCause: true,
      typescript: [
        [
          'chat/numbered-room.ts',
          `{ message, clientMessageId }: JournalRecord): void {
    this.#add(message, clientMessageId);`,
          `{ message }: JournalRecord): void {
    this.log.append(message);`,
        ],
      ],
      python: [
        [
          'chat/numbered_room.py',
          'self._add(record.message, record.client_message_id)',
          'self.log.append(record.message)',
        ],
      ],
    },
    {
      title: 'Wait less for the other server',
      reason: 'A client should hear quickly that it has to try again.',
      settings: { PUBLISH_TIMEOUT_MS: '700' },
    },
    {
      title: 'Write ahead',
      reason: 'A message should go to the journal before we note its id.',
      typescript: [
        [
          'chat/numbered-room.ts',
          `    this.#add(message, clientMessageId);
    this.#journal.append({ message, clientMessageId });`,
          `    this.#journal.append({ message, clientMessageId });
    this.#add(message, clientMessageId);`,
        ],
      ],
      python: [
        [
          'chat/numbered_room.py',
          `        self._add(message, client_message_id)
        self._journal.append(JournalRecord(message, client_message_id))`,
          `        self._journal.append(JournalRecord(message, client_message_id))
        self._add(message, client_message_id)`,
        ],
      ],
    },
  ],
  impact: postedTwice,
  scenario: ['lose-reply chat2 chat1 /_publish', 'say alice sell', 'restart chat2'],
  variations: [
    { scenario: ['cut chat2 bob', 'say bob hurry', 'wait 500ms', 'restart chat2', 'heal'] },
    {
      scenario: ['cut chat2 chat1', 'say alice pay', 'restart chat2', 'heal'],
      bulk: {
        afterLine: 2,
        summary: 'Bob says 120 things, and a day passes',
        skipMs: 24 * 3_600_000,
        steps: Array.from({ length: 120 }, (_, n) => `say bob ${n + 1}`),
      },
    },
  ],
  lastNight: [
    // The acknowledgment is lost.
    ['cut chat2 chat1', 'say alice buy', 'wait 1s', 'heal', 'wait 3s'],
    // The sequencer restarts after it has acknowledged.
    ['say alice hold', 'restart chat2', 'wait 3s'],
    // The acknowledgment is lost, and the sequencer restarts.
    [
      'restart chat1',
      'wait 2s',
      'cut chat2 chat1',
      'say alice sell',
      'wait 1s',
      'restart chat2',
      'heal',
      'wait 4s',
    ],
    // The message is lost, rather than its acknowledgment.
    ['cut chat1 chat2', 'say alice stop', 'wait 1s', 'restart chat2', 'heal', 'wait 4s'],
    // The other server restarts.
    ['cut chat2 chat1', 'say alice wait', 'wait 1s', 'restart chat1', 'heal', 'wait 4s'],
  ],
  hints: {
    reproduce: [
      `Last night, both "buy" and "sell" had to be sent again. What else happened while "sell" was
waiting?`,
      `The server has to store the message without the client finding out. Then it has to lose
whatever it uses to recognize a copy.`,
      `Cut the link from chat2 to chat1, let Alice speak, and restart chat2. Then heal, and wait for
her client's retry.`,
    ],
    fix: `Compare what the sequencer notes about a new message with what it notes about one from its journal.`,
  },
  answer: `The sequencer recognizes a retry by the id that the client gave its message. Since change 1,
it reads its messages back after a restart, but not their ids. If an acknowledgment is lost just before
a restart, the retry gets a second number. What makes a retry safe has to survive whatever causes the
retry.`,
  realCase: {
    shares: 'cause',
    text: `In 2022, a user reported that NATS 2.8.4 recognized a repeated message id even after its
stream was purged, but no longer once the server had also restarted. It then accepted the duplicate.`,
    source: 'https://github.com/nats-io/nats-server/issues/3272',
  },
  interview: [
    {
      question: 'Why does it take two faults?',
      answer:
        'A lost acknowledgment causes the retry, and the restart erases the id. Each is harmless alone.',
    },
    {
      question: "Why doesn't the client's ordering buffer drop the copy?",
      answer: 'It has a new sequence number, so it looks like a new message.',
    },
    {
      question: 'How could the server keep fewer ids, safely?',
      answer: 'Load only recent ids, and refuse retries that are older than those.',
    },
  ],
};
