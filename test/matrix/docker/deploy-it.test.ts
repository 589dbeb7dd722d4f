/** Follows the code blocks of each chapter's "Deploy it", in order. */
import { readFile, realpath, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { piecesOf } from '../../../src/book/pages/page.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { checkDeployment } from '../../../src/session/deployment.ts';
import { findDockerProject, findTarget } from '../../../src/session/session-target.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import type { StartOutput, StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

/** The queue's last observation takes a minute. */
const POLL = { interval: 1_000, timeout: 120_000 };

/** Long election timeouts keep the leader from changing on a busy machine. */
const COMPOSE_ENVIRONMENT = { ...TEST_ENVIRONMENT, ELECTION_MIN_MS: '3000', ELECTION_MAX_MS: '6000' };

const VOLUMES = /^volumes:$/gm;
const END_OF_PEERS = /(?<=PEERS: .*)$/gm;

test('the queue gets a fourth worker, and the next session removes a stack that was left running', async () => {
  const reader = await follow(2, 'ts');
  await reader.edit(VOLUMES, reader.nextBlock());
  await reader.deploy();
  await reader.playUntilCleanup();
  expect(await dsc(['start', '3'], reader.target.workspace)).toMatchObject({ exitCode: 0 });
  expect(await findDockerProject(reader.target)).toBeUndefined();
  await reader.cleanUp();
});

test("the store gets a fourth node, which hasn't joined until the others know it", async () => {
  const reader = await follow(5, 'py');
  const peer = reader.nextBlock();
  await reader.edit(VOLUMES, reader.nextBlock());
  const { composeFile } = reader.target;
  await execa({ cwd: dirname(composeFile), env: COMPOSE_ENVIRONMENT })`docker compose up --build --detach`;
  const line =
    (await readFile(composeFile, 'utf8')).split('\n').findIndex((text) => text.includes('PEERS:')) + 1;
  const status = async () => (await dsc(['status'], reader.target.workspace)).stdout;
  await expect.poll(status, POLL).toContain(`line ${line}, node1: node4=http://node4:8080`);
  await reader.edit(/(?<=NODE_ID: node[123]\n.*PEERS: .*)$/gm, peer);
  await reader.deploy();
  await reader.playUntilCleanup();
  await reader.cleanUp();
});

test('the chat gets a third server', async () => {
  const reader = await follow(7, 'py');
  await reader.edit(END_OF_PEERS, reader.nextBlock());
  await reader.edit(VOLUMES, reader.nextBlock());
  await reader.deploy();
  const chat = (command = '') => dscInTerminal(command.split(' ').slice(2), reader.target.workspace);

  const [asAlice, asBob] = reader.nextCommands();
  const alice = chat(asAlice);
  let bob = chat(asBob);
  await alice.shown('bob is here');
  alice.type('hello\r');
  await bob.shown('alice: hello');
  bob.type('\x03');
  await alice.shown('bob is gone');
  alice.type('still there?\r');
  await alice.shown('#2');

  const [restart = '', comeBack] = reader.nextCommands();
  await reader.run(restart);
  bob = chat(comeBack);
  for (const line of reader.nextBlock().split('\n')) await bob.shown(line);
  bob.type('\x03');

  bob = chat(reader.nextCommands()[0]);
  await bob.shown('you are in');
  bob.type('anyone here?\r');
  await bob.shown(reader.nextBlock());
  for (const person of [alice, bob]) person.type('\x03');
  await reader.cleanUp();
});

test('Raft gets two more nodes', async () => {
  const reader = await follow(10, 'ts');
  await reader.edit(`${reader.nextBlock()}\n`, '');
  await reader.edit(/\$\{MORE_PEERS:-\}/g, reader.nextBlock());
  await reader.deploy();
  await reader.playUntilCleanup();
  await reader.cleanUp();
});

test("a project's learner hears that the guided course's nodes have the ports", async () => {
  const course = await temporaryFolder();
  const start = (...more: string[]) => dsc(['start', '5', '--runtime', 'process', '--yes', ...more], course);
  onTestFinished(async () => void (await dsc(['stop'], course)));
  const { nodes } = json<StartOutput>(await start('--json'));
  await start('--from-scratch');
  vi.stubEnv('NODE1_PORT', new URL(nodes.node1!).port);
  onTestFinished(() => void vi.unstubAllEnvs());
  const project = await findTarget(join(course, 'from-scratch'));
  await dsc(['stop'], project.workspace);
  expect(await checkDeployment(project)).toEqual({
    state: 'ports-in-use',
    folders: [await realpath(course)],
  });
});

/** A learner who has solved a session, and has stopped dsc's nodes. */
async function follow(session: number, language: string) {
  const workspace = await temporaryFolder();
  const start = ['start', String(session), '--lang', language, '--runtime', 'process', '--yes'];
  onTestFinished(async () => void (await dsc(['stop', '--wipe'], workspace)));
  expect(await dsc(start, workspace)).toMatchObject({ exitCode: 0 });
  await writeSolution(workspace, session);
  const target = await findTarget(workspace);
  const { lesson, composeFile } = target;
  const state = async () => (await checkDeployment(target)).state;
  expect(await state()).toBe('ports-in-use');
  await dsc(['stop'], workspace);
  expect(await state()).toBe('not-started');

  const blocks = await readBlocks(lesson.chapters.at(-1)!);
  let cwd = workspace;
  /** The node for each placeholder, such as `<leader>`. */
  let roles: Record<string, string | undefined> | undefined;
  const nextBlock = () =>
    blocks
      .shift()!
      .code.trimEnd()
      .replace(/<([a-z ]+)>/g, (_, role) => roles![role]!);
  const nextCommands = () => nextBlock().replace(/^\$ /gm, '').split('\n');

  async function run(command: string): Promise<string> {
    const [program = '', ...words] = command.replaceAll('"', '').split(' ');
    if (program === 'docker') return (await execa(program, words, { cwd, env: COMPOSE_ENVIRONMENT })).stdout;
    const result = await dsc(words.slice(1), cwd);
    expect(result, command).toMatchObject({ exitCode: 0 });
    if (words[1] === 'status' && !lesson.withoutLeader) await waitForLeader();
    return result.stdout;
  }

  async function waitForLeader(): Promise<void> {
    const allFollowOneNode = async () => {
      const { nodes } = json<StatusOutput>(await dsc(['status', '--json'], cwd));
      const running = nodes.filter(({ state }) => state.status === 'running');
      const leader = running.find(({ name }) => running.every(({ health }) => health?.leader === name));
      const followers = running.filter((node) => node !== leader).map(({ name }) => name);
      if (leader)
        roles ??= { leader: leader.name, follower: followers.at(-1), 'other follower': followers[0] };
      return leader !== undefined;
    };
    await expect.poll(allFollowOneNode, POLL).toBe(true);
  }

  return {
    target,
    nextBlock,
    nextCommands,
    run,
    async edit(old: string | RegExp, replacement: string) {
      const text = await readFile(composeFile, 'utf8');

      await writeFile(
        composeFile,
        text.replaceAll(old, () => replacement),
      );
    },
    async deploy() {
      const [cd = '', up = '', status = ''] = nextCommands();
      cwd = join(cwd, cd.slice('cd '.length));
      await run(up);
      await expect.poll(() => run(status), POLL).toContain('marked as done');
    },
    /** If the chapter shows output, the block's last command is repeated until it prints that. */
    async playUntilCleanup() {
      while (blocks.length > 1) {
        const commands = nextCommands();
        const shown = blocks[0]!.info === 'text' ? commands.pop() : undefined;
        for (const command of commands) await run(command);
        if (shown) await expect.poll(() => run(shown), POLL).toBe(nextBlock());
      }
    },
    /** Afterward, the step stays done, and dsc works even if the edit isn't undone. */
    async cleanUp() {
      for (const command of nextCommands()) await run(command);
      expect(blocks).toEqual([]);
      expect(await state()).toBe('done');
      const started = await dsc(start, workspace);
      expect(started).toMatchObject({ exitCode: 0, stdout: expect.not.stringContaining('ignored') });
      expect(await dsc(['verify'], workspace)).toMatchObject({ exitCode: 0 });
    },
  };
}

async function readBlocks(page: string) {
  const text = await readFile(packagePath('book', 'src', page), 'utf8');
  const [section] = /\{ #deploy-it \}.*?\n### /s.exec(text)!;
  return piecesOf(section).filter((piece) => piece.kind === 'fence');
}
