import type { ImpactDetector, Incident, UncheckedJson } from '../../src/verify/authoring.ts';

/** A node has added up more than clients have asked for. */
const chargedTwice: ImpactDetector = ({ calls }) => {
  const sum = (messages: UncheckedJson[]) =>
    messages.reduce((all, each) => all + (each?.type === 'add' ? Number(each.data?.n) || 0 : 0), 0);
  for (const { node, path, body, response } of calls) {
    if (response?.status !== 200) continue;
    const receiver = body?.to ?? node;
    const ordered = sum(calls.map((call) => call.body).filter((each) => each?.to === receiver));
    const charged = path === '/inbox' ? sum(response.body) : response.body.reply?.counter;
    if (charged > ordered) return `the orders add up to ${ordered}, but ${receiver} has charged ${charged}`;
  }
  return undefined;
};

export const incident: Incident = {
  title: 'One order, two charges',
  ticket: `I ordered one lamp for $30, and you charged my card twice. I clicked only once!

The shop is node1, and billing is node2. To charge a card, the shop sends an \`add\` message, and billing
replies with the total that it has charged. \`GET /inbox\` lists what a node has handled.`,
  goal: "billing's total is higher than the orders add up to",
  examples: { 'Charge 30': 'call node1 POST /send to=node2 type=add data.n:=30' },
  settings: { BACKOFF_BASE_MS: '50' },
  changes: [
    {
      title: 'Keep messages that are still being retried',
      reason: 'Billing forgot ids in the order in which they first arrived, even if copies kept coming.',
      typescript: [
        [
          'messaging/inbox.ts',
          '    if (known !== undefined) return known;',
          `    if (known !== undefined) {
      this.#replies.delete(message.id);
      this.#replies.set(message.id, known);
      return known;
    }`,
        ],
      ],
      python: [
        [
          'messaging/inbox.py',
          '        if known is not None:\n',
          `        if known is not None:
            del self._replies[message.id]
            self._replies[message.id] = known
`,
        ],
      ],
    },
    {
      title: 'Make the trace easier to follow',
      reason: "Support couldn't tell some lines of the log apart.",
      isCause: true,
      typescript: [
        [
          'messaging/node.ts',
          "    const { status, body } = await this.#client.post(message.to, '/message', message, timeoutMs);",
          `    const traced = { ...message, id: \`\${message.id}/\${Date.now()}\` };
    const { status, body } = await this.#client.post(message.to, '/message', traced, timeoutMs);`,
        ],
      ],
      python: [
        [
          'messaging/node.py',
          '        answer = await self._client.post(message.to, "/message", message_to_wire(message), timeout_ms)',
          `        traced = {**message_to_wire(message), "id": f"{message.id}/{time.time()}"}
        answer = await self._client.post(message.to, "/message", traced, timeout_ms)`,
        ],
      ],
    },
    {
      title: 'Retry sooner',
      reason: 'Customers notice every pause at the checkout.',
      settings: { BACKOFF_BASE_MS: '20' },
    },
  ],
  impact: chargedTwice,
  scenario: ['lose-reply node2 node1', 'call node1 POST /send to=node2 type=add data.n:=30'],
  variations: [
    {
      scenario: [
        'cut node2 node1',
        'call node1 POST /send to=node2 type=add data.n:=12 deadlineMs:=86400000 &',
        'heal',
        'wait 5s',
        'call node2 GET /inbox',
      ],
      bulk: { afterLine: 2, summary: '23 hours pass', steps: [], skipMs: 23 * 3_600_000 },
    },
    {
      scenario: [
        'cut node2 node1',
        'call node1 POST /send to=node2 type=add data.n:=45 &',
        'wait 2500ms',
        'heal',
      ],
    },
    {
      scenario: [
        'pause node1',
        'call node3 POST /send to=node1 type=add data.n:=8 &',
        'wait 1s',
        'resume node1',
        'wait 1s',
        'call node1 GET /inbox',
      ],
    },
  ],
  lastNight: [
    // The request is lost.
    [
      'cut node1 node2',
      'call node1 POST /send to=node2 type=add data.n:=12 &',
      'wait 500ms',
      'heal',
      'wait 1s',
    ],
    // A reply is lost, but its message charges nothing.
    ['lose-reply node2 node1', 'call node1 POST /send to=node2 type=echo data=hi', 'wait 1s'],
    // The reply is lost.
    [
      'restart node3',
      'lose-reply node2 node1',
      'call node1 POST /send to=node2 type=add data.n:=30',
      'wait 1s',
    ],
    // The reply is late, but in time.
    ['delay 120ms', 'call node1 POST /send to=node2 type=add data.n:=7', 'heal', 'wait 1s'],
    // Billing is down.
    [
      'kill node2',
      'call node1 POST /send to=node2 type=add data.n:=5 &',
      'wait 500ms',
      'restart node2',
      'wait 1s',
    ],
  ],
  hints: {
    reproduce: [
      `Last night, several orders took more than one attempt, but only one was charged twice.
What could differ between them?`,
      `A sender can't tell a lost request from a lost reply. Only in one of those cases does billing
get the message again.`,
      `Lose billing's reply to the shop (\`lose-reply\`), and then send an order. Compare the ids in
node2's inbox.`,
    ],
    fix: `Billing recognizes a copy by its id. Follow that id from \`POST /send\` to the network.`,
  },
  answer: `The bug is in the caller. Change 2 gives every attempt a different id, so billing, which works
perfectly, takes a retry for a new order. That stays hidden until a request arrives and its reply
doesn't. Send the same id every time, and put the attempt's number somewhere else.`,
  realCase: {
    shares: 'symptom',
    text: `In July 2013, Twilio's billing database stopped recording payments in its customers' balances.
The automatic top-up kept seeing a low balance, and charged the same cards again and again.`,
    source:
      'https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html',
  },
  interview: [
    {
      question: 'Why does a lost request do no harm here, while a lost reply does?',
      answer:
        "After a lost request, the retry is the first copy to arrive. After a lost reply, it's the second.",
    },
    {
      question: 'Could billing fix this alone, by ignoring a second charge of the same amount?',
      answer:
        'No. Two real orders can have the same amount. Only the sender knows which messages are one order.',
    },
    {
      question: 'With your fix, the shop gets no reply by its deadline. Was the card charged?',
      answer: "It can't know. The card was charged at most once, and only a retry with the same id is safe.",
    },
  ],
};
