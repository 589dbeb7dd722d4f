/** A course folder whose nodes start quickly, and a `dsc verify` without checks, for tests of what happens to data. */
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { planVerify } from '../../src/session/plan.ts';
import { findTarget, openStack } from '../../src/session/session-target.ts';
import { type SessionResult, verifySession } from '../../src/session/verify-session.ts';
import { ProcessRuntime } from '../../src/stack/process/runtime.ts';
import { diskFolder } from '../../src/stack/runtime.ts';
import type { Stack } from '../../src/stack/stack.ts';
import { Engine } from '../../src/verify/engine.ts';
import { readTree, writeTree } from './course-fixture.ts';
import { courseIn } from './course-folder.ts';
import { dsc } from './dsc.ts';
import { madeUpResult } from './outcomes.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** Its inbox has the paths that were posted to it. It doesn't start with a file called `poison`, or with VNODES=0. */
const SERVER = `
const { NODE_ID: id, CLUSTER_ID: cluster, HOST, PORT, DATA_DIR, VNODES } = process.env;
if (VNODES === '0' || require('node:fs').existsSync(DATA_DIR + '/poison')) JSON.parse('torn');
const inbox = [];
require('node:http').createServer(({ method, url }, response) => {
  if (method === 'POST') inbox.push(url);
  if (url === '/inbox' && inbox.includes('/hang')) return;
  response.end(JSON.stringify(url === '/inbox' ? inbox : { id, cluster, vnodes: VNODES }));
}).listen(PORT, HOST);
`;

export const JOURNAL = 'store.log';
export const FROM_CLIENT = '{"key":"a","value":"mine"}\n';

/** A course folder with that node as its program, but without running nodes. */
export async function courseWithProgram(session: 1 | 3) {
  const course = await courseIn(await temporaryFolder(), String(session), '--from-scratch', '--lang', 'ts');
  const target = await findTarget(course);
  const program = { 'server.cjs': SERVER, 'program.json': '{ "start": ["node", "server.cjs"] }' };
  await writeTree(target.code.typescript, program);
  /** @returns what it printed, on one line */
  const run = async (command: string, exitCode = 0) => {
    const ended = await dsc(command.split(' '), course);
    expect(ended.exitCode, `${command}: ${ended.stderr}`).toBe(exitCode);
    return `${ended.stdout} ${ended.stderr}`.replace(/\s+/g, ' ');
  };
  onTestFinished(async () => void (await run('stop')));
  const start = async (flags = '--runtime process') => {
    await run(`start ${session} --from-scratch --yes ${flags}`);
    return (await openStack(target.home))!;
  };
  const journals = () => readTree(join(target.home, diskFolder(`session-${session}`))).catch(() => ({}));
  return { ...target, run, start, journals };
}

/** Runs `dsc verify`, with this function in place of the checks. If it throws, that's like Ctrl-C. */
export async function verifyWith(
  course: string,
  verdict: 'pass' | 'fail',
  checks = async (_stack: Stack) => {},
) {
  const plan = await planVerify({ check: [], live: true }, course);
  const result = madeUpResult(
    [],
    {},
    { session: plan.target.lesson.number, verdict, passed: verdict === 'pass' },
  );
  const judge = async (stack: Stack) => {
    await stack.run([], {}, { fresh: true });
    if (stack.runtimeName === 'process')
      await stack.writeData('node1', JOURNAL, Buffer.from("the checks' data"));
    await checks(stack);
    return result;
  };
  plan.verify = async (_engine, _plan, { withNodes }) => ({
    result: await withNodes!(judge, { checks: [], hasPassedInVirtualTime: true }),
    failed: undefined,
  });
  let delivered: SessionResult | undefined;
  await verifySession(new Engine(), plan, {
    signal: new AbortController().signal,
    onEvent() {},
    onResult(given) {
      delivered = given;
    },
  });
  return delivered!;
}

/** Ends the processes of a stack, and leaves its records. */
export async function reboot({ home, services }: Stack): Promise<void> {
  for (const name of ['dsc-proxy', ...services]) await new ProcessRuntime(home).kill(name);
}
