import type { Check, CheckContext, NodeResponse } from '../../../src/verify/authoring.ts';
import { NODES, shortTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'says-it-is-there',
  property: 'Every node responds to /health, without asking another node',
  hints: [
    'Does the node start at all? Its output tells you.',
    'GET /health is provided. If it fails, something goes wrong at startup: dsc logs --verbose shows what.',
  ],
  chapter: 'fundamentals/01-what-is-ds.md#partial-failure',
  services: NODES,
  settings: shortTimeouts,
  worthKeeping:
    "/health is provided code; the check distinguishes a node that can't start from one that does something wrong.",
  async run(context: CheckContext) {
    await context.faults.isolate('node1');
    const times: number[] = [];
    for (const name of NODES) {
      const response = await quickestOf(3, () => context.node(name).call('GET', '/health'));
      context.expectStatus(response, 200, `GET /health at ${name}`);
      context.expectEqual(response.body.id, name, `"id" in ${name}'s health`);
      context.expectEqual(response.body.status, 'ok', `"status" in ${name}'s health`);
      context.expect(typeof response.body.role === 'string', {
        expected: `${name}'s health includes its role`,
        seen: JSON.stringify(response.body),
      });
      context.expect(response.ms <= 50 + context.slackMs, {
        expected: `${name} responds to /health within 50 ms`,
        seen: `it took ${Math.round(response.ms)} ms, even allowing for ${Math.round(context.slackMs)} ms of delay on this machine`,
      });
      times.push(response.ms);
    }
    context.fact(`/health took at most ${Math.ceil(Math.max(...times))} ms, even on an isolated node`);
  },
};

/** A single response may be late because the machine was busy. */
async function quickestOf(times: number, ask: () => Promise<NodeResponse>): Promise<NodeResponse> {
  let quickest = await ask();
  for (let n = 1; n < times; n++) {
    const response = await ask();
    if (response.ms < quickest.ms) quickest = response;
  }
  return quickest;
}
