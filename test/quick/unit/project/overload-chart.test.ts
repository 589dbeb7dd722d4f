import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Input } from '../../../../solutions/consensus/inputs.ts';
import { packagePath } from '../../../../src/machine/package-root.ts';
import { replaceIn } from '../../../support/checkout.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

type Core = typeof import('../../../../solutions/consensus/core.ts');

const NODES = ['node1', 'node2', 'node3'];
const SECONDS = 10;
const ONE_WAY_MS = 20;
const HEARTBEAT_MS = 100;
const WRITE_EVERY_MS = 20;
/** Keeps writes from arriving in the same millisecond as heartbeats and responses. */
const FIRST_WRITE_MS = 7;

/** Runs three cores on a perfect network, and counts the leader's requests in each second. */
function requestsPerSecond({ createState, step }: Core): number[] {
  const peersOf = (id: string) => NODES.filter((other) => other !== id);
  const nodes = new Map(
    NODES.map((id) => [id, createState(id, peersOf(id), { currentTerm: 0, votedFor: null, log: [] })]),
  );
  const due = new Map<number, (() => void)[]>();
  const counts: number[] = [];
  let requests = 0;
  let now = 0;
  const onArrival = (work: () => void) =>
    due.set(now + ONE_WAY_MS, [...(due.get(now + ONE_WAY_MS) ?? []), work]);
  const toLeader = (input: Input) => {
    for (const sent of step(nodes.get('node1')!, input).send) {
      requests += 1;
      onArrival(() => {
        const { reply } = step(nodes.get(sent.to)!, { type: 'request', message: sent });
        onArrival(() => toLeader({ type: 'response', sent, message: reply! }));
      });
    }
  };
  toLeader({ type: 'electionTimeout' });
  for (now = 1; now <= SECONDS * 1000; now++) {
    for (const work of due.get(now) ?? []) work();
    if (now % HEARTBEAT_MS === 0) toLeader({ type: 'heartbeatTimeout' });
    if (now % WRITE_EVERY_MS === FIRST_WRITE_MS)
      toLeader({ type: 'propose', command: { key: 'k', value: now } });
    if (now % 1000 !== 0) continue;
    counts.push(requests);
    requests = 0;
  }
  return counts;
}

async function chartLines(): Promise<number[][]> {
  const chapter = await readFile(packagePath('book/src/consensus/14-log-replication.md'), 'utf8');
  return chapter.match(/(?<=^ +line )\[.*\]/gm)!.map((values) => JSON.parse(values));
}

test("chapter 14's chart shows what our core does, with the fix and without it", async () => {
  const copy = await temporaryFolder();
  await cp(packagePath('solutions'), copy, { recursive: true });
  await replaceIn(join(copy, 'consensus/replication.ts'), 'if (matchIndex === known) return;', '');
  const fixed = await import('../../../../solutions/consensus/core.ts');
  const unfixed = await import(join(copy, 'consensus/core.ts'));
  expect(await chartLines()).toEqual([requestsPerSecond(unfixed), requestsPerSecond(fixed)]);
});
