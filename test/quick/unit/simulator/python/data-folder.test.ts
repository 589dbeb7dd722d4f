import { closeSync, openSync, readFileSync, renameSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { DataFolder } from '../../../../../src/simulator/python/data-folder.ts';
import { Disk } from '../../../../../src/simulator/world/disk.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

let disk: Disk;
let parent: string;

beforeEach(async () => {
  disk = new Disk(() => 0.5);
  parent = await temporaryFolder();
});

const inodeOf = (path: string) => String(statSync(path, { bigint: true }).ino);
const start = () => new DataFolder(disk, '/data/node1', { parent, inodeOf });

/** Syncs a file, as `os.fsync` does in a simulated program. */
function sync(data: DataFolder, file: string): void {
  const { ino, size } = statSync(join(data.path, file), { bigint: true });
  data.sync(String(ino), Number(size))();
}

/** Stops the process, and cuts the power of its machine. @returns the files that a new process finds */
function crash(data: DataFolder): Record<string, string> {
  data.close();
  disk.crash('/data/node1');
  return Object.fromEntries([...disk.below('/data/node1')].map(([name, file]) => [name, `${file.content}`]));
}

test('a crash leaves what was synced', () => {
  const data = start();
  const log = openSync(join(data.path, 'log'), 'a');
  writeSync(log, 'one');
  sync(data, 'log');
  writeSync(log, 'two');
  closeSync(log);
  writeFileSync(join(data.path, 'new'), 'never synced');
  expect(crash(data)).toEqual({ log: 'one', new: '' });
});

test('a process that ends without a crash leaves everything, and the next one finds it', () => {
  const data = start();
  writeFileSync(join(data.path, 'log'), 'one');
  data.close();
  expect(readFileSync(join(start().path, 'log'), 'utf8')).toBe('one');
});

test('a renamed file survives a crash only if it was synced', () => {
  const data = start();
  for (const name of ['safe', 'unsafe']) {
    writeFileSync(join(data.path, name), 'old');
    sync(data, name);
    writeFileSync(join(data.path, `${name}.tmp`), 'new');
    if (name === 'safe') sync(data, `${name}.tmp`);
    renameSync(join(data.path, `${name}.tmp`), join(data.path, name));
  }
  expect(crash(data)).toEqual({ safe: 'new', unsafe: '' });
});

test('a file that was overwritten without a sync has its old content after a crash', () => {
  const data = start();
  writeFileSync(join(data.path, 'state'), 'term 1');
  sync(data, 'state');
  writeFileSync(join(data.path, 'state'), 'term 2');
  expect(crash(data)).toEqual({ state: 'term 1' });
});
