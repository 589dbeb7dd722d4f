// A control for sessions 8 to 10: a Raft node written from the published contract alone.
//
// Style: MIT 6.824. Long-running async loops, one per role and one per follower, share mutable state and sleep on a
// condition variable. The code between two awaits is the critical section. State changes in memory first, and whatever
// reveals it to the outside waits for the journal.

import { node } from '../shared/env.ts';
import { type Call, countParam, fieldsOf, json, MIB, type Reply, serve } from '../shared/http.ts';
import { openJournal } from '../shared/journal.ts';
import { read, submit, write } from './clients.ts';
import { parseMessage } from './messages.ts';
import { Raft } from './raft.ts';
import { type Change, Stable } from './stable.ts';

/** A message wraps a client's value in a few more levels, so it may nest deeper than a client's body. */
const MESSAGE_LEVELS = 210;

const { journal, records } = await openJournal<Change>(node.dataDir);
const stable = new Stable(journal, records);
const raft = new Raft(stable);
const startedAt = performance.now();

function summary() {
  return { id: node.id, leader: raft.leader, commitIndex: raft.commitIndex, lastLogIndex: stable.lastIndex };
}

function health(): Reply {
  const uptimeMs = Math.round(performance.now() - startedAt);
  return json({ ...summary(), status: 'ok', role: raft.role, term: stable.term, uptimeMs });
}

/** Holds a snapshot back until a crash can no longer undo it. */
async function onceSynced(snapshot: unknown): Promise<Reply> {
  await stable.synced();
  return json(snapshot);
}

function status(): Promise<Reply> {
  const { term: currentTerm, votedFor, lastTerm: lastLogTerm } = stable;
  const lastApplied = raft.commitIndex;
  return onceSynced({ ...summary(), state: raft.role, currentTerm, votedFor, lastApplied, lastLogTerm });
}

function log(call: Call): Promise<Reply> {
  return onceSynced(
    stable.entries(countParam(call, 'from') || 1, countParam(call, 'limit') ?? stable.lastIndex),
  );
}

const receive = async (call: Call) => json(await raft.receive(parseMessage(fieldsOf(call, MESSAGE_LEVELS))));
const change = (call: Call) => write(raft, call);

serve([
  [/^\/health$/, { GET: health }],
  [/^\/status$/, { GET: status }],
  [/^\/log$/, { GET: log }],
  [/^\/raft$/, { POST: receive }, 256 * MIB],
  [/^\/command$/, { POST: (call) => submit(raft, call) }],
  [/^\/kv\/([^/]+)$/, { GET: (call) => read(raft, call), PUT: change, POST: change, DELETE: change }],
]);
void raft.run();
