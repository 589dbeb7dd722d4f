import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import type { VerifyResult } from '../../../src/verify/result.ts';
import { firstToExplain, notJudgedIn } from '../../../src/verify/result.ts';
import { replaceIn } from '../../support/checkout.ts';
import { json } from '../../support/dsc.ts';
import { fix, reproduce } from '../../support/incidents.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { promisesKept, promisesKeptHere, SESSION, VERIFY } from '../../support/promises-kept.ts';
import { installWine, type Wine } from '../../support/wine.ts';

let wine: Wine;

beforeAll(async () => {
  wine = await installWine();
  return wine.remove;
}, 600_000);

/** Starts the session in a new folder, whose name has a space. @returns a function that runs dsc there */
async function start(language: string, name = `My ${language} course`) {
  const course = join(wine.drive, name);
  await mkdir(course);
  const dsc = (...words: string[]) => wine.dsc(words, course);
  const started = await dsc('start', String(SESSION), '--lang', language, '--yes', '--no-book');
  expect(started.exitCode, started.stderr).toBe(0);
  return { course, dsc };
}

describe('on Windows, a course in TypeScript', () => {
  let course: string;
  let dsc: Awaited<ReturnType<typeof start>>['dsc'];
  beforeAll(async () => {
    ({ course, dsc } = await start('ts'));
  });

  test('fails before anything is written', async () => {
    const { verdict, results } = json(await dsc(...VERIFY)) as VerifyResult;
    expect([verdict, outcomeAs('to-write', results[0]).name]).toEqual(['fail', 'enqueue']);
  });

  test('keeps as many promises as on Linux once it is', async () => {
    await writeSolution(course, SESSION);
    expect(promisesKept(await dsc(...VERIFY))).toEqual(await promisesKeptHere());
  });

  test('has nodes that can be paused, slowed down, killed, and healed', async () => {
    const broker = async () => json(await dsc('status', '--json')).nodes[0];
    await dsc('chaos', 'pause', 'broker');
    expect((await broker()).state).toEqual({ status: 'paused' });
    const asked = fetch(`${(await broker()).url}/health`, { signal: AbortSignal.timeout(1_000) });
    await expect(asked).rejects.toThrow('timeout');
    await dsc('chaos', 'heal');
    await dsc('chaos', 'slow', 'broker', '50%');
    expect((await broker()).state).toEqual({ status: 'running' });
    await dsc('chaos', 'heal');
    expect((await broker()).health).toBeDefined();
    await dsc('chaos', 'kill-leader');
    expect((await broker()).state.status).toBe('exited');
    await dsc('chaos', 'restart', 'broker');
    expect((await broker()).health).toBeDefined();
  });

  test('is shown the line of a syntax error', async () => {
    await replaceIn(join(course, 'typescript/workqueue/broker.ts'), /^/, 'const = 1;\n');
    const { results } = json(await dsc(...VERIFY)) as VerifyResult;
    const [first] = outcomeAs('not-started', firstToExplain(results)).nodes;
    expect(first?.error?.place).toMatchObject({ name: 'typescript/workqueue/broker.ts', line: 1 });
  });

  test('stops while the book follows its logs, and leaves no process behind', async () => {
    await writeSolution(course, SESSION);
    const started = await dsc('start', String(SESSION));
    expect(started.exitCode, started.stderr).toBe(0);
    const [book] = /http:\/\/127\.0\.0\.1:\d+\/[\w-]{16}/.exec(started.stdout)!;
    const events = (await fetch(`${book}/panel/events`)).body!.pipeThrough(new TextDecoderStream());
    for await (const text of events.values({ preventCancel: true })) if (text.includes('"type":"log"')) break;
    expect(await wine.programs()).toContain('node.exe');
    expect(await dsc('stop')).toMatchObject({ exitCode: 0 });
    await expect.poll(wine.programs).not.toContain('node.exe');
  });
});

describe('on Windows, a course in Python', () => {
  let course: string;
  let dsc: Awaited<ReturnType<typeof start>>['dsc'];
  beforeAll(async () => {
    ({ course, dsc } = await start('py'));
    await writeSolution(course, SESSION);
  });

  test('passes, in virtual time and live', async () => {
    const { verdict, acts, results } = json(await dsc(...VERIFY)) as VerifyResult;
    expect(results.filter(({ outcome }) => outcome.kind !== 'kept')).toEqual([]);
    expect([verdict, acts.length]).toEqual(['pass', 2]);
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
    expect(result.results.flatMap(({ id, outcome }) => (outcome.kind === 'kept' ? id : []))).toEqual(judged);
    expect(notJudgedIn(result)).toMatchObject([
      { id: 'power-failure', why: expect.stringContaining('Windows') },
    ]);
  });

  test('is shown the line of an endless loop, and leaves no process behind', async () => {
    await replaceIn(
      join(course, 'python/workqueue/broker.py'),
      /( +)entry = known or/,
      '$1while True: pass\n$&',
    );
    const [endless] = (json(await dsc(...VERIFY, '--only', 'enqueue')) as VerifyResult).results;
    expect(outcomeAs('wrong-function', endless).seen).toMatch(/workqueue\/broker\.py:\d+/);
    await dsc('stop');
    await expect.poll(wine.programs).not.toContain('pythonw.exe');
  });
});

test('on Windows, an incident can be reproduced and fixed', async () => {
  const { course, dsc } = await start('ts', 'My incidents');
  const phase = async () => json(await dsc('oncall', '1', '--json')).incident.phase;
  expect(await phase()).toBe('reproduce');
  await reproduce(join(course, 'on-call/session-1'), '1');
  await fix(join(course, 'on-call/session-1'), '1');
  expect(await phase()).toBe('solved');
});
