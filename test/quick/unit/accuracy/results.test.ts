import { expect, test } from 'vitest';
import { mutantsOf, nameOf } from '../../../../accuracy/alteration.ts';
import type { Catch } from '../../../../accuracy/catches.ts';
import { finishedProjects } from '../../../../accuracy/finished-projects.ts';
import { describeStale, readCatches, readProjectCatches } from '../../../../accuracy/results.ts';
import { availableSessions } from '../../../../src/course/lessons/sessions.ts';

const RECORDED = new Map<string, Catch>([
  ['one', { function: 'join' }],
  ['other', { check: 'slow-reader' }],
]);

const staleWith = (name: string, caught: Catch) =>
  describeStale(RECORDED, new Map([[name, caught]]), ['mutants', '--session', '6']);

test("a result isn't stale if a run finds it again, or doesn't look at it", () => {
  expect(staleWith('one', { function: 'join', hint: undefined, check: undefined })).toBeUndefined();
});

test('a changed or missing result is named, with the command that records it', () => {
  const message = staleWith('one', { function: 'join', check: 'half-open' });
  expect(message).toContain(
    'one: recorded {"function":"join"}, found {"function":"join","check":"half-open"}',
  );
  expect(message).toContain('npm run accuracy -- mutants --session 6 --write');
  expect(staleWith('new', { function: 'join' })).toContain('new: recorded nothing');
});

test('every recorded result belongs to a mutant or a patch that still exists', async () => {
  const mutants = (await Promise.all((await availableSessions()).map(mutantsOf))).flat();
  const patches = await finishedProjects();
  const existing = new Set([...mutants.map(nameOf), ...patches.map(({ name }) => name)]);
  const recorded = [...(await readCatches()).keys(), ...(await readProjectCatches()).keys()];
  expect(recorded.filter((name) => !existing.has(name))).toEqual([]);
});
