import type { CheckContext } from '../../src/verify/authoring.ts';

/** How long a request takes to reach its handler on an idle machine, ms. */
const ARRIVES_MS = 100;

/** Posts a request that takes a while, and closes the connection once the node has begun to work on it. */
export async function postAndHangUp(
  context: CheckContext,
  node: string,
  path: string,
  body: unknown,
): Promise<void> {
  const client = context.node(node);
  const hangUp = new AbortController();
  const posting = client.try('POST', path, body, { hangUp: hangUp.signal });
  await context.elapse(context.scaleTimeout(ARRIVES_MS));
  // Even a slow node has received that request once it responds to a later one.
  await client.call('GET', '/health');
  hangUp.abort();
  await posting;
}
