import type { Answer } from '../alteration.ts';

const GROUPS = 'workqueue/groups.ts';
const BROKER = 'workqueue/broker.ts';
const LOOP = 'for (const entry of unfinished) {';
const BLOCKS = 'if (group !== undefined) seen.add(group);';
const CHOICE = 'oldestReady(firstInLine(this.#tasks.unfinished()), now)';

export const typescript: Answer[] = [
  {
    id: 'only-a-running-task-blocks',
    mistake: 'lets the next task go while the first one pauses',
    file: GROUPS,
    replace: [[BLOCKS, "if (group !== undefined && entry.task.status === 'processing') seen.add(group);"]],
  },
  {
    id: 'dead-letters-step-aside',
    mistake: 'counts a dead letter as finished',
    file: GROUPS,
    replace: [[BLOCKS, "if (group !== undefined && entry.task.status !== 'failed') seen.add(group);"]],
  },
  {
    id: 'no-group-is-a-group',
    mistake: 'runs the tasks without a group one at a time',
    file: GROUPS,
    replace: [['const { group } = entry.task;', "const { group = '' } = entry.task;"]],
  },
  {
    id: 'ordered-by-the-clock',
    mistake: 'orders a group by createdAt',
    file: GROUPS,
    replace: [
      [LOOP, 'for (const entry of unfinished.toSorted((a, b) => a.task.createdAt - b.task.createdAt)) {'],
    ],
  },
  {
    id: 'oldest-task-holds-up-all',
    mistake: 'chooses the oldest task first, and gives up if that one has to wait',
    file: BROKER,
    replace: [
      [CHOICE, 'oldestReady(this.#tasks.unfinished(), now)'],
      [
        'if (entry === undefined) return',
        'if (!entry || !firstInLine(this.#tasks.unfinished()).includes(entry)) return',
      ],
    ],
  },
  {
    id: 'group-is-not-on-disk',
    mistake: 'leaves the group out of the journal',
    file: 'workqueue/journal.ts',
    replace: [['= { task, leases };', '= { task: { ...task, group: undefined }, leases };']],
  },
  {
    id: 'predecessors',
    style: 'stores the id of the task that each one waits for',
    file: BROKER,
    replace: [
      [
        'if (known === undefined && group !== undefined) entry.task.group = group;',
        `if (known === undefined && group !== undefined) {
          const after = [...this.#tasks.all()].findLast(({ task }) => task.group === group)?.task.id;
          Object.assign(entry.task, { group, after });
        }`,
      ],
      [
        CHOICE,
        `oldestReady(this.#tasks.unfinished().filter(({ task }) =>
          !task.after || this.#tasks.get(task.after).task.status === 'completed'), now)`,
      ],
    ],
  },
  {
    id: 'queue-for-each-group',
    style: 'keeps a list of entries for each group in the table',
    file: BROKER,
    replace: [[CHOICE, 'oldestReady(this.#tasks.heads(), now)']],
    elsewhere: {
      'workqueue/task-table.ts': [
        [
          '  add(entry: Entry): void {',
          `  heads(): Entry[] {
            const lines = Map.groupBy(this.unfinished(), (entry) => entry.task.group ?? entry);
            return [...lines.values()].map(([head]) => head!);
          }

          add(entry: Entry): void {`,
        ],
      ],
    },
  },
];

export const python: Answer[] = [
  {
    id: 'group-is-not-read-back',
    mistake: 'writes the group to the journal, but never reads it',
    file: 'workqueue/task.py',
    replace: [['        group=wire.get("group"),\n', '']],
  },
  {
    id: 'old-journal-breaks',
    mistake: 'expects a group in every record',
    file: 'workqueue/task.py',
    replace: [
      ['wire.get("group")', 'wire["group"]'],
      ['name == "payload"', 'name in ("payload", "group")'],
    ],
  },
];
