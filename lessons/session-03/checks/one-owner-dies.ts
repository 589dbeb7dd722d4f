import type { Check, Trial } from '../../../src/verify/check.ts';
import { brief } from '../../shared/brief.ts';
import { repeatUntil } from '../../shared/repeat-until.ts';
import { NODES } from '../../store/nodes.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

export const check: Check = {
  id: 'one-owner-dies',
  promise: 'MODE=cp: the store works with one of three owners dead, and refuses requests with two dead',
  hints: [
    'How many of three owners can be missing if you need more than half of them?',
    'Look at canServe: it compares the number of owners that responded, itself included, with the number of all owners of the key.',
  ],
  chapter: 'data-store/05-cap-theorem.md#refuse',
  services: NODES,
  settings: refusing,
  stands:
    'To most bugs, a dead node looks like a cut. But this node comes back with its disk, and has to learn what it missed.',
  async run(trial: Trial) {
    const store = new Store(trial);
    const key = trial.unique('survivor');
    await store.write('node1', key, 1);
    await trial.faults.kill('node3');
    // A node may need a moment to notice that another is dead.
    await repeatUntil(
      trial,
      `PUT /${key} at node2 gets a 200 while one of three owners is dead`,
      () => store.put('node2', key, 2),
      ({ status }) => status === 200,
      { withinMs: 5_000 },
    );
    await store.expectValue('node1', key, 2, 'written while node3 was dead');
    await trial.faults.kill('node2');
    const refused = await store.get('node1', key, { timeoutMs: trial.patience(5_000) });
    trial.expectStatus(refused, 503, `GET /${key} at node1, the last of three owners,`);
    await trial.faults.restart('node3');
    await trial.faults.restart('node2');
    await trial.eventually(
      `node3 returns what was written while it was dead`,
      async () => {
        const response = await store.get('node3', key);
        trial.expect(response.status !== 200 || response.body.value === 2, {
          expected: 'node3 returns 2, the value that was acknowledged last',
          seen: `${response.status} ${brief(response.body)}`,
        });
        return response.status === 200;
      },
      { about: { nodes: ['node3'] } },
    );
    trial.fact('two of three owners went on, one of three refused, and nothing was lost');
  },
};
