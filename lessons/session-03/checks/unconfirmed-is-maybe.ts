import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { repeatUntil } from '../../shared/repeat-until.ts';
import { tooBusy } from '../../shared/too-busy.ts';
import { refusing } from '../settings.ts';
import { Store } from '../store.ts';

const OTHERS = ['node2', 'node3'];
const NOTICED_WITHIN_MS = 1_000;

export const check: Check = {
  id: 'unconfirmed-is-maybe',
  property: 'MODE=cp: a write that too few owners confirmed is a "maybe" (504), neither done nor refused',
  hints: [
    'The owners responded to the first request, and went silent when they got the write. What do you know now?',
    'Look at the end of write: it counts the confirmations and calls canServe again. Why does it return 504 rather than 503?',
  ],
  chapter: 'data-store/05-cap-theorem.md#refuse',
  services: ['node1', 'node2', 'node3'],
  settings: refusing,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('maybe');
    await store.write('node2', key, 'before');
    // No matter how a solution's nodes communicate, the message that replicates a write contains its value.
    const value = context.unique('told-to-nobody');
    const interceptors = await Promise.all(
      OTHERS.map((to) =>
        context.proxy.intercept({ from: 'node1', to, contains: value, action: 'lose-request', times: 0 }),
      ),
    );
    const response = await store.put('node1', key, value, { timeoutMs: context.scaleTimeout(10_000) });
    const caught = async () =>
      (await Promise.all(interceptors.map((interceptor) => interceptor.caught()))).flat().length;
    // If node1 doesn't wait for the other nodes, its response may arrive before its messages leave.
    const until = performance.now() + context.scaleTimeout(NOTICED_WITHIN_MS);
    while ((await caught()) === 0 && performance.now() < until) await context.elapse(20);
    const lost = await caught();
    if (lost === 0 && response.status === 503)
      tooBusy(context, "node1 refused the write, because the other owners didn't respond in time.");
    if (lost === 0) {
      context.inconclusive(
        "No message with the value left node1, so dsc couldn't lose any.",
        'A node reaches its peers only by their URLs in PEERS. The provided code does that.',
      );
    }
    context.expectStatus(response, 504, `PUT /${key} at node1, which reached no other owner,`, {
      status: 200,
      impact: `a write of ${key} is acknowledged, although only node1 has it`,
    });
    context.expectEqual(response.body?.error, 'timeout', 'the error of that PUT');
    await Promise.all(interceptors.map((interceptor) => interceptor.remove()));
    // The write may or may not have happened. But no other value may appear.
    await repeatUntil(
      context,
      'the key can be read again',
      () => store.get('node3', key),
      ({ status, body }) => status === 200 && ['before', value].includes(body.value),
    );
    context.fact(`${lost} messages were lost, and the client was told "maybe"`);
  },
};
