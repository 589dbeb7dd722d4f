import type { Answer } from '../alteration.ts';

const PROTOCOL = 'store/replicated/protocol.ts';
const WRITE = '    const entry = await write(leadership, key, change, isSafe);\n';
const WITHOUT_CONDITION = WRITE.replace('change', '{ value: change.value, deleted: change.deleted }');
const REFUSE = "throw new HttpError(409, 'version_conflict', 'No.', { version: now });";

/** The key's version by the applied entries, and by the whole log. */
const APPLIED = 'const now = this.keyValues.get(key).version;';
const LOGGED = 'const now = this.log.entriesFrom(1).findLast((each) => each.key === key)?.index ?? 0;';
const DIFFERS = 'change.condition !== undefined && change.condition !== now';

const KEEP = [
  '    this.#quorum = new',
  '    Object.assign(this, { keyValues, log });\n    this.#quorum = new',
] as const;

export const typescript: Answer[] = [
  {
    id: 'leader-compares-with-applied-keys',
    mistake: "overlooks the entries that aren't committed yet",
    file: PROTOCOL,
    replace: [KEEP, [WRITE, `${APPLIED} if (${DIFFERS}) ${REFUSE}\n${WITHOUT_CONDITION}`]],
  },
  {
    id: 'leader-refuses-at-once',
    mistake: 'refuses because of its own log, without a majority',
    file: PROTOCOL,
    replace: [KEEP, [WRITE, `${LOGGED} if (${DIFFERS}) ${REFUSE}\n${WITHOUT_CONDITION}`]],
  },
  {
    id: 'refusal-names-an-uncommitted-version',
    mistake: 'makes sure that it still leads, but not that the version is committed',
    file: PROTOCOL,
    replace: [KEEP, [WRITE, `${LOGGED} if (${DIFFERS} && (await leadership.confirm())) ${REFUSE}\n${WRITE}`]],
  },
  {
    id: 'ack-one-at-a-deposed-leader',
    mistake: 'accepts a write without a majority, so that two can win',
    file: PROTOCOL,
    replace: [
      KEEP,
      ["    const needed = ack === 'one' &&", `${LOGGED} const needed = ${DIFFERS} && ack === 'one' &&`],
    ],
  },
  {
    id: 'also-refuses-early',
    mistake: "refuses a version that's newer than what it has applied",
    file: PROTOCOL,
    replace: [KEEP, [WRITE, `${APPLIED} if (${DIFFERS}) ${REFUSE}\n${WRITE}`]],
  },
  {
    id: 'followers-drop-the-field',
    mistake: "doesn't read the condition from another node's entries",
    file: 'store/replicated/entry.ts',
    replace: [["typeof fields.condition === 'number'", 'false']],
  },
  {
    id: 'ack-one-responds-before-applying',
    mistake: 'responds before the result is known',
    file: PROTOCOL,
    replace: [['index, needed)', 'index, ack)']],
  },
  {
    id: 'version-0-is-no-condition',
    mistake: 'tests the condition for truth',
    file: 'store/replicated/key-values.ts',
    replace: [['condition !== undefined &&', 'condition &&']],
  },
  {
    id: 'reads-the-result-from-the-key',
    mistake: 'takes a later write for a refusal',
    file: PROTOCOL,
    replace: [
      KEEP,
      [
        'const version = this.#refusals.get(entry.index);',
        `${APPLIED} const version = change.condition === undefined || now === entry.index ? undefined : now;`,
      ],
    ],
  },
  {
    id: 'leader-compares-and-confirms',
    style: 'compares with its own log, and asks a majority before it refuses',
    file: PROTOCOL,
    replace: [
      KEEP,
      [
        WRITE,
        `${LOGGED}
        if (${DIFFERS}) {
          const isSure = (await leadership.isReady()) && (await leadership.isOnMajority(now)) && (await leadership.confirm());
          if (!isSure) throw new HttpError(503, 'no_quorum', 'Not sure.');
          ${REFUSE}
        }
        ${WITHOUT_CONDITION}`,
      ],
    ],
  },
  {
    id: 'refuses-inside-write',
    style: 'looks up the result in a function of session 4',
    file: 'store/replicated/write.ts',
    replace: [
      [
        '  return entry;\n',
        `const now = leadership.refusalOf(entry.index); if (now !== undefined) ${REFUSE} return entry;\n`,
      ],
    ],
    elsewhere: {
      'store/replicated/leadership.ts': [
        [
          '  /** Sends the followers what',
          'refusalOf(index: number) { return this.#keyValues.refusals.get(index); }\n  /** Sends the followers what',
        ],
      ],
    },
  },
  {
    id: 'refuses-older-versions-early',
    style: "refuses at once if it has applied a later version than the client's",
    file: PROTOCOL,
    replace: [KEEP, [WRITE, `${APPLIED} if (change.condition < now) ${REFUSE}\n${WRITE}`]],
  },
];

export const python: Answer[] = [
  {
    id: 'followers-drop-the-field',
    mistake: "doesn't read the condition from another node's entries",
    file: 'store/replicated/entry.py',
    replace: [['fields.get("condition") is None', 'True']],
  },
  {
    id: 'ack-one-responds-before-applying',
    mistake: 'responds before the result is known',
    file: 'store/replicated/protocol.py',
    replace: [['ack = "majority"', 'pass']],
  },
];
