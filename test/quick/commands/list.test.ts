import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { keepResults } from '../../../src/session/saved-results.ts';
import { courseIn } from '../../support/course-folder.ts';
import { courseMidway, passedAt, startedAt } from '../../support/course-midway.ts';
import { dsc, json } from '../../support/dsc.ts';
import { BROKEN, PASSED } from '../../support/outcomes.ts';
import type { ListOutput, SessionOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("list shows each session's progress, and counts its incident's hints", async () => {
  const { course } = await courseMidway();
  const { stdout } = await dsc(['list'], course);
  expect(stdout).toMatch(
    /Timeouts, retries, and idempotency +2026-12-16 +2026-12-17 +ts and py +5 +5 +12 of 16 +ch\. 1-2\n/,
  );
  expect(stdout).toMatch(/The work queue +2026-12-16 +2026-12-17 +3 +0 +ch\. 3\n/);
  expect(stdout).toMatch(/Sharding and CAP +2026-12-16 +not yet +0 +0 /);
  expect(stdout.match(/▸/g), 'only the current session has the pointer').toHaveLength(1);
  expect(stdout).toContain("You've passed 2 of 10 sessions.");

  const details = (await dsc(['list', '1'], course)).stdout;
  expect(details).toMatch(/Session +started 2026-12-16, passed 2026-12-17 in ts and py, 5 runs, 3 hints\n/);
  expect(details).toMatch(/Quiz +12 of 16\n +On call +started 2026-12-17, 0 runs, 2 hints\n/);

  const { sessions, projects, ...folder } = json<ListOutput>(await dsc(['list', '--json'], course));
  expect(projects).toMatchObject(Array(4).fill({ state: 'open' }));
  expect(folder).toEqual({
    workspace: course,
    fromScratch: false,
    languages: ['typescript'],
    session: 3,
    quizzes: { '01-what-is-ds': { right: 5, of: 8 }, '02-message-passing': { right: 7, of: 8 } },
  });
  expect(sessions[0]).toMatchObject({
    number: 1,
    startedAt,
    passedAt,
    passedIn: ['ts', 'py'],
    runs: 5,
    hints: { a: 2, b: 1 },
    incidents: [{ id: 'session-1', hints: { reproduce: 2 } }],
  });
});

test("in an incident's folder, list shows that incident, but no checks", async () => {
  const { incident } = await courseMidway();
  const { stdout } = await dsc(['list'], incident);
  expect(stdout).toMatch(/^On call: ".*"\n {2}started 2026-12-17, 0 runs, 2 hints\n/);
  expect(json(await dsc(['list', '--json'], incident))).toMatchObject({ incident: 'session-1', session: 1 });
  expect(await dsc(['list', '1'], incident)).toMatchObject({ exitCode: 2, stdout: '' });
});

test.each(['dsc.json', 'dsc-progress.jsonl'])("list works if an incident's %s is damaged", async (name) => {
  const { course, incident } = await courseMidway();
  await writeFile(join(incident, name), '{"at":');
  expect(await dsc(['list'], course)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/ts and py +5 +3 /),
  });
});

test("list with a session shows that session's last results, and how to get there", async () => {
  const { course } = await courseMidway();
  const hints = ['', ''] as const;
  await keepResults(course, 1, [{ id: 'bad-day', outcome: BROKEN, hints }], true);
  await keepResults(course, 1, [{ id: 'adds-up', outcome: PASSED, hints }], false);
  await keepResults(course, 3, [{ id: 'bad-day', outcome: PASSED, hints }], true);

  const { stdout } = await dsc(['list', '1'], course);
  expect(stdout).toMatch(/✔ adds-up.*✖ bad-day.*Next: .*dsc start session-1$/s);
  expect((await dsc(['list', '3'], course)).stdout).toMatch(/✔ bad-day.*Next: npx dsc$/s);
  const { checks } = json<SessionOutput>(await dsc(['list', '1', '--json'], course));
  expect(checks.at(-1)).toMatchObject({ id: 'bad-day', verdict: 'fail' });
});

test("list doesn't keep a pass that the last whole run never reached", async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  await keepResults(course, 3, [{ id: 'bad-day', outcome: PASSED, hints: ['', ''] }], true);
  expect((await dsc(['list', '3'], course)).stdout).toContain('✔ bad-day');

  await dsc(['verify'], course);
  const { stdout } = await dsc(['list', '3'], course);
  expect(stdout).toContain('bad-day');
  expect(stdout).not.toContain('✔ bad-day');
});
