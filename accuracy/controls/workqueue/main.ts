// A control for session 2, written from the published contract alone.
//
// Style: event sourcing with synchronous file calls. The broker's state is a pure reducer folded over a journal, and
// one timer drives all leases and pauses. Each role is a module that's imported on demand, and everything that waits
// is canceled through an AbortSignal.

import { env } from './env.ts';
import { type Route, serve } from './server.ts';

const GRACE_MS = 1500;

const role = process.argv[3];
const shutdown = new AbortController();
const stopping = shutdown.signal;

const health: Route = [
  'GET',
  /^\/health$/,
  () => [200, { id: env.id, status: 'ok', role, uptimeMs: Math.round(process.uptime() * 1000) }],
];

async function play(): Promise<unknown> {
  if (role === 'broker') {
    const { brokerRoutes } = await import('./broker.ts');
    return serve([health, ...brokerRoutes(stopping)], stopping);
  }
  if (role === 'worker' || role === 'producer') {
    const { run } = role === 'worker' ? await import('./worker.ts') : await import('./producer.ts');
    return Promise.all([serve([health], stopping), run(stopping)]);
  }
  console.error('Usage: node main.ts workqueue broker|worker|producer');
  process.exit(2);
}

function stop(): void {
  shutdown.abort();
  // A task that takes longer goes to another worker when its lease runs out.
  setTimeout(() => process.exit(0), GRACE_MS);
}

process.on('SIGTERM', stop).on('SIGINT', stop);
play().then(() => process.exit(0));
