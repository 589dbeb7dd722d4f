/** Small steps for those who build a node from scratch. */
import type { Check, CheckContext } from '../../src/verify/authoring.ts';

/** A check that only serves as a step. Its help is its section of the contract, which `order.ts` names. */
export function stageCheck(check: Omit<Check, 'hints' | 'chapter'> & Partial<Pick<Check, 'hints'>>): Check {
  return { hints: ['', ''], chapter: '', ...check, isOnlyStage: true };
}

/** The stages that every session begins with, on the nodes of its own first check. */
export function firstStages({ services, settings = {} }: Check): { check: Check; section: string }[] {
  const listens = stageCheck({
    id: 'listens',
    property: 'A node listens for HTTP requests',
    services,
    settings,
    // Before any check runs, dsc waits for the nodes to respond.
    run: async () => {},
  });
  const health = stageCheck({
    id: 'health',
    property: 'A node responds to /health with its id',
    services,
    settings,
    async run(context: CheckContext) {
      for (const name of services) {
        const response = await context.node(name).call('GET', '/health');
        context.expectStatus(response, 200, 'GET /health');
        context.expectEqual(response.body?.id, name, `"id" in ${name}'s health`);
        context.expectEqual(response.body?.status, 'ok', `"status" in ${name}'s health`);
      }
    },
  });
  return [
    { check: listens, section: 'every-node.md#start' },
    { check: health, section: 'every-node.md#health' },
  ];
}
