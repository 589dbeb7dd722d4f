import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectPoliteEnd } from '../../shared/polite-end.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

/** Shorter than the time that a node has to exit, ms. */
const WORK_MS = 300;

export const check: Check = {
  id: 'stops-politely',
  property: 'After a SIGTERM, a node finishes the work in progress and exits cleanly within 2 s',
  hints: [
    "What does a node have to finish after the signal, and what doesn't it have to wait for?",
    'The provided main calls stop(). Is there a timer, a loop, or an endless retry in your code that nothing stops?',
  ],
  chapter: 'promises/every-node.md#stopping',
  live: 'a real process gets a real signal',
  services: NODES,
  settings: shortTimeouts,
  worthKeeping: "the code that stops a node is given; the check finds learners' code that keeps it alive.",
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const begun = { id: context.unique('begun'), type: 'slow', data: { ms: WORK_MS } };
    const responding = context
      .node('node3')
      .try('POST', '/message', { from: 'node1', to: 'node3', ...begun });
    const seen = async () => (await messages.inbox('node3')).some(({ id }) => id === begun.id);
    const inProgress = await Promise.race([
      context.eventually('node3 is handling the message', seen),
      // Some solutions add a message to the inbox only after handling it.
      responding.then(() => false),
    ]);
    const ms = await expectPoliteEnd(context, 'node3');
    const { response } = await responding;
    context.expect(!inProgress || response?.status === 200, {
      expected: `before it exits, node3 responds to the message it's working on, which takes ${WORK_MS} ms`,
      seen: response ? `${response.status} ${JSON.stringify(response.body)}` : 'it closed the connection',
      about: { nodes: ['node3'] },
    });
    await context.faults.restart('node3');
    await messages.deliver('node1', 'node3', 'echo', { mark: context.unique('after') });
    context.fact(
      `node3 finished its work, exited ${ms} ms after the SIGTERM, and responds again after the restart`,
    );
  },
};
