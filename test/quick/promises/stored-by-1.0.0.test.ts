/** What the commands of dsc 1.0.0 stored opens whole. test/fixtures/dsc-1.0.0/record.sh says which ones they were. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import Dockerode from 'dockerode';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { projectName } from '../../../src/course/workspace/workspace.ts';
import { folderIdentity } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { freePorts } from '../../../src/stack/ports.ts';
import { recordFile } from '../../../src/stack/stack-record.ts';
import { readTree } from '../../support/course-fixture.ts';
import { dsc, json } from '../../support/dsc.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { verifyWith } from '../../support/small-program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const SETTINGS = { node1: { MODE: 'ap' }, node2: { MODE: 'ap', RECONCILE_MS: '900' }, node3: { MODE: 'ap' } };

/** Unpacks a course folder, as if it had been made in that place, on this machine, and with ports that are free. */
async function oldCourse(runtime: 'process' | 'docker') {
  const stored = await temporaryFolder();
  await execa('tar', ['xzf', packagePath('test/fixtures/dsc-1.0.0/stored.tar.gz')], { cwd: stored });
  const course = join(stored, runtime);
  const home = join(course, '.dsc');
  const record = await readFile(recordFile(home), 'utf8');
  const { folder, model } = JSON.parse(record);
  const ports = [...new Set(record.match(/(?<=127\.0\.0\.1:)\d+/g))];
  const free = await freePorts(ports.length);
  const inPlace = (text: string) =>
    text
      .replaceAll(folder, folderIdentity(home)!)
      .replaceAll(model.project, projectName(course, 'store'))
      .replace(/\b\d{5}\b/g, (number) => String(free[ports.indexOf(number)] ?? number));
  await writeFile(recordFile(home), inPlace(record));

  const run = async (command: string) => {
    const ended = await dsc(command.split(' '), course);
    expect(ended.exitCode, `${command}: ${ended.stderr}`).toBe(0);
    return ended;
  };
  const read = async (name: string) => {
    const lines = inPlace(await readFile(join(stored, name), 'utf8'))
      .trim()
      .split('\n');
    return lines.map((line) => JSON.parse(line));
  };
  const settings = async () => json<StatusOutput>(await run('status --json')).settings;
  return { stored, course, run, read, settings };
}

/** With that version's containers and volumes in the engine. */
async function oldCourseInDocker() {
  const engine = await MadeUpEngine.start();
  const old = await oldCourse('docker');
  for (const { Name, Labels } of await old.read('volumes.jsonl'))
    engine.volumes.set(Name, { ...Labels, content: 'mine' });
  const docker = new Dockerode();
  for (const definition of await old.read('containers.jsonl'))
    await (await docker.createContainer(definition)).start();
  /** What the nodes have on the volumes that they're running on. */
  const mounted = () =>
    [...engine.containers.values()].flatMap(({ definition }) => {
      const [volume] = definition.HostConfig?.Binds?.[0]?.split(':') ?? [];
      return volume ? (engine.volumes.get(volume)!.content ?? 'nothing') : [];
    });
  return { ...old, engine, mounted };
}

const ALL_MINE = ['mine', 'mine', 'mine'];

test('progress, quizzes, and replays', async () => {
  const { stored, run } = await oldCourse('process');
  const listed = JSON.parse(await readFile(join(stored, 'process-list.json'), 'utf8'));
  expect(JSON.parse((await run('list --json')).stdout.replaceAll(stored, '/home/ann'))).toEqual(listed);
  expect((await run('replay --list')).stdout).toMatch(/session 1 +pass$/);
});

test("grades open, and aren't mixed with this version's", async () => {
  const folder = join((await oldCourse('process')).stored, 'class');
  const before = await readTree(folder);
  const { stderr } = await dsc(['grade', '1', 'submissions/*', '--no-container'], folder);
  expect(stderr).toContain("They're from dsc 1.0.0");
  expect(await readTree(folder)).toEqual(before);
});

test('on processes, the data and the settings stay with their session', async () => {
  const { run, settings } = await oldCourse('process');
  onTestFinished(async () => void (await run('stop')));
  const color = async () => (await run('call node3 GET /color')).stdout;
  await run('chaos restart');
  expect(await color(), 'after a reboot').toContain('green');
  expect((await run('start 4 --yes')).stdout).toContain('with empty data');
  await run('stop');
  await run('start 3 --yes');
  expect(await color()).toContain('green');
  expect(await settings()).toEqual(SETTINGS);
});

describe('in Docker', () => {
  test('running nodes keep their data through the checks, dsc stop, and dsc start', async () => {
    const { course, run, mounted, settings } = await oldCourseInDocker();
    expect(await settings()).toEqual(SETTINGS);
    await verifyWith(course, 'pass');
    expect(mounted()).toEqual(ALL_MINE);
    await run('stop');
    expect((await run('start --yes')).stdout).toContain('with their earlier data');
    expect(mounted()).toEqual(ALL_MINE);
    expect(await settings()).toEqual(SETTINGS);
  });

  test('stopped nodes keep it through another session, until --wipe', async () => {
    const { engine, run, mounted, settings } = await oldCourseInDocker();
    engine.reboot();
    await run('reset 4 --yes');
    await run('start');
    expect(mounted()).not.toContain('mine');
    await run('start 3 --yes');
    expect(mounted()).toEqual(ALL_MINE);
    expect(await settings()).toEqual(SETTINGS);

    await run('start --wipe');
    expect([...engine.volumes.values()].filter(({ content }) => content)).toEqual([]);
    expect(await settings()).toEqual({});
  });
});
