import { parseBody } from '../machine/parse-body.ts';
import { FROM_DSC, httpRequest, NoResponse } from './http.ts';

/** The result of a health check. */
export type Health =
  | { ok: true; body: Record<string, unknown> }
  /** `responded` is true if a complete response arrived, but was wrong. `came` says what happened instead. */
  | { ok: false; responded: boolean; reason: string };

/** How much of a wrong response to show, in characters. */
const MAX_SHOWN = 160;

const SILENCE = {
  refused: 'connection refused',
  broken: 'the connection broke',
  aborted: 'interrupted',
} as const;

/**
 * Requests a node's /health, which should return a JSON object with status 200.
 * @param url the node's URL
 * @param clusterId lets a node of another cluster on the same port refuse the request
 */
export async function askHealth(url: string, timeoutMs: number, clusterId?: string): Promise<Health> {
  try {
    const headers = clusterId === undefined ? FROM_DSC : { ...FROM_DSC, 'X-Cluster-Id': clusterId };
    const { status, body } = await httpRequest('GET', `${url}/health`, { headers, timeoutMs });
    const text = body.toString('utf8');
    const parsed = status === 200 ? parseObject(text) : undefined;
    if (parsed) return { ok: true, body: parsed };
    const shown = text.replace(/\s+/g, ' ').trim().slice(0, MAX_SHOWN);
    return { ok: false, responded: true, reason: `${status} ${shown || '(no body)'}` };
  } catch (error) {
    if (!(error instanceof NoResponse)) throw error;
    const reason = error.kind === 'timeout' ? `no response within ${timeoutMs} ms` : SILENCE[error.kind];
    return { ok: false, responded: false, reason: error.arrived ?? reason };
  }
}

function parseObject(text: string): Record<string, unknown> | undefined {
  const value = parseBody(text);
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject ? (value as Record<string, unknown>) : undefined;
}
