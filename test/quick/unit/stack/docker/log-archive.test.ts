import { expect, test } from 'vitest';
import { MAX_BYTES } from '../../../../../src/machine/files/newest-lines.ts';
import { DockerLogArchive } from '../../../../../src/stack/docker/log-archive.ts';
import { readTree, writeTree } from '../../../../support/course-fixture.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const line = (text: string) => ({ stamp: '2026-01-31T14:02:11.000000000Z', text });

test("a node's archive starts over once it's too large, and the others keep growing", async () => {
  const archive = new DockerLogArchive(await temporaryFolder());
  await archive.add('node1', [line('x'.repeat(MAX_BYTES))]);
  await archive.add('node2', [line('first')]);
  await archive.add('node1', [line('second')]);
  await archive.add('node2', [line('second')]);
  expect(await archive.read('node1')).toEqual([line('second')]);
  expect(await archive.read('node2')).toEqual([line('first'), line('second')]);
});

test("clearing the archive leaves the stack's other files", async () => {
  const home = await temporaryFolder();
  await writeTree(home, { 'stack.json': '{}' });
  const archive = new DockerLogArchive(home);
  await archive.add('node1', [line('first')]);
  await archive.clear();
  expect(await readTree(home)).toEqual({ 'stack.json': '{}' });
});
