import { expect, test } from 'vitest';
import { MAX_BYTES } from '../../../../../src/machine/files/newest-lines.ts';
import { LOG_WAS_CUT } from '../../../../../src/stack/cut-log.ts';
import { DockerLogArchive } from '../../../../../src/stack/docker/log-archive.ts';
import { readTree, writeTree } from '../../../../support/course-fixture.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const line = (text: string) => ({ stamp: '2026-01-31T14:02:11.000000000Z', text });

test('a full archive keeps its newest lines and says so, and the others keep growing', async () => {
  const archive = new DockerLogArchive(await temporaryFolder());
  const long = line('x'.repeat(MAX_BYTES));
  await archive.add('node1', [long, line('first')]);
  await archive.add('node1', [long, line('second')]);
  await archive.add('node2', [line('first')]);
  await archive.add('node1', [line('third')]);
  await archive.add('node2', [line('second')]);
  const [heading, ...kept] = await archive.read('node1');
  expect(heading).toEqual({ stamp: new Date(0).toISOString(), text: expect.stringContaining(LOG_WAS_CUT) });
  expect(kept).toEqual([line('second'), line('third')]);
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
