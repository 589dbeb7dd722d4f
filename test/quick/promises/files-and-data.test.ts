/**
 * What the book's troubleshooting and teaching pages promise about a learner's files, and their nodes' data.
 * Backups and `git clean` are in unit/course/workspace, and an instructor's reports are in commands/grade-again.test.ts.
 */
import { existsSync } from 'node:fs';
import { appendFile, cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { updateProgress } from '../../../src/course/workspace/progress.ts';
import { prepareNodes, removeNodes } from '../../../src/session/checked-nodes.ts';
import { planVerify } from '../../../src/session/plan.ts';
import { findTarget, openStack } from '../../../src/session/session-target.ts';
import { verifySession } from '../../../src/session/verify-session.ts';
import { PROJECT_LABEL } from '../../../src/stack/docker/names.ts';
import { ProcessRuntime } from '../../../src/stack/process/runtime.ts';
import type { Stack } from '../../../src/stack/stack.ts';
import { recordFile } from '../../../src/stack/stack-record.ts';
import { Engine } from '../../../src/verify/engine.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { commit, git } from '../../support/learner.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { madeUpResult } from '../../support/outcomes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** A node that starts quickly. Its inbox has the paths that were posted to it. */
const SERVER = `
const { NODE_ID: id, CLUSTER_ID: cluster, HOST, PORT, VNODES } = process.env;
const inbox = [];
require('node:http').createServer(({ method, url }, response) => {
  if (method === 'POST') inbox.push(url);
  if (url === '/inbox' && inbox.includes('/hang')) return;
  response.end(JSON.stringify(url === '/inbox' ? inbox : { id, cluster, vnodes: VNODES }));
}).listen(PORT, HOST);
`;

const JOURNAL = 'store.log';
const FROM_CLIENT = '{"key":"a","value":"mine"}\n';
const BOOKKEEPING = '{"term":7,"votedFor":"node1"}\n';

/** A course folder with that node as its program, but without running nodes. */
async function courseWithProgram(session: 1 | 3) {
  const course = await courseIn(await temporaryFolder(), String(session), '--from-scratch', '--lang', 'ts');
  const target = await findTarget(course);
  const program = { 'server.cjs': SERVER, 'program.json': '{ "start": ["node", "server.cjs"] }' };
  await writeTree(target.code.typescript, program);
  const run = async (command: string) => {
    const { exitCode, stderr } = await dsc(command.split(' '), course);
    expect(exitCode, stderr).toBe(0);
  };
  onTestFinished(() => run('stop'));
  const start = async (flags = '--runtime process') => {
    await run(`start ${session} --from-scratch --yes ${flags}`);
    return (await openStack(target.home))!;
  };
  const journals = () => readTree(join(target.home, 'data')).catch(() => ({}));
  return { ...target, run, start, journals };
}

/** Runs `dsc verify`, with this function in place of the checks. If it throws, that's like Ctrl-C. */
async function verify(course: string, verdict: 'pass' | 'fail', checks = async (_stack: Stack) => {}) {
  const plan = await planVerify({ check: [], live: true }, course);
  const result = madeUpResult(
    [],
    {},
    { session: plan.target.lesson.number, verdict, passed: verdict === 'pass' },
  );
  const judge = async (stack: Stack) => {
    await stack.run([], {}, { fresh: true });
    await stack.writeData('node1', JOURNAL, Buffer.from("the checks' data"));
    await checks(stack);
    return result;
  };
  plan.verify = async (_engine, _plan, { withNodes }) => ({
    result: await withNodes!(judge, { checks: [], hasPassedInVirtualTime: true }),
    failed: undefined,
  });
  await verifySession(new Engine(), plan, {
    signal: new AbortController().signal,
    onEvent() {},
    onResult() {},
  });
}

async function reboot({ home, services }: Stack): Promise<void> {
  for (const name of ['dsc-proxy', ...services]) await new ProcessRuntime(home).kill(name);
}

const pathOf = (node: string) => join(node, JOURNAL);

test('a folder from an older dsc is upgraded only if the learner agrees', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await updateProgress(course, (progress) => {
    progress.dsc = { version: '0.1.0', from: 'unknown' };
  });
  const before = await readTree(course);
  for (const command of ['start 2 --runtime process', 'reset 1']) {
    const { stderr } = await dsc(command.split(' '), course);
    expect(stderr, command).toContain('dsc asks before it upgrades a folder');
  }
  await dsc(['list'], course);
  expect(await readTree(course)).toEqual(before);
});

