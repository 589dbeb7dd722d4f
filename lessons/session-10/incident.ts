import type { ImpactDetector, Incident } from '../../src/verify/authoring.ts';

/** A value is longer than all the different requests for its key can explain. */
const billedTwice: ImpactDetector = ({ calls }) => {
  for (const { path, response } of calls) {
    const texts = new Map<string, string>();
    for (const [index, { headers, body }] of calls.filter((call) => call.path === path).entries()) {
      const text = String(body?.append ?? body?.value ?? '');
      const id = headers['x-request-id']
        ? `${headers['x-client-id']} ${headers['x-request-id']} ${text}`
        : String(index);
      texts.set(id, text);
    }
    const value = response?.body?.value;
    if (typeof value === 'string' && value.length > [...texts.values()].join('').length) {
      return `${path} is "${value}", so one request was carried out twice`;
    }
  }
  return undefined;
};

/** The same request was confirmed with two versions. */
const writtenTwice: ImpactDetector = ({ calls }) => {
  const versions = new Map<string, number>();
  for (const { method, path, headers, response } of calls) {
    if (method === 'GET' || !headers['x-request-id'] || response?.status !== 200) continue;
    const id = `${headers['x-client-id']} ${headers['x-request-id']}`;
    const { version } = response.body;
    const first = versions.get(id) ?? version;
    if (first !== version) return `one request wrote ${path} twice, as versions ${first} and ${version}`;
    versions.set(id, version);
  }
  return undefined;
};

