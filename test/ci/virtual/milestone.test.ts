import { expect, test } from 'vitest';
import { dsc } from '../../support/dsc.ts';
import { projectFolder, writeMilestone } from '../../support/projects.ts';

test("a project's milestone is announced as soon as its stages pass", async () => {
  const { course, program } = await projectFolder(4, 'typescript');
  const verify = async () => (await dsc(['verify', '--simulated'], course)).stdout;
  expect(await verify()).not.toContain('See it live');
  await writeMilestone(program, 'typescript');
  expect(await verify()).toMatch(
    /Stage 8 of.*Stages 1 to 7 pass, so your nodes elect a leader.*dsc start session-4.*dsc chaos kill-leader/s,
  );
});
