import { expect, test } from 'vitest';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { SEND, scenarioOf } from '../../support/scenario-command.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("if what a step waits for never happens, the run doesn't count as a success", async () => {
  const play = await scenarioOf('wait for message node2 node3');
  expect(await play()).toMatchObject({
    exitCode: 5,
    stdout: expect.stringContaining('a message that never came'),
  });
});

test("a wrong line, and a file that doesn't exist, are explained", async () => {
  const play = await scenarioOf(SEND, 'kill node9');
  expect(await play()).toMatchObject({ exitCode: 2, stderr: expect.stringMatching(/steps\.txt.*2.*node9/s) });
  const course = await courseIn(await temporaryFolder(), '1');
  expect((await dsc(['scenario', 'nothing.txt'], course)).stderr).toContain('no file called nothing.txt');
});
