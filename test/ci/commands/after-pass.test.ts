/** The loop's steps after a pass, and what Enter does to the nodes' data. */
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { runDsc } from '../../../src/cli/loop/foreground.ts';
import { readProgress, sessionProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { checkDeployment } from '../../../src/session/deployment.ts';
import { afterPass } from '../../support/after-pass.ts';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { courseWithData } from '../../support/course-with-data.ts';
import { dsc, json } from '../../support/dsc.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { letChecksPass } from '../../support/passing-checks.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';

// The real one starts a process in the test runner's own terminal.
vi.mock('../../../src/cli/loop/foreground.ts', async (original) => ({
  ...(await original()),
  runDsc: vi.fn(),
}));

// The real one needs Docker Compose.
vi.mock('../../../src/session/deployment.ts');

// No check runs here, so nothing needs threads.
vi.mock('../../../src/verify/pool/workers.ts');

const RING = 'typescript/store/partitioned/ring.ts';

const commandsRun = () => vi.mocked(runDsc).mock.calls.map(([words]) => words.join(' '));
const stepsDone = async (course: string) => (await readProgress(course)).sessions[3]!.stepsDone;
const status = async (course: string) => json<StatusOutput>(await dsc(['status', '--json'], course));

beforeEach(() => {
  vi.mocked(runDsc).mockReset().mockResolvedValue(0);
});

test('after dsc stop, Enter starts the nodes with their data and settings, and says so', async () => {
  const { course, hasData } = await courseWithData('--set', 'MODE=ap');
  await dsc(['stop'], course);
  const { enter } = await afterPass(course);
  expect(await enter()).toContain('with their earlier data');
  expect(hasData()).toBe(true);
  expect((await status(course)).settings.node1).toEqual({ MODE: 'ap' });
});

test('Enter undoes faults, and keeps the data', async () => {
  const { course, hasData } = await courseWithData();
  await dsc(['chaos', 'kill', 'node2'], course);
  await dsc(['chaos', 'isolate', 'node3'], course);
  const { enter } = await afterPass(course);
  expect(await enter()).toContain('any faults are undone');
  const { nodes, faults } = await status(course);
  expect(nodes[1]!.state.status).toBe('running');
  expect(faults).toEqual([]);
  expect(hasData()).toBe(true);
});

test("Enter replaces nodes that run our solution with the learner's, as it says", async () => {
  const { course } = await courseWithData('--solution');
  const { shows, enter } = await afterPass(course);
  await shows('Enter first replaces the running nodes with ones that run your code');
  await enter();
  expect((await status(course)).code).toBe('yours');
});

test('in "deploy it", Enter stops only the nodes that have its ports, and keeps their data', async () => {
  const mine = await madeUpNodes('2');
  const inTheWay = await madeUpNodes('3', mine.engine);
  await updateProgress(mine.course, (progress) => {
    sessionProgress(progress, 2).stepsDone = 2;
  });
  vi.mocked(checkDeployment).mockResolvedValue({ state: 'ports-in-use', folders: [inTheWay.course] });
  const { shows, enter } = await afterPass(mine.course);
  await shows('have the ports that Compose needs');
  expect(await enter()).toContain('Stopped the nodes. They keep their data, unless they ran our solution.');
  expect((await inTheWay.run('status')).exitCode).not.toBe(0);
  expect((await mine.run('status')).exitCode).toBe(0);
  expect(mine.withData()).toEqual(expect.arrayContaining(['broker', 'node2']));
});

test('a step is done once its commands succeed, and the arrows skip a step or go back', async () => {
  const { course } = await courseWithData();
  const { shows, press, enter } = await afterPass(course);
  vi.mocked(runDsc).mockResolvedValueOnce(1);
  await enter();
  expect(commandsRun()).toEqual(['call node1 PUT /apple value=red']);
  expect(await stepsDone(course)).toBeUndefined();

  await enter();
  expect(commandsRun().at(-1)).toBe('call node2 GET /_owner/apple');
  await shows('[break it]');
  press(KEYS.right);
  await shows('[quiz]');
  await enter();
  expect(commandsRun().at(-1)).toBe('quiz');
  await shows('[on call]');
  await enter();
  expect(commandsRun().at(-1)).toBe('oncall session-3');
  expect(await stepsDone(course), "the incident isn't solved").toBe(3);

  for (const step of ['[quiz]', '[break it]']) {
    press(KEYS.left);
    await shows(step);
  }
  press(KEYS.right);
  await shows('[quiz]');
  expect(await stepsDone(course), 'going back loses nothing').toBe(3);

  for (const step of ['[on call]', 'Enter start session 4']) {
    press(KEYS.right);
    await shows(step);
  }
  await enter();
  expect(commandsRun().at(-1)).toBe('start session-4');
});

test('the loop reuses a pass until the code changes, or the learner presses c', async () => {
  const { course } = await courseWithData();
  const verify = letChecksPass();
  const visit = async () => {
    const loop = atKeyboard([], course);
    await loop.shows('Steps:');
    return loop;
  };
  const quit = async ({ press, ended }: ReturnType<typeof atKeyboard>) => {
    press('q');
    await ended;
  };

  await quit(await visit());
  const second = await visit();
  expect(verify).toHaveBeenCalledTimes(1);
  second.press('c');
  await expect.poll(() => verify).toHaveBeenCalledTimes(2);
  await quit(second);

  await appendFile(join(course, RING), '// edited\n');
  await quit(await visit());
  expect(verify).toHaveBeenCalledTimes(3);
});