export const incident: Incident = {
  title: 'Billed twice, despite my request id',
  ticket: `We did just what your manual says: if there's no response, we send the request again, with the same
client id and request id. That has worked for months. Last night, a lamp ended up on the bill twice.

A \`POST\` appends an item to the bill, and returns the whole bill.`,
  goal: 'a request with one id is carried out twice',
  examples: { 'Bill a lamp': 'call node1 POST /kv/bill append=lamp X-Client-Id:ann X-Request-Id:1' },
  settings: { REQUEST_TIMEOUT_MS: '2000' },
  changes: [
    {
      title: 'Time out sooner',
      reason: 'Clients retry anyway, and their ids make that safe.',
      settings: { REQUEST_TIMEOUT_MS: '1000' },
    },
    {
      title: 'Make the log easier to audit',
      reason: 'The auditors want to trace each entry back to where it came from.',
      isCause: true,
      typescript: [
        [
          'consensus/kv-api.ts',
          '    const committed = await shell.propose({ ...command, ...parseClient(request.headers) });',
          `    const client = parseClient(request.headers);
    if (client.clientId) client.clientId += \`@\${node.id}\`;
    const committed = await shell.propose({ ...command, ...client });`,
        ],
      ],
      python: [
        [
          'consensus/kv_api.py',
          '        committed = await shell.propose({**command, **parse_client(request.headers)})',
          `        client = parse_client(request.headers)
        if client:
            client["clientId"] += f"@{node.id}"
        committed = await shell.propose({**command, **client})`,
        ],
      ],
    },
    {
      title: 'Keep clients in the order of their last request',
      reason: 'That will let us find idle ones later.',
      typescript: [
        [
          'consensus/state-machine.ts',
          '    this.#sessions.set(',
          `    this.#sessions.delete(clientId);
    this.#sessions.set(`,
        ],
      ],
      python: [
        [
          'consensus/state_machine.py',
          '        self._sessions[client_id] =',
          `        self._sessions.pop(client_id, None)
        self._sessions[client_id] =`,
        ],
      ],
    },
  ],
  impact: (seen) => billedTwice(seen) ?? writtenTwice(seen),
  scenario: [
    'call node1 POST /kv/bill append=lamp X-Client-Id:ann X-Request-Id:1',
    'kill node1',
    'wait for leader',
    'call leader POST /kv/bill append=lamp X-Client-Id:ann X-Request-Id:1',
  ],
  variations: [
    {
      scenario: [
        'call node1 POST /kv/rent append=may X-Client-Id:cy X-Request-Id:5',
        'kill node1',
        'wait for leader',
        'call leader POST /kv/rent append=may X-Client-Id:cy X-Request-Id:5',
      ],
      bulk: { afterLine: 2, summary: 'a month passes', steps: [], skipMs: 31 * 24 * 3_600_000 },
    },
    {
      scenario: [
        'call node1 PUT /kv/plan value=gold X-Client-Id:shop-7 X-Request-Id:41',
        'isolate node1',
        'wait for leader',
        'call leader PUT /kv/plan value=gold X-Client-Id:shop-7 X-Request-Id:41',
      ],
    },
    {
      scenario: [
        'restart node1',
        'wait for leader',
        'call leader POST /kv/tab append=tea X-Client-Id:bo@example.com X-Request-Id:9',
        'wait 15s',
        'kill leader',
        'wait for leader',
        'call leader POST /kv/tab append=tea X-Client-Id:bo@example.com X-Request-Id:9',
      ],
    },
  ],
  lastNight: [
    // Two other clients have similar ids. Then a retry goes to the same node.
    [
      'call leader POST /kv/tab append=tea. X-Client-Id:bo@example.com X-Request-Id:9',
      'call leader POST /kv/tab append=jam. X-Client-Id:bo@example.org X-Request-Id:1',
      'lose-reply leader client',
      'call leader POST /kv/bill append=desk. X-Client-Id:ann X-Request-Id:1',
      'call leader POST /kv/bill append=desk. X-Client-Id:ann X-Request-Id:1',
      'wait 500ms',
    ],
    // It goes to another node, after a follower has restarted.
    [
      'lose-reply leader client',
      'call leader POST /kv/bill append=chair. X-Client-Id:ann X-Request-Id:2',
      'restart follower',
      'wait 1s',
      'call follower POST /kv/bill append=chair. X-Client-Id:ann X-Request-Id:2',
      'wait 500ms',
    ],
    // It comes after an election, whose cause leaves no trace in the timeline.
    [
      'restart follower',
      'wait 1s',
      'lose-reply leader client',
      'call node1 POST /kv/bill append=lamp. X-Client-Id:ann X-Request-Id:3',
      'wait 500ms',
      'timeout follower',
      'wait for leader',
      'wait 500ms',
      'call node1 POST /kv/bill append=lamp. X-Client-Id:ann X-Request-Id:3',
      'wait 500ms',
    ],
    // There is an election, but the first try was never committed.
    [
      'isolate leader',
      'call leader POST /kv/bill append=rug. X-Client-Id:ann X-Request-Id:4',
      'wait for leader',
      'call leader POST /kv/bill append=rug. X-Client-Id:ann X-Request-Id:4',
      'heal',
      'wait 1s',
    ],
    // Both tries come after an election.
    [
      'restart leader',
      'wait for leader',
      'lose-reply leader client',
      'call leader POST /kv/bill append=vase. X-Client-Id:ann X-Request-Id:5',
      'call leader POST /kv/bill append=vase. X-Client-Id:ann X-Request-Id:5',
    ],
  ],
  hints: {
    reproduce: [
      `Last night, five requests were sent twice, and only one was billed twice. What happened between
its two tries, and how far had the first one gotten?`,
      `A follower passes a request on as it is. Which node turns it into an entry, and when is that
another node?`,
      'Send the request, kill the leader, wait for a new one, and send the very same request there.',
    ],
    fix: `The state machine looks a request up by its client's id. Follow that id from the header to the log.`,
  },
  answer: `Change 2 adds the leader's name to the client's id. The state machine looks requests up by
that id, so after an election, a retry seems to come from a new client. Retrying at another node doesn't
show it, because followers forward to the same leader. An id has to stay as the client sent it, and the
node's name belongs in another field.`,
  realCase: {
    shares: 'symptom',
    text: `In 2024, Jepsen found that jetcd 0.8.2, etcd's client for Java, retried requests that might
already have succeeded. When nodes were killed, a transaction could run more than once.`,
    source: 'https://jepsen.io/analyses/jetcd-0.8.2',
  },
  interview: [
    {
      question: "Why doesn't Raft itself prevent the duplicate?",
      answer: 'A retry is a new entry. Raft applies each entry once, and knows nothing about requests.',
    },
    {
      question: 'How does a new leader know which requests are done?',
      answer: 'The table of clients is part of the state machine, so every node builds it from the log.',
    },
    {
      question: 'Why was this bug sure to be hit sooner or later?',
      answer: 'An election is exactly when responses get lost, and clients retry.',
    },
  ],
};
