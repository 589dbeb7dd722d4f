import type { HttpAnswer, HttpRequest, Route } from '../../shared/http-server.ts';
import { type Reader, retryRead } from '../../shared/retry-read.ts';
import { parseKey, parseValue } from '../key-value.ts';
import type { Change } from './entry.ts';
import { parseAck, SESSION_TOKEN } from './levels.ts';
import { readKey } from './read-key.ts';
import type { Store } from './store.ts';
import { noLeader } from './unavailable.ts';

/** What clients can request from any node: `PUT`, `GET`, and `DELETE` of a key. */
export function clientRoutes(store: Store): Route[] {
  const { nodeId } = store.state;

  // ANCHOR: to-the-leader
  /** Forwards a request to the leader, but only once, so that it can't go around in circles. */
  const forward = (request: HttpRequest): Promise<HttpAnswer> => {
    const { leader } = store.state;
    const by = request.headers['x-forwarded-by'];
    if (by !== undefined) throw noLeader(`${by} thinks that ${nodeId} leads, but it doesn't.`);
    if (leader === null || leader === nodeId) throw noLeader(`${nodeId} has no leader right now.`);
    return store.forwarder.forward(leader, request);
  };
  // ANCHOR_END: to-the-leader

  const change = async (request: HttpRequest, key: string, change: Change): Promise<HttpAnswer> => {
    // @since 5
    const version = await store.protocol.write(key, change, parseAck(request.query));
    // ~ const version = await store.protocol.write(key, change);
    // @end
    if (version === undefined) return forward(request);
    const { value, deleted } = change;
    const body = deleted ? { key, version, servedBy: nodeId } : { key, value, version, servedBy: nodeId };
    // @since 5
    return { status: 200, body, headers: { [SESSION_TOKEN]: String(version) } };
    // ~ return { status: 200, body };
    // @end
  };

  const reader: Reader = {
    readHere: (request) => readKey(store, request),
    forward,
    leader: () => store.state.leader,
    timeoutMs: store.forwarder.timeoutMs,
  };
  const get = (request: HttpRequest) => retryRead(reader, request);

  const put = async (request: HttpRequest) => {
    const key = parseKey(request.params.key ?? '');
    return change(request, key, { value: parseValue(request.body), deleted: false });
  };

  const remove = async (request: HttpRequest) => {
    const key = parseKey(request.params.key ?? '');
    return change(request, key, { value: null, deleted: true });
  };

  return [
    { method: 'GET', path: '/:key', handle: get },
    { method: 'PUT', path: '/:key', handle: put },
    { method: 'DELETE', path: '/:key', handle: remove },
  ];
}
