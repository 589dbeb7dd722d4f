import { IncompleteResponse, type Transport } from '../../stack/http.ts';
import { hasHeader } from '../../stack/proxy/headers.ts';
import { DirectRequest } from '../world/exchange.ts';
import type { SimulatedProcess } from '../world/process.ts';
import type { World } from '../world/world.ts';

/**
 * Sends dsc's own requests in the simulated world. They're most of a run's requests, and they skip the streams that a
 * program would expect.
 */
export function transportOf({ network }: World, host: SimulatedProcess): Transport {
  return ({ method, url, body = '', headers = {}, signal }) =>
    new Promise((resolve, reject) => {
      if (signal.aborted) {
        host.after(0, () => reject(signal.reason));
        return;
      }
      const request = {
        method: method.toUpperCase(),
        url: url.pathname + url.search,
        headers: rawHeaders(headers, url),
        body: typeof body === 'string' ? Buffer.from(body) : body,
      };
      let incomplete: IncompleteResponse | undefined;
      const exchange = new DirectRequest(network, host, request, {
        failed: reject,
        responded({ status, headers, body, isStalled }) {
          const response = { status, headers: byName(headers), body };
          if (isStalled) incomplete = new IncompleteResponse(response);
          else resolve(response);
        },
      });
      signal.addEventListener('abort', () => {
        exchange.abandon();
        reject(incomplete ?? signal.reason);
      });
      exchange.send(Number(url.port));
    });
}

/** @returns alternating names and values */
function rawHeaders(headers: Record<string, string>, { port }: URL): string[] {
  const raw: string[] = [];
  for (const [name, value] of Object.entries(headers)) raw.push(name, value);
  if (!hasHeader(raw, 'host')) raw.push('Host', `localhost:${port}`);
  return raw;
}

/** @param raw alternating names and values @returns names in lowercase, and repeated headers joined with commas */
function byName(raw: readonly string[]): Record<string, string> {
  const headers: Record<string, string> = {};
  for (let index = 0; index < raw.length; index += 2) {
    const name = raw[index]!.toLowerCase();
    const value = raw[index + 1]!;
    headers[name] = Object.hasOwn(headers, name) ? `${headers[name]}, ${value}` : value;
  }
  return headers;
}
