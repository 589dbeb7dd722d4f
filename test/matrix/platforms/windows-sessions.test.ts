import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import type { VerifyResult } from '../../../src/verify/result.ts';
import { notJudgedIn } from '../../../src/verify/result.ts';
import { replaceIn } from '../../support/checkout.ts';
import { SESSION, VERIFY } from '../../support/checks-passed.ts';
import { json } from '../../support/dsc.ts';
import { fix, reproduce } from '../../support/incidents.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { installWine, startCourse, type WindowsCourse, type Wine } from '../../support/wine.ts';

let wine: Wine;

beforeAll(async () => {
  wine = await installWine();
  return wine.remove;
}, 600_000);

describe('on Windows, a course in Python', () => {
  let course: string;
  let dsc: WindowsCourse['dsc'];
  beforeAll(async () => {
    ({ course, dsc } = await startCourse(wine, SESSION, 'py'));
    await writeSolution(course, SESSION);
  });

  test('passes, in virtual time and live', async () => {
    const { verdict, phases, results } = json(await dsc(...VERIFY)) as VerifyResult;
    expect(results.filter(({ outcome }) => outcome.kind !== 'passed')).toEqual([]);
    expect([verdict, phases.length]).toEqual(['pass', 2]);
    const functions = (await loadFunctions(SESSION, 'python')).map(({ id }) => id);
    expect(results.map(({ id }) => id)).toEqual(expect.arrayContaining([...functions, 'power-failure']));
  });

  test("is judged live, and the report says what can't be", async () => {
    // Only a process of its own could wait in there.
    await replaceIn(
      join(course, 'python/main.py'),
      'asyncio.run(',
      'asyncio.new_event_loop().run_until_complete(',
    );
    const judged = ['torn-record', 'stops-politely'];
    const result = json(await dsc(...VERIFY, '--only', [...judged, 'power-failure'].join())) as VerifyResult;
    expect(result.results.flatMap(({ id, outcome }) => (outcome.kind === 'passed' ? id : []))).toEqual(
      judged,
    );
    expect(notJudgedIn(result)).toMatchObject([
      { id: 'power-failure', why: expect.stringContaining('Windows') },
    ]);
  });
});

test('on Windows, an incident can be reproduced and fixed', async () => {
  const { course, dsc } = await startCourse(wine, SESSION, 'ts');
  const phase = async () => json<VerifyOutput>(await dsc('oncall', '1', '--json')).incident!.phase;
  expect(await phase()).toBe('reproduce');
  await reproduce(join(course, 'on-call/session-1'), '1');
  await fix(join(course, 'on-call/session-1'), '1');
  expect(await phase()).toBe('solved');
});
