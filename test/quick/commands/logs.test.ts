import { appendFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LOG_WAS_CUT } from '../../../src/stack/cut-log.ts';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import { HEADINGS, logHeading } from '../../../src/stack/runtime.ts';
import { startCommand } from '../../support/running-command.ts';
import { sharedNodes } from '../../support/running-nodes.ts';

const { course, run } = await sharedNodes(3);

// From here on, only the tests add to the logs.
for (const node of ['node1', 'node2', 'node3']) await run(`chaos kill ${node}`);

/** Adds lines to a node's output. */
const print = (node: string, ...lines: string[]) =>
  appendFile(join(course, '.dsc/logs', `${node}.log`), `${lines.join('\n')}\n`);

/** A trace line about a message that node1 has sent to node2. */
const trace = (node: string, event: string, type: string, ts = Date.now()) =>
  JSON.stringify({ ts, node, event, msg: { type, from: 'node1', to: 'node2' } });

test("with a name, logs shows only that node's output", async () => {
  await print('node1', 'I am the first.');
  await print('node2', 'I am the second.');
  const { stdout } = await run('logs node2');
  expect(stdout).toContain('node2 | I am the second.');
  expect(stdout).not.toContain('I am the first.');
  expect(await run('logs node9')).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('node9') });
});

test("without a name, it merges all nodes' output by time, and turns traces into sentences", async () => {
  const later = Date.now() + 1000;
  await print('node1', trace('node1', 'send', 'ping', later), trace('node1', 'timeout', 'ping', later + 2));
  await print('node2', trace('node2', 'recv', 'ping', later + 1));
  const lines = (await run('logs')).stdout.split('\n').filter((line) => line.includes('ping'));
  expect(lines).toEqual([
    expect.stringMatching(/^node1 \| [\d:.]{12} send ping node1 -> node2/),
    expect.stringMatching(/^node2 \| [\d:.]{12} recv ping/),
    expect.stringMatching(/^node1 \| [\d:.]{12} unanswered ping/),
  ]);
});

test('routine traffic and output during the checks are shown only with --verbose', async () => {
  const routine = trace('node3', 'send', 'POST /_rpc');
  await print('node3', logHeading(HEADINGS.checksBegin), 'Being checked.', logHeading(HEADINGS.checksEnd));
  await print('node3', 'Back again.', routine, routine);

  const { stdout } = await run('logs node3');
  expect(stdout).toMatch(/the checks ran here.*\nnode3 \| Back again\.\n.*2 lines of routine traffic/);
  expect(stdout).not.toContain('Being checked.');
  expect((await run('logs node3 --verbose')).stdout).toMatch(/Being checked\..*send POST \/_rpc/s);
});

test('--follow adds new lines until Ctrl-C, and repeats none', async () => {
  await print('node2', 'Before.');
  const logs = startCommand('logs --follow', course);
  await expect.poll(logs.output).toContain('node2 | Before.');
  await print('node2', 'After.');
  await expect.poll(logs.output).toContain('node2 | After.');
  logs.interrupt();
  expect(await logs.ended).toBe(0);
  expect(logs.output().match(/Before\.|After\./g)).toEqual(['Before.', 'After.']);
});

test('a full log keeps its newest lines, and says that it was cut', async () => {
  await print('node2', 'The oldest.', ...Array(300).fill('x'.repeat(60_000)), 'The error of a moment ago.');
  await expect
    .poll(async () => (await stat(join(course, '.dsc/logs/node2.log'))).size)
    .toBeLessThan(10_000_000);
  const lines = (await run('logs node2')).stdout.trim().split('\n');
  expect(lines[0]).toBe(`node2 | ${logHeading(LOG_WAS_CUT)}`);
  expect(lines.at(-1)).toBe('node2 | The error of a moment ago.');
  expect(lines).not.toContain('node2 | The oldest.');

  const before = Date.now();
  await print('node2', 'After the cut.');
  const runtime = new ProcessRuntime(join(course, '.dsc'));
  const lastTime = async () => {
    for await (const { at } of runtime.logs('node2', { tail: 1 })) return at ?? 0;
    return 0;
  };
  await expect.poll(lastTime).toBeGreaterThanOrEqual(before);
});
