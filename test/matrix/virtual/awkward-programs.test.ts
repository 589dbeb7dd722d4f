import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { statusOf } from '../../../src/verify/outcome.ts';
import type { JobResult } from '../../../src/verify/pool/jobs.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { firstToExplain } from '../../../src/verify/result.ts';
import { dsc, json } from '../../support/dsc.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { simulatedSolution } from '../../support/virtual-time.ts';

/** Judges a node that does something unusual when a message arrives. */
async function judge(does: string, imports = '', blockedAfterMs?: number): Promise<JobResult> {
  const change = {
    file: 'messaging/node.ts',
    by: (source: string) => `${imports} ${source.replace("case 'echo':", `case 'echo': ${does}`)}`,
  };
  const setup = await simulatedSolution(1, { change });
  const workers = new Workers(1, blockedAfterMs);
  workers.setUp(setup);
  const judged = await workers.judge({ id: 'echo-comes-back', seed: 1 });
  await workers.close();
  return judged;
}

test.each([
  { what: 'worker_threads.Worker', does: "new Worker('./x.js');", from: 'worker_threads' },
  { what: 'child_process.spawn', does: "spawn('ls');", from: 'node:child_process' },
  { what: 'vm.runInNewContext', does: "runInNewContext('Date.now()');", from: 'node:vm' },
  { what: 'fs.watch', does: "watch('/tmp');", from: 'fs' },
  { what: 'dgram.createSocket', does: "process.getBuiltinModule('dgram').createSocket('udp4');" },
  { what: 'WebSocket', does: "new globalThis.WebSocket('ws://node2');" },
])('$what can only be judged live', async ({ what, does, from }) => {
  const name = what.split('.')[1];
  const { outcome, unsimulated } = await judge(does, from && `import { ${name} } from '${from}';`);
  const place = { file: 'messaging/node.ts', line: expect.any(Number) };
  expect({ outcome, unsimulated }).toMatchObject({
    outcome: { kind: 'not-judged', reason: 'not-simulated' },
    unsimulated: { node: 'node2', what, place },
  });
});

test('a node that catches the error and tries forever has still left the simulation', async () => {
  const { unsimulated } = await judge(
    "for (;;) try { execSync('sleep 1'); } catch {}",
    "import { execSync } from 'node:child_process';",
  );
  expect(unsimulated).toMatchObject({ what: 'child_process.execSync', place: { file: 'messaging/node.ts' } });
});

test('the watchdog ends a call that blocks, and names its line', async () => {
  const wait = "Function('return Atomics')().wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);";
  expect(await judge(wait, '', 10_000)).toMatchObject({
    outcome: { kind: 'not-judged', reason: 'not-simulated' },
    unsimulated: { what: 'a call that blocks for more than 10 s', place: { file: 'messaging/node.ts' } },
  });
});

test("an error in a callback that Node itself calls ends the node, but not dsc's thread", async () => {
  const { outcome } = await judge(
    "process.nextTick(() => { throw new Error('late'); }); await new Promise(() => {});",
  );
  expect(statusOf(outcome)).toBe('fail');
});

/** Runs `dsc verify --simulated --json` on our solution for session 1, with a change in `retry.ts`. */
async function verifyWith(change: (source: string) => string, ...args: string[]) {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(workspace, 1);
  const path = join(workspace, 'typescript/messaging/retry.ts');
  await writeFile(path, change(await readFile(path, 'utf8')));
  const run = await dsc(['verify', ...args, '--simulated', '--json'], workspace);
  return { ...json<VerifyOutput>(run), stderr: run.stderr };
}

