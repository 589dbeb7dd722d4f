import type { HttpAnswer, HttpRequest } from '../../shared/http-server.ts';
import { parseKey } from '../key-value.ts';
import { found } from './found.ts';
import { parseLevel, parseToken, SESSION_TOKEN } from './levels.ts';
import type { Store } from './store.ts';

/**
 * Handles `GET` of a key, at the consistency level that the client asks for.
 *
 * @returns undefined if only the leader can respond
 */
export async function readKey(store: Store, request: HttpRequest): Promise<HttpAnswer | undefined> {
  const key = parseKey(request.params.key ?? '');
  const level = parseLevel(request.query);
  const token = parseToken(request.headers[SESSION_TOKEN.toLowerCase()]);
  const held = await store.protocol.read(key, level, token);
  if (held === undefined) return undefined;
  // The current commit index covers the value that was read, so the client will never see an older one.
  const headers = { [SESSION_TOKEN]: String(Math.max(token, store.keyValues.commitIndex)) };
  return { ...found(key, held, store.state.nodeId), headers };
}
