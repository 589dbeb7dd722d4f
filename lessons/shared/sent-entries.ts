import type { CheckContext } from '../../src/verify/authoring.ts';
import { parseJson } from './parse-json.ts';
import type { Position } from './position.ts';

/** An entry that a leader sent to the others. */
interface SentEntry {
  entry: Position;
  leader: string;
  /** The nodes that have confirmed it. */
  acceptedBy: string[];
}

/** The entries that leaders sent, oldest first. Entries that are too long for the proxy to record are left out. */
export async function sentEntries(proxy: CheckContext['proxy'], path: string): Promise<SentEntry[]> {
  const sent = new Map<string, SentEntry>();
  for (const { from, to, body, response } of await proxy.messages({ path })) {
    const entries = parseJson(body)?.data?.entries;
    const { ok, success } = parseJson(response)?.data ?? {};
    for (const entry of Array.isArray(entries) ? (entries as Position[]) : []) {
      const key = `${entry.index} ${entry.term}`;
      const known = sent.get(key) ?? { entry, leader: from, acceptedBy: [] };
      sent.set(key, known);
      if (!(ok || success) || known.acceptedBy.includes(to)) continue;
      known.acceptedBy.push(to);
    }
  }
  return [...sent.values()];
}
