import { isDeepStrictEqual } from 'node:util';
import type { Evidence } from '../../src/verify/authoring.ts';
import { parseJson } from './parse-json.ts';
import type { Position } from './position.ts';

/** An entry that a leader sent to the others. */
export interface SentEntry<Entry extends Position> {
  entry: Entry;
  leader: string;
  /** When the leader first sent it, epoch ms. */
  at: number;
  /** The nodes that have confirmed it. */
  acceptedBy: string[];
  /** When the first of them did, epoch ms. */
  acceptedAt?: number;
}

/** The entries that leaders sent, oldest first. Entries that are too long for the wire to record are left out. */
export async function sentEntries<Entry extends Position>(
  evidence: Pick<Evidence, 'messages'>,
  path: string,
): Promise<SentEntry<Entry>[]> {
  const sent = new Map<string, SentEntry<Entry>>();
  for (const { from, to, body, response, sentAt, respondedAt } of await evidence.messages({ path })) {
    const entries = parseJson(body)?.data?.entries;
    const { ok, success } = parseJson(response)?.data ?? {};
    for (const entry of Array.isArray(entries) ? (entries as Entry[]) : []) {
      const key = `${entry.index} ${entry.term}`;
      const known = sent.get(key) ?? { entry, leader: from, at: sentAt, acceptedBy: [] };
      sent.set(key, known);
      if (!(ok || success) || known.acceptedBy.includes(to)) continue;
      known.acceptedBy.push(to);
      known.acceptedAt ??= respondedAt ?? sentAt;
    }
  }
  return [...sent.values()];
}

/** The log of each node that responds. */
export async function logsOf<Entry extends Position>(
  evidence: Evidence,
  path: string,
): Promise<Map<string, Entry[]>> {
  const logs = new Map<string, Entry[]>();
  for (const { name, health } of evidence.nodes) {
    const log = health && (await evidence.read<Entry[]>(name, path));
    if (log) logs.set(name, log);
  }
  return logs;
}

export function areEqual(logs: ReadonlyMap<string, readonly Position[]>): boolean {
  const [first, ...others] = logs.values();
  return others.every((log) => isDeepStrictEqual(log, first));
}
