import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { CROWD } from '../message-model.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

/** No attempt ends while the check runs, so its verdict doesn't depend on how fast a node is, ms. */
const NEVER_MS = 600_000;

/** Few enough connections at once for the shortest backlog that servers have. */
const BATCH = 5;

export const check = stageCheck({
  id: 'many-at-once',
  property: `A node can wait for ${CROWD} replies at once`,
  hints: [
    'How many requests can your program have under way before the next one has to wait?',
    "Look for a pool with a limit: your HTTP client's connections, or your server's threads.",
  ],
  services: NODES,
  settings: { ...shortTimeouts, ATTEMPT_TIMEOUT_MS: String(NEVER_MS) },
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const held = await context.proxy.intercept({
      from: 'node1',
      to: 'node2',
      path: '/message',
      action: 'hold-request',
      times: CROWD,
    });
    const sends: Promise<unknown>[] = [];
    let underWay = 0;
    const haveAllLeft = async () => {
      underWay = (await held.caught()).length;
      return underWay >= sends.length;
    };
    while (sends.length < CROWD) {
      for (let n = 0; n < BATCH; n++)
        sends.push(messages.deliver('node1', 'node2', 'echo', sends.length, NEVER_MS));
      await context.eventually(
        `node1 sends ${sends.length} messages without waiting for a reply`,
        haveAllLeft,
        {
          seen: () => `it has sent ${underWay}`,
        },
      );
    }
    await messages.deliver('node1', 'node3', 'echo', 'in between');
    await held.release();
    await Promise.all(sends);
  },
});
