import { createHash, timingSafeEqual } from 'node:crypto';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { readBody } from './deliver.ts';
import type { Network } from './network.ts';
import { CALL_PATH, type Call, PROCEDURES } from './procedures.ts';

/** Nobody but dsc has the token, so the arguments aren't checked. */
const BY_PATH = new Map<string | undefined, (call: Call, ...args: never[]) => unknown>(
  Object.entries(PROCEDURES).map(([name, procedure]) => [CALL_PATH + name, procedure]),
);

/**
 * Serves `PROCEDURES`. A request's body is the list of arguments, and the response is `{ result }` or `{ error }`.
 * @param token the bearer token that callers must send
 * @returns a server that isn't listening yet
 */
export function createControl(network: Network, token: string): Server {
  return createServer(async (request, response) => {
    const gone = new AbortController();
    response.on('close', () => gone.abort('gone'));
    response.on('error', () => response.destroy());
    const send = (status: number, body: { result: unknown } | { error: string }) => {
      if (response.destroyed) return;
      response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body));
    };
    if (!isAuthorized(request, token)) return send(401, { error: 'The token is missing or wrong.' });
    const procedure = BY_PATH.get(request.url);
    if (!procedure) return send(404, { error: "There's no such procedure." });
    try {
      const args: never[] = JSON.parse((await readBody(request)).toString());
      send(200, { result: await procedure({ network, signal: gone.signal }, ...args) });
    } catch (error) {
      send(500, { error: String(error) });
    }
  });
}

/** Compares digests in constant time, so that the timing reveals neither the token's text nor its length. */
function isAuthorized(request: IncomingMessage, token: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(request.headers.authorization ?? ''), digest(`Bearer ${token}`));
}
