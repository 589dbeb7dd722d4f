import { existsSync } from 'node:fs';
import { appendFile, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../src/course/derive/write-solution.ts';
import { stateFolder } from '../../src/course/workspace/workspace.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { DISKS_FOLDER, diskFolder } from '../../src/stack/runtime.ts';
import { readStackRecord } from '../../src/stack/stack-record.ts';
import { leftoversOf, requireEngine, sessionVolumes } from '../support/docker-stack.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../support/dsc.ts';
import type { CallOutput, StatusOutput } from '../support/outputs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const QUICK_CHECK = 'verify --live --only written-anywhere';

/** A course folder with a solved session, and its running nodes. @param options for `dsc start` */
export async function solvedCourse(session: number, options: string) {
  const course = await temporaryFolder();
  const run = (command: string) => dsc(command.split(' '), course);
  onTestFinished(async () => void (await run('stop --wipe')));
  expect(await run(`start ${session} --yes ${options}`)).toMatchObject({ exitCode: 0 });
  await writeSolution(course, session);
  expect(await run('chaos restart all')).toMatchObject({ exitCode: 0 });
  const status = async () => json<StatusOutput>(await run('status --json'));
  const spawn = (command: string) => {
    const words = [packagePath('bin', 'dsc.js'), ...command.split(' ')];
    const child = execa(process.execPath, words, { cwd: course, env: TEST_ENVIRONMENT, reject: false });
    onTestFinished(async () => {
      child.kill();
      await child;
    });
    return child;
  };
  return { course, run, status, spawn };
}

/** Tests that the learner's data and settings outlast the checks, however those end. */
export function ownCluster(runtime: 'process' | 'docker'): void {
  test(`with runtime ${runtime}, data and settings survive a pass, a failure, Ctrl-C, kill -9, and a stop`, async () => {
    const { course, run, status, spawn } = await solvedCourse(3, `--runtime ${runtime} --set VNODES=32`);
    await run('chaos restart node2 --set MODE=ap');
    await expect.poll(async () => (await run('call node1 PUT /mine value:=1')).stderr).toContain('-> 200');
    // Unlike dsc call, this doesn't wait for the checks.
    const keysAt = async (url: string) => {
      const response = await fetch(`${url}/_local`);
      const entries = (await response.json()) as { key: string }[];
      return entries.map(({ key }) => key);
    };
    const keysOfNode1 = async () => keysAt((await status()).nodes[0]!.url);
    const expectAsItWas = async (after: string) => {
      const ask = (request: string) => async () => json<CallOutput>(await run(`call ${request} --json`)).body;
      expect(await status(), after).toMatchObject({
        code: 'yours',
        faults: [],
        settings: { node1: { VNODES: '32' } },
      });
      await expect.poll(ask('node2 GET /health'), { message: after }).toMatchObject({ mode: 'ap' });
      await expect.poll(ask('node1 GET /mine'), { message: after }).toMatchObject({ value: 1 });
      await expect.poll(ask('node1 GET /health'), { message: after }).toMatchObject({ mode: 'cp' });
      expect(await keysOfNode1(), after).toEqual(['mine']);
    };
    const interrupt = async (signal: NodeJS.Signals) => {
      const verify = spawn('verify --live --only bad-day');
      const checksHaveWritten = async () => {
        const { placement } = (await readStackRecord(stateFolder(course)))!;
        return (await keysAt(placement.nodes.node1!)).some((key) => key !== 'mine');
      };
      await expect.poll(checksHaveWritten).toBe(true);
      await expect(keysOfNode1(), "the learner's port is closed").rejects.toThrow('fetch failed');
      expect((await run('status')).stdout).toContain('The checks are using your nodes');
      verify.kill(signal);
      await verify;
    };

    await appendFile(join(course, 'compose/02-store/docker-compose.yml'), '# An edit.\n');
    expect(await run(QUICK_CHECK)).toMatchObject({ exitCode: 0 });
    await expectAsItWas('a pass with a changed Compose file');

    for (const signal of ['SIGINT', 'SIGKILL'] as const) {
      await interrupt(signal);
      await expectAsItWas(signal);
    }

    // Only the learner's nodes have this setting, so code can tell them from the checks'.
    const main = join(course, 'typescript/main.ts');
    const code = await readFile(main, 'utf8');
    await writeFile(main, `if (process.env.VNODES === '32') throw new Error('Unknown record');\n${code}`);
    expect(await run(QUICK_CHECK)).toMatchObject({
      exitCode: 0,
      stderr: expect.stringMatching(/Unknown record.*To start empty.*dsc start session-3 --wipe/s),
    });
    await writeFile(main, `if (process.env.VNODES !== '32') throw new Error('A bug');\n${code}`);
    expect(await run(QUICK_CHECK)).toMatchObject({ exitCode: 1 });
    await expectAsItWas('a failure');

    const { project } = await status();
    await writeFile(main, code);
    await interrupt('SIGKILL');
    expect((await run('stop')).stdout).toContain('They keep their data and settings');
    expect(existsSync(stateFolder(course, diskFolder('scratch')))).toBe(false);
    if (runtime === 'docker')
      expect(await leftoversOf(await requireEngine(), project)).toEqual(sessionVolumes(project, 3));
    expect((await run('start')).stdout).toContain('with their earlier data');
    await expectAsItWas('a stop');

    expect((await run('stop --wipe')).stdout).toContain('Deleted the data and settings');
    if (runtime === 'docker') expect(await leftoversOf(await requireEngine(), project)).toEqual([]);
    expect(await readdir(stateFolder(course, DISKS_FOLDER))).toEqual([]);
  });
}
