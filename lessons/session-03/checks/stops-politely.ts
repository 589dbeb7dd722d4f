import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectPoliteEnd } from '../../shared/polite-end.ts';
import { NODES } from '../../store/nodes.ts';
import { available } from '../settings.ts';
import { Store } from '../store.ts';

export const check: Check = {
  id: 'stops-politely',
  property: 'After a SIGTERM, a node exits cleanly within 2 s, and everything it acknowledged is still there',
  hints: [
    'What does a node have to finish before it can exit?',
    'The provided program stops the loop that compares the copies, and closes the log. What in your code could hold it up?',
  ],
  chapter: 'promises/every-node.md#stopping',
  live: 'a real process gets a real signal',
  services: NODES,
  settings: available,
  async run(context: CheckContext) {
    const store = new Store(context);
    const key = context.unique('polite');
    await store.write('node3', key, 'kept');
    const ms = await expectPoliteEnd(context, 'node3');
    await context.faults.restart('node3');
    await context.faults.isolate('node3');
    await store.expectValue(
      'node3',
      key,
      'kept',
      'acknowledged before the stop, and read while only node3 can be reached',
    );
    context.fact(`exited ${ms} ms after the SIGTERM, and nothing was lost`);
  },
};
