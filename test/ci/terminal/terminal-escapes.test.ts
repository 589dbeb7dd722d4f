import { mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { dsc, json, type Run } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { dscInTerminal } from '../../support/terminal.ts';

/** Writes to the clipboard (OSC 52), in 7 and in 8 bits. Then it clears the screen, hides text, and overwrites the line. */
const ATTACK = '\x1b]52;c;ZXZpbA==\x07\x9d52;c;ZXZpbA==\x9c\x1b[2J\x1b[8m\b\rend';
const ESCAPED = String.raw`\u001b]52;c;ZXZpbA==\u0007`;

let workspace: string;
let start: string[];

/** Starts nodes that put the attack in their logs, their health, their messages, and their responses. */
beforeAll(async () => {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-escapes-')));
  workspace = join(folder, 'course');
  start = ['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace];
  expect((await dsc(start, folder)).exitCode).toBe(0);
  await writeSolution(workspace, 1);
  await edit('shared/http-server.ts', 'JSON.stringify(answer.body)', `answer.status === 404 ? ATTACK : $&`);
  await edit('messaging/node.ts', "role: 'node'", 'role: ATTACK, [ATTACK]: 1');
  await edit('messaging/node.ts', 'return message.data;', 'throw new HttpError(400, ATTACK, ATTACK);');
  await edit(
    'messaging/node.ts',
    'await this.#server.start();',
    'console.log(ATTACK); console.group(ATTACK); console.assert(false, ATTACK); console.table(ATTACK); $&',
  );
  expect((await dsc(start, folder)).exitCode).toBe(0);
  return async () => {
    await dsc(['stop'], workspace);
    await rm(folder, { recursive: true, force: true });
  };
});

async function edit(path: string, before: string, after: string): Promise<void> {
  const file = join(workspace, 'typescript', path);
  const code = await readFile(file, 'utf8');
  expect(code).toContain(before);
  await writeFile(file, code.replace(before, after.replaceAll('ATTACK', JSON.stringify(ATTACK))));
}

function expectHarmless({ stdout, stderr }: Run): void {
  expect(stdout + stderr).toContain(ESCAPED);
  expect((stdout + stderr).match(/(?![\n\t])\p{Cc}/gu)).toBeNull();
}

test.each([
  'logs',
  'status',
  'status --json',
  'call node1 GET /health',
  'call node1 GET /nothing',
  'verify --simulated',
  'verify --live',
  'replay',
])("dsc %s shows a node's control characters as text", async (command) => {
  expectHarmless(await dsc(command.split(' '), workspace));
});

test('JSON still has exactly what the node said', async () => {
  const status = async () => json<StatusOutput>(await dsc(['status', '--json'], workspace));
  await expect.poll(async () => (await status()).nodes[0]!.health?.role).toBe(ATTACK);
});

test("dsc top shows them as text, too, and doesn't let them move the cursor", async () => {
  const terminal = dscInTerminal(['top'], workspace, 200);
  await terminal.shown('ZXZpbA');
  terminal.type('q');
  const { all } = await terminal.ended;
  for (const sequence of ['\x1b]', '\x9d', '\x1b[2J', '\x1b[8m', '\b', '\rend']) {
    expect(all).not.toContain(sequence);
  }
});

test("so does the message about a node that doesn't start", async () => {
  await edit('messaging/node.ts', 'await this.#server.start();', 'throw new Error(ATTACK);');
  expectHarmless(await dsc(start, workspace));
});
