import type { CheckContext, NodeResponse } from '../../src/verify/authoring.ts';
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
  context: CheckContext,
  node: string,
  [method, path, body, status, error]: BadRequest,
): Promise<NodeResponse> {
  const isRaw = typeof body === 'string' || Buffer.isBuffer(body);
  const content = body === undefined ? 'without a body' : `with ${brief(isRaw ? String(body) : body)}`;
  const what = `${method} ${path.slice(0, 30)} ${content} at ${node}`;
  const client = context.node(node);
  const response = await (isRaw
    ? client.call(method, path, undefined, { raw: body })
    : client.call(method, path, body));
  context.expectStatus(response, status, what);
  if (error !== undefined) context.expectEqual(response.body?.error, error, `the error of ${what}`);
  return response;
}

/** Sends a body of more than 1 MiB. The node must refuse it, but it may hang up instead of reading on. */
export async function expectTooLarge(
  context: CheckContext,
  node: string,
  path: string,
  body = {},
  method = 'POST',
): Promise<void> {
  const raw = JSON.stringify({ ...body, data: 'x'.repeat(1024 * 1024) });
  const client = context.node(node);
  const { response, silence } = await client.try(method, path, undefined, { raw });
  if (silence?.kind === 'broken') return;
  // If it's silent again, `call` knows whether to blame the node or the machine.
  const refusal = response ?? (await client.call(method, path, undefined, { raw }));
  context.expectStatus(refusal, 413, `${method} ${path} with more than 1 MiB`);
  context.expectEqual(refusal.body?.error, 'too_large', 'the error');
}

/** Expects a 404 for an unknown path, and a 405 for a DELETE of this one, which supports GET. */
export async function expectRoutes(context: CheckContext, node: string, path: string): Promise<void> {
  await expectExplained(context, node, ['GET', '/nowhere', undefined, 404, 'not_found']);
  const { headers } = await expectExplained(context, node, [
    'DELETE',
    path,
    undefined,
    405,
    'method_not_allowed',
  ]);
  context.expect(/\bGET\b/.test(headers.allow ?? ''), {
    expected: 'a 405 has an Allow header that names GET',
    seen: `Allow: ${headers.allow ?? '(none)'}`,
  });
}

/** Expects each of these paths to refuse a POST whose body isn't a JSON object. */
export async function expectObjectsOnly(context: CheckContext, node: string, paths: string[]): Promise<void> {
  for (const path of paths) {
    for (const body of ['{"data":', 'hello', undefined])
      await expectExplained(context, node, ['POST', path, body, 400, 'bad_json']);
    await expectExplained(context, node, ['POST', path, [1], 400, 'bad_request']);
  }
}

/** Like `expectRefused`, and the response must have a message, which names this field. */
export async function expectExplained(
  context: CheckContext,
  node: string,
  request: BadRequest,
  field = '',
): Promise<NodeResponse> {
  const response = await expectRefused(context, node, request);
  context.expect(typeof response.body?.message === 'string' && response.body.message.includes(field), {
    expected: `the message says what's wrong${field && ` and names the field "${field}"`}`,
    seen: JSON.stringify(response.body),
  });
  return response;
}