describe('with processes', () => {
  test("the checks get scratch disks and default settings, and then the learner's nodes are back", async () => {
    const { workspace, start, journals } = await courseWithProgram(3);
    const own = await start('--runtime process --set VNODES=7');
    await own.writeData('node2', JOURNAL, Buffer.from(FROM_CLIENT));
    await commit(workspace);
    const expectRestored = async () => {
      expect(await journals()).toEqual({ [pathOf('node2')]: FROM_CLIENT });
      expect(await own.health('node2', 60_000)).toMatchObject({ vnodes: '7' });
    };

    await verify(workspace, 'fail', async (stack) => {
      await stack.start('node2');
      expect(await stack.readData('node2')).toEqual(new Map());
      expect((await stack.health('node2', 60_000))!.vnodes).not.toBe('7');
    });
    await expectRestored();
    expect(await git(workspace, 'status', '--porcelain'), 'a failure changes nothing that git tracks').toBe(
      '',
    );

    const interrupted = verify(workspace, 'pass', () => Promise.reject(new Error('Ctrl-C')));
    await expect(interrupted).rejects.toThrow('Ctrl-C');
    await expectRestored();
  });

  test("after other code has run, a pass empties the disks only if none of them has a client's data", async () => {
    const { workspace, code, start, journals } = await courseWithProgram(3);
    const own = await start();
    await appendFile(join(code.typescript, 'server.cjs'), '// fixed');
    await own.writeData('node1', JOURNAL, Buffer.from(BOOKKEEPING));
    await own.writeData('node3', JOURNAL, Buffer.from(BOOKKEEPING + FROM_CLIENT));
    const before = await journals();
    await verify(workspace, 'pass');
    expect(await journals()).toEqual(before);

    await own.writeData('node3', JOURNAL, Buffer.from(BOOKKEEPING));
    await verify(workspace, 'pass');
    expect(await journals()).toEqual({});
  });

  test('the data survives a reboot, an edit of the Compose file, and a restart without --wipe', async () => {
    const { workspace, composeFile, run, start, journals } = await courseWithProgram(3);
    const own = await start();
    for (const node of ['node1', 'node2']) await own.writeData(node, JOURNAL, Buffer.from(FROM_CLIENT));
    const before = await journals();

    await reboot(own);
    await run('chaos restart');
    expect(await journals(), 'after a reboot and a restart').toEqual(before);

    await reboot(own);
    await verify(workspace, 'fail');
    expect(await journals(), 'after a reboot and the checks').toEqual(before);

    await appendFile(composeFile, '# edited\n');
    await verify(workspace, 'fail');
    expect(await journals(), 'after an edit and the checks').toEqual(before);

    await run('chaos restart node1');
    await run('chaos restart node2 --wipe');
    expect(await journals()).toEqual({ [pathOf('node1')]: FROM_CLIENT });
  });

  test("a copy of the folder doesn't control the original's nodes, and the checks leave another machine's data alone", async () => {
    const { workspace, home, start } = await courseWithProgram(3);
    const own = await start();
    await own.writeData('node1', JOURNAL, Buffer.from(FROM_CLIENT));
    const copy = await temporaryFolder();
    await cp(workspace, copy, { recursive: true, verbatimSymlinks: true });
    const copied = await findTarget(copy);
    expect(await openStack(copied.home)).toBeUndefined();

    const record = JSON.parse(await readFile(recordFile(home), 'utf8'));
    const fromElsewhere = JSON.stringify({ ...record, folder: 'another-machine' });
    await writeFile(recordFile(copied.home), fromElsewhere);
    await verify(copy, 'pass');
    expect(await readTree(join(copied.home, 'data'))).toEqual({ [pathOf('node1')]: FROM_CLIENT });
    expect(await readFile(recordFile(copied.home), 'utf8')).toBe(fromElsewhere);

    await dsc(['stop'], copy);
    expect(await own.state('node1')).toEqual({ status: 'running' });
    expect(existsSync(join(home, 'data', pathOf('node1')))).toBe(true);
  });

  test('in session 1, the checks use separate nodes once one of yours has a message in its memory', async () => {
    const { workspace, start } = await courseWithProgram(1);
    const node = (await start()).url('node3');
    await fetch(`${node}/message`, { method: 'POST' });
    await verify(workspace, 'fail');
    expect(await (await fetch(`${node}/inbox`)).json()).toEqual(['/message']);
  });

  test("so they do if one of yours doesn't say in time whether it has any", async () => {
    const { workspace, start } = await courseWithProgram(1);
    const own = await start();
    await fetch(`${own.url('node3')}/hang`, { method: 'POST' });
    await verify(workspace, 'fail', async (checked) => expect(checked.project).not.toBe(own.project));
  });
});

describe('in Docker', () => {
  const QUIET = { step() {}, warn() {} };

  test('the checks never delete the volumes that docker compose down has left', async () => {
    const target = await courseWithProgram(3);
    const engine = await MadeUpEngine.start();
    const volume = `${target.project}_node1-data`;
    engine.volumes.set(volume, { [PROJECT_LABEL]: target.project });
    const { nodes } = await prepareNodes(await findTarget(target.workspace), 'docker', QUIET);
    await removeNodes(nodes);
    expect([...engine.volumes.keys()]).toEqual([volume]);
  });

  test("the checks get scratch volumes, and the learner's survive, even after a reboot", async () => {
    const engine = await MadeUpEngine.start();
    const { workspace, start } = await courseWithProgram(3);
    await start('--runtime docker');
    const own = [...engine.volumes].filter(([name]) => name.endsWith('-data'));
    expect(own).toHaveLength(3);
    for (const [, labels] of own) labels.content = 'mine';
    const ownNames = own.map(([name]) => name);
    const mounted = () =>
      [...engine.containers.values()].flatMap(
        ({ definition }) => definition.HostConfig?.Binds?.[0]?.split(':')[0] ?? [],
      );

    engine.reboot();
    const { stack } = (await prepareNodes(await findTarget(workspace), undefined, QUIET)).nodes;
    await stack.lend({});
    await stack.run(stack.services, {}, { fresh: true });
    expect(mounted().sort()).toEqual(ownNames.map((name) => `${name}-dsc-scratch`).sort());
    await stack.restore();
    expect(mounted().sort()).toEqual(ownNames.sort());
    for (const name of ownNames) expect(engine.volumes.get(name)).toHaveProperty('content', 'mine');
  });
});
