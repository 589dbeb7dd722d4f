import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const settings = { ...longTimeouts, LEASE_MS: '900' } as const;
/** Longer than the check, ms. */
const WORK_MS = 600_000;

export const check = stageCheck({
  id: 'keeps-extending',
  property: 'A worker keeps extending its lease, even after an extension has failed',
  services: ['broker', 'worker1'],
  settings,
  timeLimits: ['LEASE_MS'],
  async run(context: CheckContext) {
    const id = context.unique('long');
    const extensions = { from: 'worker1', to: 'broker', path: `/task/${id}/extend` };
    context.proxy.respondAs('broker', () => ({
      status: 500,
      body: { error: 'internal', message: 'Not now.' },
    }));
    await context.proxy.intercept({ ...extensions, action: 'fake-peer', times: 1 });
    await new Queue(context, settings).add({ op: 'sleep', ms: WORK_MS }, id);

    let count = 0;
    await context.eventually(
      `worker1 extends its lease of ${id}, and does so again after a 500`,
      async () => {
        count = (await context.proxy.messages(extensions)).length;
        return count >= 2;
      },
      { seen: () => (count === 0 ? 'it sent no extension' : 'it sent only one'), about: { values: [id] } },
    );
  },
});
