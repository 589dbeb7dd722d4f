/** Unpacks what the commands of dsc 1.0.0 stored. test/fixtures/dsc-1.0.0/record.sh says which ones they were. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import Dockerode from 'dockerode';
import { execa } from 'execa';
import { expect } from 'vitest';
import { projectName } from '../../src/course/workspace/workspace.ts';
import { folderIdentity } from '../../src/machine/files/files.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { freePorts } from '../../src/stack/ports.ts';
import { recordFile } from '../../src/stack/stack-record.ts';
import { dsc, json } from './dsc.ts';
import { MadeUpEngine } from './made-up-engine.ts';
import type { StatusOutput } from './outputs.ts';
import { temporaryFolder } from './temporary-folder.ts';

export const SETTINGS = {
  node1: { MODE: 'ap' },
  node2: { MODE: 'ap', RECONCILE_MS: '900' },
  node3: { MODE: 'ap' },
};
export const ALL_MINE = ['mine', 'mine', 'mine'];

/** Unpacks a course folder, as if it had been made in that place, on this machine, and with ports that are free. */
export async function oldCourse(runtime: 'process' | 'docker') {
  const stored = await unpack('1.0.0');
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

  return commandsIn(stored, course, inPlace);
}

/** The same, after dsc 1.2.0 has used its shared disk. See test/fixtures/dsc-1.2.0/record.sh. */
export async function laterCourse(runtime: 'process' | 'docker') {
  const stored = await unpack('1.2.0');
  const course = join(stored, runtime);
  const note = join(course, '.dsc/disks/compose.json');
  const folder = folderIdentity(join(course, '.dsc'));
  await writeFile(note, JSON.stringify({ ...JSON.parse(await readFile(note, 'utf8')), folder }));
  return commandsIn(stored, course, (text) =>
    text.replaceAll(/dsc-[\da-f]+-store/g, projectName(course, 'store')),
  );
}

async function unpack(version: string): Promise<string> {
  const stored = await temporaryFolder();
  await execa('tar', ['xzf', packagePath(`test/fixtures/dsc-${version}/stored.tar.gz`)], { cwd: stored });
  return stored;
}

function commandsIn(stored: string, course: string, inPlace: (text: string) => string) {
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
export async function oldCourseInDocker(version: '1.0.0' | '1.2.0' = '1.0.0') {
  const engine = await MadeUpEngine.start();
  const old = await (version === '1.0.0' ? oldCourse : laterCourse)('docker');
  for (const { Name, Labels } of await old.read('volumes.jsonl'))
    engine.volumes.set(Name, { ...Labels, ...(!Name.endsWith('session-4') && { content: 'mine' }) });
  const docker = new Dockerode();
  for (const definition of version === '1.0.0' ? await old.read('containers.jsonl') : [])
    await (await docker.createContainer(definition)).start();
  /** What the nodes have on the volumes that they're running on. */
  const mounted = () =>
    [...engine.containers.values()].flatMap(({ definition }) => {
      const [volume] = definition.HostConfig?.Binds?.[0]?.split(':') ?? [];
      return volume ? (engine.volumes.get(volume)!.content ?? 'nothing') : [];
    });
  return { ...old, engine, mounted };
}
