import { rm } from 'node:fs/promises';
import { expect, test, vi } from 'vitest';
import { buildMissingBook } from '../../../src/book/mdbook/mdbook.ts';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { findingsIn } from '../../support/doctor-command.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

// Only `atKeyboard` gets this. The real one could download mdBook.
vi.mock('../../../src/book/mdbook/mdbook.ts', async (original) => ({
  ...(await original()),
  renderedBook: () => 'no-such-folder',
  buildMissingBook: vi.fn(),
}));

test('it stops nodes whose record is damaged, but keeps their data', async () => {
  const { course, engine, withData } = await madeUpNodes('3');
  await writeTree(course, { '.dsc/stack.json': '{' });
  expect((await findingsIn(course)).Course!.text).toMatch(/^stopped .*damaged/);
  expect(engine.containers.size).toBe(0);
  expect(withData()).toEqual(['node1', 'node2', 'node3']);
});

test('it points out the containers of a course folder that was deleted', async () => {
  const { course, status } = await madeUpNodes('3');
  const { project } = await status();
  await rm(course, { recursive: true });
  expect((await findingsIn(await temporaryFolder())).Leftovers).toMatchObject({
    text: expect.stringContaining(project),
    fix: expect.stringContaining('dsc stop --all'),
  });
});

test('a problem in the course folder fails the command', async () => {
  const { course, run } = await madeUpNodes('3');
  await writeTree(course, { 'dsc.json': '{' });
  expect(await run('doctor')).toMatchObject({ exitCode: 3, stdout: expect.stringMatching(/✖ Course/) });
});

test("--prepare builds the book, runs our nodes, and says that a machine isn't ready if one part fails", async () => {
  const folder = await temporaryFolder();
  const engine = await MadeUpEngine.start();
  engine.buildError = 'no space left on device';
  vi.stubEnv('DSC_PYTHON', 'no-such-python');
  const { ended, screen } = atKeyboard(['doctor', '--prepare'], folder);
  expect(await ended).toBe(3);
  expect(buildMissingBook).toHaveBeenCalledOnce();
  expect(screen()).toMatch(/✔ Offline +TypeScript, in virtual time and as processes/);
  expect(screen()).toMatch(/✖ Offline +TypeScript, in Docker.*✖ Not ready/s);
});
