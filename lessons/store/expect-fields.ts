import type { Trial } from '../../src/verify/authoring.ts';

/** Sends a request, such as `GET /_ring`. The body of its response must have these fields, and can have others. */
export async function expectFields(
  trial: Trial,
  node: string,
  request: string,
  fields: Record<string, unknown>,
  { body, status = 200 }: { body?: unknown; status?: number } = {},
): Promise<void> {
  const [method, path] = request.split(' ') as [string, string];
  const response = await trial.node(node).call(method, path, body);
  trial.expectStatus(response, status, `${request} at ${node}`);
  for (const [name, value] of Object.entries(fields))
    trial.expectEqual(response.body?.[name], value, `"${name}" in ${node}'s response to ${request}`);
}
