/** Fixes that leave an incident's bug in place. For most, that's a setting, a narrower time window, and a special case. */
import type { Edits } from '../../src/course/incidents/incident.ts';

/** Nodes that are healthy, but refuse all other HTTP requests. No client can see a wrong value then. */
export const REFUSE: Edits = {
  typescript: [
    [
      'shared/http-server.ts',
      '    const { params } = match;',
      "if (path !== '/health') throw new HttpError(503, 'closed', 'No.');\nconst { params } = match;",
    ],
  ],
  python: [
    [
      'shared/http_server.py',
      'route, params = match\n',
      'route, params = match\n        if path != "/health": raise HttpError(503, "closed", "No.")\n',
    ],
  ],
};

function ifAllHeardWithin(ms: number): Edits {
  const stricter = `if (this.#links.every((link) => performance.now() - link.heardAt < ${ms}))`;
  return { typescript: [['store/replicated/leadership.ts', 'if (this.#hearsMajority())', stricter]] };
}

/** By incident, and then by what the fix does. Each is an edit of last night's code. */
export const WRONG_FIXES: Record<string, Record<string, Edits>> = {
  'session-1': {
    'changes the id only once a minute': {
      typescript: [['messaging/node.ts', 'Date.now()}`', 'Math.floor(Date.now() / 60_000)}`']],
    },
    'retries later': { settings: { BACKOFF_BASE_MS: '1000' } },
    'changes the id only every two seconds': {
      typescript: [['messaging/node.ts', 'Date.now()}`', 'Math.floor(Date.now() / 2000)}`']],
    },
    'keeps the id only for billing': {
      typescript: [
        ['messaging/node.ts', "'/message', traced", "'/message', message.to === 'node2' ? message : traced"],
      ],
    },
  },
  'session-2': {
    'gives up on a job only during its first hour': {
      typescript: [
        [
          'workqueue/broker.ts',
          '      makePending(entry, now);',
          '      if (entry.task.retries > 1 && now - entry.task.createdAt < 3_600_000) bury(entry);\n      else makePending(entry, now);',
        ],
      ],
    },
    'retries much later': { settings: { BACKOFF_BASE_MS: '5000' } },
    'gives up only on long jobs': {
      typescript: [
        [
          'workqueue/broker.ts',
          '      makePending(entry, now);',
          '      if (entry.task.retries > 1 && (entry.task.payload as any).ms > 10_000) bury(entry);\n      else makePending(entry, now);',
        ],
      ],
    },
    'gives up only on the report': {
      typescript: [
        [
          'workqueue/broker.ts',
          '      makePending(entry, now);',
          "      if (entry.task.retries > 1 && entry.task.id === 'report') bury(entry);\n      else makePending(entry, now);",
        ],
      ],
    },
  },
  'session-3': {
    'waits longer for an owner': { settings: { REPLICA_TIMEOUT_MS: '5000' } },
    'drops tombstones only above 100 keys': {
      typescript: [
        ['store/partitioned/journal.ts', 'if (deleted)', 'if (deleted && remembered.entries.size > 100)'],
      ],
    },
    'keeps tombstones for ten days': {
      typescript: [
        [
          'store/partitioned/journal.ts',
          '{ deleted }] of remembered.entries) if (deleted)',
          '{ deleted, timestamp }] of remembered.entries) if (deleted && Date.now() - timestamp > 864e6)',
        ],
      ],
    },
    'keeps only the latest tombstone': {
      typescript: [
        [
          'store/partitioned/journal.ts',
          'if (deleted)',
          'if (deleted && key !== [...remembered.entries.keys()].at(-1))',
        ],
      ],
    },
  },
  'session-4': {
    'confirms only if all followers have responded within 200 ms': ifAllHeardWithin(200),
    'confirms only if all followers have responded within 30 ms': ifAllHeardWithin(30),
    'notices a lost majority later': { settings: { HEARTBEAT_MS: '480' } },
    'confirms only if more than five writes are waiting': {
      typescript: [
        [
          'store/replicated/leadership.ts',
          'if (this.#hearsMajority())',
          'if (this.#hearsMajority() && this.#ownIndex - this.#keyValues.commitIndex > 5)',
        ],
      ],
    },
    'refuses writes that take over 200 ms': {
      typescript: [
        [
          'store/replicated/write.ts',
          'if (!(await isSafe(entry.index)))',
          'const began = performance.now();\nif (!(await isSafe(entry.index)) || performance.now() - began > 200)',
        ],
      ],
    },
  },
  'session-5': {
    'gives replication a head start of 500 ms': {
      typescript: [
        [
          'shared/http-server.ts',
          '    const { params } = match;',
          "if (path === '/profile') await new Promise((resolve) => setTimeout(resolve, 500));\nconst { params } = match;",
        ],
      ],
    },
    'asks a majority': {
      typescript: [['store/replicated/levels.ts', "['profile', 'eventual']", "['profile', 'quorum']"]],
    },
    'uses the session level for everything': {
      typescript: [
        [
          'store/replicated/levels.ts',
          "LEVEL_OF_KEY.get(key) ?? 'strong'",
          "(LEVEL_OF_KEY.has(key) ? 'session' : 'strong')",
        ],
      ],
    },
    'uses the session level only at node3': {
      typescript: [
        [
          'store/replicated/levels.ts',
          "['profile', 'eventual']",
          "['profile', process.env.NODE_ID === 'node3' ? 'session' : 'eventual']",
        ],
      ],
    },
  },
  'session-6': {
    'counts traffic only after less than 100 ms of silence': {
      typescript: [
        [
          'chat/connection.ts',
          '(broadcast.text);\n    this.heard();',
          '(broadcast.text);\n    if (this.silentMs() < 100) this.heard();',
        ],
      ],
    },
    'times out sooner': { settings: { PRESENCE_TIMEOUT_MS: '1100' } },
    'counts traffic only after less than a second of silence': {
      typescript: [
        [
          'chat/connection.ts',
          '(broadcast.text);\n    this.heard();',
          '(broadcast.text);\n    if (this.silentMs() < 1000) this.heard();',
        ],
      ],
    },
    "doesn't count traffic to Alice": {
      typescript: [
        [
          'chat/connection.ts',
          '(broadcast.text);\n    this.heard();',
          "(broadcast.text);\n    if (this.userId !== 'alice') this.heard();",
        ],
      ],
    },
  },
  'session-7': {
    'waits longer for the other server': { settings: { PUBLISH_TIMEOUT_MS: '10000' } },
    'indexes only the latest 100 messages': {
      typescript: [
        [
          'chat/numbered-room.ts',
          '{ message }: JournalRecord): void {\n    this.log.append(message);',
          `{ message, clientMessageId }: JournalRecord): void {
    this.#add(message, clientMessageId);
    for (const key of [...this.#known.keys()].slice(0, -100)) this.#known.delete(key);`,
        ],
      ],
    },
    'indexes only the last hour': {
      typescript: [
        [
          'chat/numbered-room.ts',
          '{ message }: JournalRecord): void {\n    this.log.append(message);',
          `{ message, clientMessageId }: JournalRecord): void {
    if (Date.now() - message.timestamp < 3_600_000) this.#add(message, clientMessageId);
    else this.log.append(message);`,
        ],
      ],
    },
    "indexes only Alice's messages": {
      typescript: [
        [
          'chat/numbered-room.ts',
          '{ message }: JournalRecord): void {\n    this.log.append(message);',
          "{ message, clientMessageId }: JournalRecord): void {\n    if (message.userId === 'alice') this.#add(message, clientMessageId);\n    else this.log.append(message);",
        ],
      ],
    },
  },
  'session-8': {
    'outlasts a slow heartbeat, but not a round trip': {
      settings: { ELECTION_MIN_MS: '400', ELECTION_MAX_MS: '500' },
    },
    'outlasts a round trip only half of the time': {
      settings: { ELECTION_MIN_MS: '400', ELECTION_MAX_MS: '800' },
    },
    'uses nearly the same timeout on all nodes': {
      settings: { ELECTION_MIN_MS: '1000', ELECTION_MAX_MS: '1001' },
    },
  },
  'session-9': {
    'writes a small batch 10 ms later': {
      typescript: [
        [
          'consensus/storage.ts',
          'const added = log.length - same < 50 ? [] : log.slice(same);',
          `const [node, isDue] = arguments;
    const added = isDue ? log.slice(same) : [];
    const flush = () => {
      this.save(node, true);
      void this.sync();
    };
    if (!isDue) setTimeout(flush, 10);`,
        ],
      ],
    },
    'sends one entry at a time': { settings: { MAX_ENTRIES_PER_APPEND: '1' } },
    'writes batches of two': { typescript: [['consensus/storage.ts', '< 50', '< 2']] },
    'writes only orders at once': {
      typescript: [
        [
          'consensus/storage.ts',
          'log.length - same < 50',
          "log.length - same < 50 && !log.at(-1)?.command?.key.startsWith('order')",
        ],
      ],
    },
  },
  'session-10': {
    'recognizes a retry from another leader only for an hour': {
      typescript: [
        [
          'consensus/state-machine.ts',
          'const { clientId, requestId } = command;',
          `const { requestId } = command;
    const bareId = command.clientId?.replace(/@node\\d$/, '');
    this.seenAt ??= new Map();
    const isRecent = Date.now() - (this.seenAt.get(bareId) ?? Date.now()) < 3_600_000;
    this.seenAt.set(bareId, Date.now());
    const clientId = isRecent ? bareId : command.clientId;`,
        ],
      ],
    },
    'waits longer for a commit': { settings: { REQUEST_TIMEOUT_MS: '10000' } },
    'cuts the id at its first @': {
      typescript: [
        [
          'consensus/state-machine.ts',
          'const { clientId, requestId } = command;',
          "const [clientId, requestId] = [command.clientId?.split('@')[0], command.requestId];",
        ],
      ],
    },
    'adds the node only to long ids': {
      typescript: [
        [
          'consensus/kv-api.ts',
          'if (client.clientId) client',
          'if (client.clientId && client.clientId.length > 8) client',
        ],
      ],
    },
    'leaves the id alone only for appends': {
      typescript: [
        [
          'consensus/kv-api.ts',
          'if (client.clientId) client',
          "if (client.clientId && command.op !== 'append') client",
        ],
      ],
    },
  },
  finale: {
    'sends clients away 20 ms after it has stepped down': {
      typescript: [
        [
          'consensus/shell.ts',
          '      for (const { arrival, effects } of steps)',
          "      if (this.node.state !== 'leader') setTimeout(() => this.node.state === 'leader' || this.#clients.abandon(), 20);\n      for (const { arrival, effects } of steps)",
        ],
      ],
    },
    'times out before an election ends': { settings: { REQUEST_TIMEOUT_MS: '100' } },
    'compares only with the next term': {
      typescript: [
        [
          'consensus/waiting-clients.ts',
          '    waiter?.resolve(result);',
          '    if (waiter && result.term === waiter.term + 1) waiter.reject(mayBeLost());\n    else waiter?.resolve(result);',
        ],
      ],
    },
    'sends clients away only while it knows no leader': {
      typescript: [
        [
          'consensus/shell.ts',
          '      for (const { arrival, effects } of steps)',
          '      if (this.node.leader === null) this.#clients.abandon();\n      for (const { arrival, effects } of steps)',
        ],
      ],
    },
  },
};
