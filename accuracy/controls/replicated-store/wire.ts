import { type IncomingMessage, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { peerHeaders, type Reply } from '../store-shared/http.ts';
import { PEERS } from './settings.ts';

type Call = { method: string; path: string; body?: unknown; headers?: Record<string, string> };

export function pick(message: IncomingMessage, ...names: string[]): Record<string, string> {
  return Object.fromEntries(
    names.filter((name) => name in message.headers).map((name) => [name, String(message.headers[name])]),
  );
}

/** Resolves to null without a full response. Unlike fetch, it leaves a path such as `/%2E%2E` alone. */
export async function call(
  node: string,
  { method, path, body, headers }: Call,
  ms: number,
): Promise<Reply | null> {
  const url = new URL(PEERS.get(node) ?? '');
  const options = {
    method,
    path: url.pathname.replace(/\/$/, '') + path,
    headers: { ...peerHeaders(), ...headers },
  };
  const outgoing = request(url, options);
  const timer = setTimeout(() => outgoing.destroy(new Error('No response.')), ms);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      outgoing.on('response', resolve).on('error', reject).end(JSON.stringify(body));
    });
    const kept = pick(response, 'x-session-token', 'retry-after');
    return { status: response.statusCode ?? 500, headers: kept, body: await json(response) };
  } catch {
    return null;
  } finally {
    clearTimeout(timer);
  }
}
