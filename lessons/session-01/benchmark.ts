import type { Benchmark } from '../../src/verify/authoring.ts';
import { Messages } from './messages.ts';
import { NODES } from './settings.ts';

export const benchmark: Benchmark = {
  services: NODES,
  per: 'send',
  clients: (trial) => ({
    request: async (number) =>
      (await new Messages(trial).send('node1', 'node2', 'echo', number)).status === 200,
    victim: async () => ({ node: 'node2', isNeeded: true }),
  }),
};
