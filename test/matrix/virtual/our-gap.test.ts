/** A dsc whose simulator doesn't know something that our own solutions use, as can happen on a later Node. */
import { appendFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { ExitCode } from '../../../src/machine/user-error.ts';
import { TESTED_NODE } from '../../../src/verify/virtual/our-gap.ts';
import { copyCheckout, replaceIn } from '../../support/checkout.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dscIn, type Run } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let checkout: string;
beforeAll(async () => {
  checkout = await copyCheckout();
  // Session 3's ring and the package ws both call createHash.
  await replaceIn(join(checkout, 'src/simulator/node/boundary.ts'), 'create\\\\w+', '');
  return () => rm(checkout, { recursive: true });
});

const printed = ({ stdout, stderr }: Run) => `${stdout} ${stderr}`.replace(/\s+/g, ' ');

test.for([
  'verify 3 --solution --simulated',
  'verify 7 two-servers-one-room --solution --simulated',
  'simulate 7 --solution',
])("dsc %s says that it's our fault, and which Node works", async (command) => {
  const run = await dscIn(checkout, [...command.split(' '), '--lang', 'ts'], checkout);
  expect(printed(run)).toContain(
    `On Node.js ${process.versions.node}, dsc's own code uses crypto.createHash`,
  );
  expect(printed(run)).toMatch(new RegExp(`our fault.*use Node.js ${TESTED_NODE}`));
  expect(printed(run)).not.toMatch(/do without|Your code uses/);
  expect(run.exitCode).toBe(ExitCode.inconclusive);
});

test("in a session whose solution doesn't use it, it's the learner's line", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeSolution(course, 1);
  const line = "import { createHash } from 'node:crypto'; createHash('md5');\n";
  await appendFile(join(course, 'typescript/messaging/inbox.ts'), line);
  const run = await dscIn(checkout, ['verify', '--simulated'], course);
  expect(printed(run)).toMatch(/Change messaging\/inbox.ts:\d+ to do without crypto.createHash/);
  expect(printed(run)).not.toContain('our fault');
});
