import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'any-failure',
  property: 'A node also tries again after a 5xx, or after half a response',
  hints: [
    'The peer began to respond, but no reply arrived. Does that attempt count as failed?',
    "Try again after any status of 500 or higher. The attempt's time limit has to cover the whole body, too.",
  ],
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    const statuses = [500, 503];
    context.proxy.respondAs('node2', () => ({
      status: statuses.shift() ?? 500,
      body: { error: 'internal', message: 'Not now.' },
    }));
    for (const action of ['fake-peer', 'stall-response'] as const) {
      const mark = context.unique('failing');
      await context.proxy.intercept({ from: 'node1', to: 'node2', contains: mark, action, times: 2 });
      const { reply } = await messages.deliver('node1', 'node2', 'echo', mark);
      context.expectEqual(reply, mark, 'the reply after two failed attempts');
    }
    await messages.requireTraffic('node1', 'node2');
  },
});
