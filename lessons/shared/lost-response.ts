import { type CheckContext, type Hints, withHints } from '../../src/verify/authoring.ts';

const RESPONSE_IS_LOST: Hints = [
  'The follower forwarded this write, and got no response. Can it know whether the leader has carried it out?',
  '',
];

/**
 * The leader carries out a write, but its response gets lost on the way to the follower that forwarded it.
 * @param path the path of a new key
 */
export async function expectMaybeWhenLost(
  context: CheckContext,
  follower: string,
  leader: string,
  path: string,
): Promise<void> {
  const interceptor = await context.proxy.intercept({
    from: follower,
    to: leader,
    path,
    action: 'lose-response',
    times: 1,
  });
  const response = await context.node(follower).call('PUT', path, { value: 1 });
  const caught = await interceptor.caught();
  await interceptor.remove();
  // If the follower didn't forward it, another node might be the leader by now.
  if (caught.length === 0) return;
  await withHints(RESPONSE_IS_LOST, () =>
    context.expectStatus(
      response,
      504,
      `PUT ${path}, which ${follower} forwarded to ${leader}, whose response got lost,`,
    ),
  );
}
