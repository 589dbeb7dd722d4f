import { join } from 'node:path';
import { expect, test } from 'vitest';
import { removeLeftovers, temporaryName } from '../../../../../src/machine/files/atomic-write.ts';
import { readTree, writeTree } from '../../../../support/course-fixture.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test("after a crash, only dsc's own temporary copies of a file are removed", async () => {
  const folder = await temporaryFolder();
  const others = {
    'retry.ts': 'mine',
    '.retry.ts.swp': "my editor's",
    [temporaryName('inbox.ts')]: 'in use',
  };
  await writeTree(folder, { ...others, [temporaryName('retry.ts')]: 'half written' });
  await removeLeftovers(join(folder, 'retry.ts'));
  expect(await readTree(folder)).toEqual(others);
});
