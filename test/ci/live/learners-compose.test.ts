import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { freePorts } from '../../../src/stack/ports.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { processesBelow } from '../../support/processes-below.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const START = ['start', 'session-6', '--runtime', 'process', '--yes'];

/** The environment of a workspace's nodes. */
async function variablesOf(workspace: string): Promise<string[]> {
  const pids = processesBelow(workspace);
  const environments = pids.map(async (pid) => (await readFile(`/proc/${pid}/environ`, 'utf8')).split('\0'));
  return (await Promise.all(environments)).flat();
}

test("the nodes use the learner's Compose file and .env, and dsc names the lines that it ignores", async () => {
  const workspace = join(await temporaryFolder(), 'course');
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  // A variable of the shell would be kept as a setting, and override the one in .env.
  const env = { CHAT1_PORT: undefined };
  expect((await dsc([...START, '--dir', workspace], '/tmp', env)).exitCode).toBe(0);
  const [port] = await freePorts(1);
  const folder = join(workspace, 'compose', '03-chat');
  await appendFile(
    join(folder, '.env'),
    `CHAT1_PORT=${port}\nHEARTBEAT_MS=50\nCHAT1_PROT=1\nPRESENCE_TIMEOUT_MS=60\n`,
  );
  const compose = await readFile(join(folder, 'docker-compose.yml'), 'utf8');
  const edited = compose
    .replace('pids_limit: 512', 'pids_limit: 64\n  restart: always')
    .replaceAll(/PEERS: .*/g, '$&,chat3=http://127.0.0.1:1')
    .replace('NODE_ID: chat2', 'NODE_ID: chat2\n      MINE: "7"');
  await writeFile(join(folder, 'docker-compose.yml'), edited);

  // `dsc verify` uses the new file, but with the settings that its checks need.
  const shell = { ...env, PRESENCE_TIMEOUT_MS: '70' };
  const verified = await dsc(['verify', '--live', '--only', 'line-opens'], workspace, shell);
  expect(verified.stderr).toContain(
    '.env:6: "HEARTBEAT_MS=50" is ignored: the checks need HEARTBEAT_MS=3000.',
  );
  expect(verified.stderr).toMatch(/need\s+PRESENCE_TIMEOUT_MS=10000/);
  expect(verified.stderr.match(/(?<=need\s+PEERS=)\w+/g)).toEqual(['chat2', 'chat1']);
  const { nodes } = json<StatusOutput>(await dsc(['status', '--json'], workspace));
  expect(nodes[0]).toMatchObject({ url: `http://127.0.0.1:${port}`, state: { status: 'running' } });
  expect(await variablesOf(workspace)).toEqual(expect.arrayContaining(['HEARTBEAT_MS=50', 'MINE=7']));

  const started = await dsc(START, workspace, env);
  expect(started.stdout).toContain(`http://127.0.0.1:${port}`);
  expect(started.stdout).toMatch(
    /docker-compose\.yml:10: "pids_limit: 64" is ignored: it works only in containers/,
  );
  expect(started.stdout).toContain('"restart: always" is ignored');
  expect(started.stdout).toContain('.env:7: "CHAT1_PROT=1" is ignored');

  await writeFile(join(folder, 'docker-compose.yml'), edited.replace('ports:', 'prots:'));
  const refused = await dsc(START, workspace);
  expect(refused).toMatchObject({
    exitCode: 2,
    stderr: expect.stringMatching(/docker-compose\.yml:\d+: .*prots/),
  });
  const running = processesBelow(workspace);
  expect(running).toHaveLength(3);

  await writeSolution(workspace, 6);
  expect(await dsc(['verify', '--live', '--only', 'line-opens'], workspace)).toMatchObject({
    exitCode: 0,
    stderr: expect.stringMatching(/prots.*original/s),
  });
  expect(processesBelow(workspace)).toEqual(running);
});

test('a cloned course folder can be verified', async () => {
  const folder = await temporaryFolder();
  const [course, clone] = [join(folder, 'course'), join(folder, 'clone')];
  expect((await dsc([...START, '--dir', course], '/tmp')).exitCode).toBe(0);
  expect((await dsc(['stop'], course)).exitCode).toBe(0);
  await writeSolution(course, 6);
  const git = (...words: string[]) =>
    execa('git', ['-c', 'user.name=a', '-c', 'user.email=a@b', ...words], { cwd: course });
  await git('init', '--quiet');
  await git('add', '.');
  await git('commit', '--quiet', '--message', 'Session 6');
  await git('clone', '--quiet', course, clone);
  const verified = await dsc(['verify', '--runtime', 'process', '--only', 'line-opens'], clone);
  expect(verified).toMatchObject({ exitCode: 0, stderr: expect.not.stringContaining('✖') });
  expect(processesBelow(clone)).toEqual([]);
});
