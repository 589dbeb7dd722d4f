import { expect, test } from 'vitest';
import { checkHelpers } from '../../../../../scripts/course/helpers.ts';
import { deriveTree } from '../../../../../src/course/derive/derive-tree.ts';
import { inLanguage } from '../../../../../src/course/derive/stub.ts';
import { apiOf } from '../../../../../src/course/derive/task-api.ts';
import { loadTasks } from '../../../../../src/course/derive/tasks.ts';
import type { Language } from '../../../../../src/course/lessons/languages.ts';
import { LANGUAGES } from '../../../../../src/course/lessons/languages.ts';
import { loadLessons } from '../../../../../src/course/lessons/sessions.ts';
import { namesAfter } from '../../../../../src/web/editor/names.ts';

const tasks = await loadTasks(await loadLessons());
const apiFor = (name: string, language: Language) =>
  apiOf(tasks.find((task) => task.name === name)!, language);

test.for(LANGUAGES)(
  "every task has its signature, and each entry is where it's said to be (%s)",
  async (language) => {
    for (const task of tasks) {
      const { signature, entries } = await apiOf(task, language);
      expect(signature).toMatch(new RegExp(`^(async )?${inLanguage(task.name, language)}\\(.*\\)(:| ->) `));
      const starter = await deriveTree(language, { session: task.session, kind: 'starter' });
      for (const { name, file, line } of entries) {
        expect(starter.get(file)?.split('\n')[line - 1]).toMatch(
          new RegExp(`\\b${name}( ?[({<:=]| extends| implements)`),
        );
      }
    }
  },
);

test.for(LANGUAGES)('a task lists what it needs, and no more (%s)', async (language) => {
  const { entries } = await apiFor('buildRing', language);
  expect(entries).toMatchObject([
    { name: 'Point', members: [{ name: 'hash' }, { name: 'node' }] },
    { name: 'hash32' },
  ]);
});

test.for([
  ['onRequestVoteResponse', 'typescript', 'if (', 'hasMajority', 'votes'],
  ['onRequestVoteResponse', 'typescript', 'node.', 'currentTerm', 'persist'],
  ['onRequestVoteResponse', 'typescript', 'node.votes.', 'size', 'length'],
  ['onRequestVoteResponse', 'python', 'node.votes.', 'add', 'append'],
  ['onRequestVoteResponse', 'python', 'message.data.', 'vote_granted', 'has_majority'],
  ['catchUp', 'typescript', 'connection.', 'hold', 'sendHistory'],
  ['catchUp', 'python', 'connection.', 'hold', 'send_history'],
  ['enqueue', 'typescript', 'await this.#tasks.', 'sync', 'payload'],
  ['enqueue', 'python', 'await self._tasks.', 'sync', 'payload'],
] as const)(
  'in %s (%s), `%s` can go on with %s, but not with %s',
  async ([task, language, before, right, wrong]) => {
    const names = namesAfter(before, await apiFor(task, language)).map(({ name }) => name);
    expect(names).toContain(right);
    expect(names).not.toContain(wrong);
  },
);

test.for([
  ['typescript', 'lastNumber: number'],
  ['python', 'last_number: int'],
] as const)('a getter is shown as a field (%s)', async ([language, shown]) => {
  const members = namesAfter('room.', await apiFor('sequence', language));
  expect(members.map(({ signature }) => signature)).toContain(shown);
});

test.for([
  ['sequence', 'room.lastNumber', 'room.lastNumber()'],
  ['sequence', 'room.find(draft)', 'room.find(draft, id)'],
  ['catchUp', 'await sendHistory', 'await connection.sendHistory'],
  ['lease', 'a `Grant`', 'it'],
] as const)("the helpers of %s can't have their %s changed to %s", async ([name, right, wrong]) => {
  const task = tasks.find((each) => each.name === name)!;
  expect(await checkHelpers(task)).toEqual([]);
  expect(await checkHelpers({ ...task, text: task.text.replace(right, wrong) })).toHaveLength(
    LANGUAGES.length,
  );
});
