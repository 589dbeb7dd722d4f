/** What deep seeds can turn on in any system's bad day. With other seeds, none of this changes anything. */
import type { Trial } from '../../src/verify/authoring.ts';
import { below, oneOf, streamOf } from './dice.ts';

/** Each is longer than a popular time for forgetting something: a minute, ten, an hour, and a day. */
const SILENCES_MS = [2, 15, 120, 2_880].map((minutes) => minutes * 60_000);
const SLOW_SYNCS_MS = [40, 120, 300];
const SLOW_SHARES = [0.02, 0.05, 0.1];
/** A client that hangs up does so within this many ms. */
const HANGS_UP_MS = 30;
/** Characters that take several bytes, that JSON escapes, or that some languages treat as the end of a line. */
const AWKWARD = 'größe "日本語" \\ 🙂\n\u2028';

/** How long a client waits for its next response, ms. Some hang up while the node is still working. */
export function timeoutOf(trial: Trial, usualMs: number): number {
  const dice = streamOf(trial, 'hanging up');
  const hangsUp = trial.turnsOn('clients that hang up') && below(dice, 4) === 0;
  return hangsUp ? Math.ceil(HANGS_UP_MS ** dice.random()) : trial.patience(usualMs);
}

/**
 * A value that begins with this text. Some go on with awkward characters, and a few with a lot of them.
 * @param maxBytes its greatest size as JSON
 */
export function padded(trial: Trial, text: string, maxBytes: number): string {
  const dice = streamOf(trial, 'padding');
  if (!trial.turnsOn('large values', 3) || below(dice, 4) > 0) return text;
  const room = maxBytes - Buffer.byteLength(JSON.stringify(`${text} `));
  const times = Math.floor(room / Buffer.byteLength(JSON.stringify(AWKWARD)));
  return times < 1 ? text : `${text} ${AWKWARD.repeat(below(dice, 6) === 0 ? times : 1)}`;
}

/** Lets minutes or days pass, if this run has long silences. @returns how long, ms */
export async function silence(trial: Trial): Promise<number> {
  if (!trial.virtual || !trial.turnsOn('long silences')) return 0;
  const ms = oneOf(streamOf(trial, 'silence'), SILENCES_MS);
  trial.virtual.skip(ms);
  await trial.elapse(1); // The nodes wake up first.
  return ms;
}

/**
 * Slows down one of these nodes, or its disk, if this run has such things. A live machine is slow enough as it is.
 * @returns the node whose disk is slow now, if any
 */
export async function slowDown(trial: Trial, nodes: readonly string[]): Promise<string | undefined> {
  if (!trial.virtual) return undefined;
  const dice = streamOf(trial, 'slowness');
  if (trial.turnsOn('slow nodes', 3)) await trial.faults.slow(oneOf(dice, nodes), oneOf(dice, SLOW_SHARES));
  if (!trial.turnsOn('slow disks')) return undefined;
  const node = oneOf(dice, nodes);
  trial.virtual.slowDisk(node, oneOf(dice, SLOW_SYNCS_MS));
  return node;
}
