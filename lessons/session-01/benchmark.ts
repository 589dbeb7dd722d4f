import type { Benchmark } from '../../src/verify/authoring.ts';
import { Messages } from './messages.ts';
import { NODES } from './settings.ts';

export const benchmark: Benchmark = {
  services: NODES,
  per: 'send',
  clients: (context) => ({
    request: async (number) =>
      (await new Messages(context).send('node1', 'node2', 'echo', number)).status === 200,
    victim: async () => ({ node: 'node2', isNeeded: true }),
  }),
};
