import type { Benchmark } from '../../src/verify/authoring.ts';

const ASK_EVERY_MS = 25;

/** A task is served once a worker has completed it. */
export const benchmark: Benchmark = {
  services: ['broker', 'worker1', 'worker2', 'worker3'],
  per: 'task',
  clients: (context) => ({
    async request(number) {
      const [broker, id] = [context.node('broker'), `task-${number}`];
      let { response } = await broker.try('POST', '/task', { id, data: null });
      while (['pending', 'processing'].includes(response?.body?.status)) {
        await context.elapse(ASK_EVERY_MS);
        ({ response } = await broker.try('GET', `/task/${id}`));
      }
      return response?.body?.status === 'completed';
    },
    victim: async () => ({ node: 'broker', isNeeded: true }),
  }),
};
