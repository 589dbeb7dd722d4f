import { expect, test } from 'vitest';
import {
  atMoment,
  fragmentOf,
  lastMessage,
  parseFragment,
  type SharedMoment,
} from '../../../../../src/web/player/shared-moment.ts';
import { everythingIn, readSetup, runTo } from '../../../../support/page-cluster.ts';

const MOMENT: SharedMoment = {
  seed: 52,
  at: 2_500,
  actions: [
    { at: 2_100, do: 'partition', args: ['node1', 'node2,node3'] },
    { at: 2_200, do: 'call', args: 'node2 POST /command {"key": "a&b", "value": "50 % + ü"}'.split(' ') },
    { at: 2_300, do: 'heal', args: [] },
  ],
  after: '41-2489.37',
};

test('a link has everything that a moment depends on', () => {
  expect(parseFragment(fragmentOf('cluster-old-leader', MOMENT))).toEqual(MOMENT);
});

test('people can read what a link leads to', () => {
  const [partition] = MOMENT.actions;
  expect(fragmentOf('cluster-old-leader', { ...MOMENT, actions: [partition!] })).toBe(
    'cluster-old-leader&seed=52&at=2500&do=2100+partition+node1+node2,node3&after=41-2489.37',
  );
});

test.each([
  '',
  'cluster-old-leader&seed=52&a',
  'x&seed=52&at=soon',
  'x&seed=1&at=2&do=kill+node1',
  'x&at=%2',
])('a damaged link leads nowhere: "%s"', (fragment) => expect(parseFragment(fragment)).toBeUndefined());

test('the setup is as the reader changed it, and another run ends with another message', async () => {
  const setup = await readSetup('old-leader');
  const run = await runTo(setup, 2_050);
  await run.act({ do: 'kill', args: ['node2'] });
  await run.goTo(2_600);
  const own = run.actions.filter((action) => !setup.actions.includes(action));
  expect(own).toHaveLength(1);
  const told = atMoment(setup, { ...MOMENT, at: run.now, actions: own });
  const again = await runTo(told, told.begin);
  expect(everythingIn(again)).toBe(everythingIn(run));
  const changed = { ...told, plan: { ...told.plan, seed: 53 } };
  expect(lastMessage((await runTo(changed, told.begin)).model)).not.toBe(lastMessage(run.model));
});
