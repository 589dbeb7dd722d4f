import type { NodeResponse, Trial } from '../../src/verify/check.ts';
import { brief } from './brief.ts';

/**
 * An invalid request, and the status and error that it must get. If the body is a string or a Buffer, it's
 * sent unchanged, and anything else is sent as JSON.
 */
export type BadRequest = readonly [
  method: string,
  path: string,
  body: unknown,
  status: number | number[],
  error?: string,
];

/** Sends a bad request, which the node must refuse. Returns the response. */
export async function expectRefused(
  trial: Trial,
  node: string,
  [method, path, body, status, error]: BadRequest,
): Promise<NodeResponse> {
  const isRaw = typeof body === 'string' || Buffer.isBuffer(body);
  const content = body === undefined ? 'without a body' : `with ${brief(isRaw ? String(body) : body)}`;
  const what = `${method} ${path.slice(0, 30)} ${content} at ${node}`;
  const client = trial.node(node);
  const response = await (isRaw
    ? client.call(method, path, undefined, { raw: body })
    : client.call(method, path, body));
  trial.expectStatus(response, status, what);
  if (error !== undefined) trial.expectEqual(response.body?.error, error, `the error of ${what}`);
  return response;
}

/** Posts this body with more than 1 MiB of `data`. The node must refuse it, but it may hang up instead of reading on. */
export async function expectTooLarge(trial: Trial, node: string, path: string, body = {}): Promise<void> {
  const raw = JSON.stringify({ ...body, data: 'x'.repeat(1024 * 1024) });
  const { response } = await trial.node(node).try('POST', path, undefined, { raw });
  if (!response) return;
  trial.expectStatus(response, 413, `POST ${path} with more than 1 MiB`);
  trial.expectEqual(response.body?.error, 'too_large', 'the error');
}
