import { join } from 'node:path';
import { expect, test } from 'vitest';
import { firstToExplain } from '../../../src/verify/result.ts';
import { replaceIn } from '../../support/checkout.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("a node's error is shown, even if the check only runs out of time", async () => {
  const course = await courseIn(await temporaryFolder(), '6', '--lang', 'py');
  await dsc(['oncall', '6'], course);
  const folder = join(course, 'on-call', 'session-6');
  await writeTree(folder, {
    'scenario.txt': 'pause alice\nwait 1500ms\nsay bob hello\nwait 2s\nsay bob anyone?\nwait 2s\n',
  });
  const file = join(folder, 'python/chat/connection.py');
  await replaceIn(file, /(send\(broadcast.text\)\n +)(self.heard)/, '$1if self.is_alive: $2');
  const { results } = json<VerifyOutput>(await dsc(['oncall', '6', '--json'], folder));
  expect(firstToExplain(results)?.outcome).toMatchObject({
    kind: 'inconclusive',
    error: {
      message: expect.stringContaining("no attribute 'is_alive'"),
      place: expect.stringContaining(file),
    },
  });
});
