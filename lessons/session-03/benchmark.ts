import type { Benchmark } from '../../src/verify/authoring.ts';
import { NODES } from '../store/nodes.ts';
import { refusing } from './settings.ts';

export const benchmark: Benchmark = {
  services: NODES,
  settings: refusing,
  per: 'write',
  clients: (context) => ({
    async request(value) {
      const { response } = await context.node('node1').try('PUT', `/key-${value}`, { value });
      return response?.status === 200;
    },
    victim: async () => ({ node: 'node2' }),
  }),
};
