/** What live screens remember about safety rules, across restarts, wipes, checks, and each other. */
import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { SafetyWatch, savedViolations } from '../../../../../src/observe/live/safety-watch.ts';
import type { Stack } from '../../../../../src/stack/stack.ts';
import type { NodeHistory } from '../../../../../src/stack/stack-record.ts';
import { systemNamed } from '../../../../../src/systems/systems.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const BOTH_LED = 'node1 and node2 both led in term 1.';
const all = (at: number) => ({ node1: at, node2: at, node3: at });

async function cluster(changes: Partial<Stack> = {}) {
  const history: NodeHistory = { startedAt: all(1), wipedAt: {}, code: {} };
  const stack = {
    home: await temporaryFolder(),
    services: Object.keys(history.startedAt),
    history: async () => history,
    isReplacedByHand: async () => false,
    ...changes,
  } as Stack;
  /** @returns a function that shows a new screen the leaders of term 1 at a moment, and returns its sentences */
  const screen = () => {
    const watch = new SafetyWatch(stack, 'consensus');
    return async (at: number, ...leaders: string[]) => {
      const nodes = leaders.map((name) => ({ name, role: 'leader', term: 1 }));
      return (await watch.add({ nodes }, at)).map(({ text }) => text);
    };
  };
  return { stack, history, screen, see: screen() };
}

test('leaders that never coexist are marked on every screen, until all nodes have been restarted', async () => {
  const { stack, history, screen, see } = await cluster();
  const other = screen();
  await other(9, 'node2');
  expect(await see(10, 'node1')).toEqual([]);
  expect(await see(20, 'node2')).toEqual([BOTH_LED]);
  expect(await other(21, 'node3')).toEqual([BOTH_LED]);
  Object.assign(history.startedAt, { node1: 30, node2: 30 });
  expect(await screen()(31)).toEqual([BOTH_LED]);
  expect(await savedViolations(stack)).toEqual([{ rule: 'one-leader', at: 20, text: BOTH_LED }]);
  history.startedAt.node3 = 40;
  expect([await see(41, 'node3'), await other(41, 'node3'), await savedViolations(stack)]).toEqual([
    [],
    [],
    [],
  ]);
});

test.each<[string, Partial<NodeHistory>, string[]]>([
  ['a restart of all nodes', {}, [BOTH_LED]],
  ['new code', { code: { node1: 'fixed' } }, []],
  ['a wipe of all nodes', { wipedAt: all(14) }, []],
  ['wipes of one node after the other', { wipedAt: { node1: 12, node2: 13, node3: 14 } }, []],
  [
    'a wipe of one node',
    { wipedAt: { ...all(0.5), node3: 14 } },
    [`${BOTH_LED} The data of node3 had been wiped, and after that, even correct code can do this.`],
  ],
])('what a claim means after %s', async (_, change, sentences) => {
  const { history, see } = await cluster();
  await see(10, 'node1');
  Object.assign(history, { startedAt: all(15) }, change);
  expect(await see(20, 'node2')).toEqual(sentences);
});

test("a line from before a node's last start claims nothing, because it can be from a check", async () => {
  const { history, see } = await cluster();
  history.startedAt = all(15);
  await see(10, 'node1');
  expect(await see(20, 'node2')).toEqual([]);
});

test.each<[string, Partial<Stack>]>([
  ['the checks have the nodes', { history: async () => undefined }],
  ['docker compose has replaced them', { isReplacedByHand: async () => true }],
])('nothing is marked if %s', async (_, changes) => {
  const { see } = await cluster(changes);
  expect(await see(10, 'node1', 'node2')).toEqual([]);
});

test('nodes that were started by hand are marked only while they disagree', async () => {
  const { see } = await cluster({ isByHand: true });
  await see(10, 'node1');
  expect([await see(20, 'node2'), await see(30, 'node1', 'node2'), await see(40)]).toEqual([
    [],
    [BOTH_LED],
    [],
  ]);
});

test.each(['store', 'consensus'])('the rules of %s lead to sections of the book', async (system) => {
  for (const chapter of Object.values(systemNamed(system).safety!.chapters)) {
    const [page = '', anchor] = chapter.split('#');
    expect(await readFile(packagePath('book/src', page), 'utf8')).toContain(`{ #${anchor} }`);
  }
});
