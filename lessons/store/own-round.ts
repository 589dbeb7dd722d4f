import type { CheckContext } from '../../src/verify/authoring.ts';
import { UNAVAILABLE } from '../shared/repeat-until.ts';
import { KeyValues } from './key-values.ts';
import { without } from './nodes.ts';

/** Enough for a read to arrive, and for its messages to leave, ms. */
const MOMENT_MS = 30;

/**
 * Expects a node to ask the others after each read has arrived, even if it has no such key. Responses to earlier
 * messages say nothing about what has happened since.
 */
export async function expectOwnRound(
  context: CheckContext,
  from: string,
  level: 'strong' | 'quorum',
): Promise<void> {
  const key = context.unique('late');
  await new KeyValues(context).write(from, key, 'old');
  const interceptors = await Promise.all(
    without(from).map((to) => context.proxy.intercept({ from, to, action: 'hold-response', times: 0 })),
  );
  const read = (key: string) => context.node(from).try('GET', `/${key}?consistency=${level}`);
  const first = read(key);
  await context.elapse(MOMENT_MS);
  for (const to of without(from)) await context.faults.cut(from, to);
  const reads = Promise.all([first, read(key), read(`${key}-missing`)]);
  await context.elapse(MOMENT_MS);
  await Promise.all(interceptors.map((interceptor) => interceptor.release()));
  const [, second, missing] = await reads;
  const where = `at ${from}, whose messages have reached no other node since the read arrived,`;
  const stale = `${from} is cut off, but serves a ${level} read, which could be stale`;
  if (second.response)
    context.expectStatus(second.response, UNAVAILABLE, `a ${level} read ${where}`, {
      status: 200,
      impact: stale,
    });
  if (missing.response)
    context.expectStatus(missing.response, UNAVAILABLE, `a ${level} read of a missing key ${where}`);
  await context.faults.heal();
}
