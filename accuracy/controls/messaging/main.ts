// A control for session 1, written from the published contract alone.
//
// Style: web-standard APIs and no classes. Handlers turn a Request into a Response, errors are thrown Responses,
// messages go out through the global fetch with an AbortSignal, and the pauses come from a generator.

import { env } from './env.ts';
import { inbox, receive } from './receive.ts';
import { send } from './send.ts';
import { fields, serve } from './web.ts';

// Node loads its fetch classes on first use. Get that over with now, so that the first /health isn't slow.
await Response.json(null).text();

serve({
  '/health': {
    GET: () =>
      Response.json({
        id: env.id,
        status: 'ok',
        role: 'peer',
        uptimeMs: Math.round(process.uptime() * 1000),
      }),
  },
  '/inbox': { GET: () => Response.json(inbox()) },
  '/message': { POST: async (request) => receive(await fields(request)) },
  '/send': { POST: async (request) => send(await fields(request)) },
});