test("debugging code changes no verdict, and nothing of it gets into dsc's output", async () => {
  const top = `import fs from 'node:fs'; import { table } from 'node:console';
    await fs.promises.mkdir(import.meta.dirname + '/logs', { recursive: true });
    const log = fs.createWriteStream('debug.log');`;
  const each = `performance.mark('a'); table([timing]); log.write('a'); Function('console.log(1)')();
    fs.appendFileSync(process.env.DATA_DIR + '/debug.log', new Date().toISOString());`;
  const result = await verifyWith(
    (source) =>
      top +
      source
        .replace('const ceiling', `${each} const ceiling`)
        .replace('const timeLeft', "await fs.promises.appendFile('debug.log', 'a'); const timeLeft"),
    '1',
  );
  expect(result).toMatchObject({ verdict: 'pass', stderr: '' });
  expect(result.results.map(({ id }: { id: string }) => id)).toContain('backoffMs');
});

test.each(['1', 'backoff'])('verify %s fails if a type is imported as a value', async (target) => {
  const { results } = await verifyWith((source) => source.replace('import type {', 'import {'), target);
  expect(outcomeAs('not-started', firstToExplain(results)).nodes[0]!.error).toMatchObject({
    message: expect.stringContaining("does not provide an export named 'Message'"),
    place: { line: 3 },
    fix: expect.stringContaining('import { type Message }'),
  });
});

test.each([
  'for (;;) await null;',
  'const again = () => process.nextTick(again); again();',
  'const again = () => queueMicrotask(again); again();',
])('a node that is stuck in a loop fails: %s', async (does) => {
  const { outcome } = await judge(does);
  expect(outcomeAs('broken', { outcome }).seen).toMatch(/^node\d is stuck in a loop/);
});

test('a storm of messages can only be judged live', async () => {
  const { outcome, unsimulated } = await judge(
    'for (const peer of this.#config.peers.keys()) void this.send(peer, { ...message, deadlineMs: 500 }).catch(() => {});',
  );
  expect({ outcome, unsimulated }).toMatchObject({
    outcome: { kind: 'not-judged', reason: 'not-simulated', next: expect.stringContaining('usually a bug') },
    unsimulated: { node: expect.any(String), what: 'more messages and timers than a simulation can handle' },
  });
});

test.each([
  'const again = () => setImmediate(again); again();',
  'for (let step = 0; step < 1_000; step++) await new Promise((done) => setImmediate(done));',
  'for (const end = Date.now() + 50; Date.now() < end; );',
  "await crypto.subtle.digest('SHA-1', new Uint8Array(3));",
  "await process.getBuiltinModule('util').promisify(setTimeout)(10);",
])('a node may be slow: %s', async (does) => {
  expect(await judge(does)).toMatchObject({ outcome: { kind: 'passed' } });
});

test.each([
  "const response = await fetch(peer + '/health'); assert.equal((await response.json()).status, 'ok');",
  "const response = await fetch(peer + '/send', { method: 'POST', body: '{}' }); assert.equal(response.status, 400);",
  "await assert.rejects(fetch('http://node1:9'), (error) => error instanceof TypeError && error.cause.code === 'ECONNREFUSED');",
  "const stop = new AbortController(); setImmediate(() => stop.abort()); await assert.rejects(fetch(peer, { signal: stop.signal }), { name: 'AbortError' });",
])('fetch works in virtual time: %s', async (does) => {
  expect(
    await judge(
      `{ const [peer] = this.#config.peers.values(); ${does} }`,
      "import assert from 'node:assert';",
    ),
  ).toMatchObject({ outcome: { kind: 'passed' } });
});

test('a computer may sleep while dsc judges in virtual time', async () => {
  const command = [packagePath('bin', 'dsc.js'), 'verify', '4', '--solution', '--simulated'];
  const run = execa(process.execPath, command, { cwd: await temporaryFolder(), reject: false });
  // After the first check, others are being judged.
  await new Promise<void>((resolve) => {
    run.stdout.on('data', (text) => String(text).includes('✔') && resolve());
  });
  run.kill('SIGSTOP');
  await sleep(21_000);
  run.kill('SIGCONT');
  expect(await run).toMatchObject({ exitCode: 0, stdout: expect.not.stringContaining('live') });
});
