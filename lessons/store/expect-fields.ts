import type { CheckContext } from '../../src/verify/authoring.ts';

/** Sends a request, such as `GET /_ring`. The body of its response must have these fields, and can have others. */
export async function expectFields(
  context: CheckContext,
  node: string,
  request: string,
  fields: Record<string, unknown>,
  { body, status = 200 }: { body?: unknown; status?: number } = {},
): Promise<void> {
  const [method, path] = request.split(' ') as [string, string];
  const response = await context.node(node).call(method, path, body);
  context.expectStatus(response, status, `${request} at ${node}`);
  for (const [name, value] of Object.entries(fields))
    context.expectEqual(response.body?.[name], value, `"${name}" in ${node}'s response to ${request}`);
}
