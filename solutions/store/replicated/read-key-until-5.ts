import type { HttpAnswer, HttpRequest } from '../../shared/http-server.ts';
import { parseKey } from '../key-value.ts';
import { found } from './found.ts';
import type { Store } from './store.ts';

/**
 * Handles `GET` of a key.
 *
 * @returns undefined if this node doesn't lead, because only the leader can respond
 */
export async function readKey(store: Store, request: HttpRequest): Promise<HttpAnswer | undefined> {
  const key = parseKey(request.params.key ?? '');
  const held = await store.protocol.read(key);
  if (held === undefined) return undefined;
  return found(key, held, store.state.nodeId);
}
