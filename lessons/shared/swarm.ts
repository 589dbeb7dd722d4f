/** What deep seeds can turn on in any system's bad day. With other seeds, none of this changes anything. */
import type { CheckContext } from '../../src/verify/authoring.ts';
import { below, oneOf, streamOf } from './rng.ts';

/** Each is longer than a popular time for forgetting something: a minute, ten, an hour, and a day. */
const SILENCES_MS = [2, 15, 120, 2_880].map((minutes) => minutes * 60_000);
const SLOW_SYNCS_MS = [40, 120, 300];
const SLOW_SHARES = [0.02, 0.05, 0.1];
/** A client that hangs up does so within this many ms. */
const HANGS_UP_MS = 30;
/** Characters that take several bytes, that JSON escapes, or that some languages treat as the end of a line. */
const AWKWARD = 'größe "日本語" \\ 🙂\n\u2028';

/** How long a client waits for its next response, ms. Some hang up while the node is still working. */
export function timeoutOf(context: CheckContext, usualMs: number): number {
  const rng = streamOf(context, 'hanging up');
  const hangsUp = context.turnsOn('clients that hang up') && below(rng, 4) === 0;
  return hangsUp ? Math.ceil(HANGS_UP_MS ** rng.random()) : context.scaleTimeout(usualMs);
}

/**
 * A value that begins with this text. Some go on with awkward characters, and a few with a lot of them.
 * @param maxBytes its greatest size as JSON
 */
export function padded(context: CheckContext, text: string, maxBytes: number): string {
  const rng = streamOf(context, 'padding');
  if (!context.turnsOn('large values', 3) || below(rng, 4) > 0) return text;
  const room = maxBytes - Buffer.byteLength(JSON.stringify(`${text} `));
  const times = Math.floor(room / Buffer.byteLength(JSON.stringify(AWKWARD)));
  return times < 1 ? text : `${text} ${AWKWARD.repeat(below(rng, 6) === 0 ? times : 1)}`;
}

/** Lets minutes or days pass, if this run has long silences. @returns how long, ms */
export async function silence(context: CheckContext): Promise<number> {
  if (!context.virtual || !context.turnsOn('long silences')) return 0;
  const ms = oneOf(streamOf(context, 'silence'), SILENCES_MS);
  context.virtual.skip(ms);
  await context.elapse(1); // The nodes wake up first.
  return ms;
}

/**
 * Slows down one of these nodes, or its disk, if this run has such things. A live machine is slow enough as it is.
 * @returns the node whose disk is slow now, if any
 */
export async function slowDown(context: CheckContext, nodes: readonly string[]): Promise<string | undefined> {
  if (!context.virtual) return undefined;
  const rng = streamOf(context, 'slowness');
  if (context.turnsOn('slow nodes', 3)) await context.faults.slow(oneOf(rng, nodes), oneOf(rng, SLOW_SHARES));
  if (!context.turnsOn('slow disks')) return undefined;
  const node = oneOf(rng, nodes);
  context.virtual.slowDisk(node, oneOf(rng, SLOW_SYNCS_MS));
  return node;
}
