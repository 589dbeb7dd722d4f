import { anyField } from '../../shared/json-body.ts';
import { parseEntries, type ReplicationLogEntry, wholeNumber } from './entry.ts';

export type Fields = Record<string, unknown>;

/** A candidate asks for a vote, and describes the last entry of its log: zeros if it's empty. */
export type RequestVote = {
  lastLogIndex: number;
  lastLogTerm: number;
};

export type RequestVoteResponse = {
  granted: boolean;
};

/** A leader says that it's alive, how much of its log is committed, and where that log ends. */
export type Heartbeat = {
  leader: string;
  commitIndex: number;
  lastLogIndex: number;
};

/** A leader sends the entries that follow the one at `prevIndex`, whose term is `prevTerm`. */
export type Replicate = {
  prevIndex: number;
  prevTerm: number;
  entries: ReplicationLogEntry[];
  commitIndex: number;
};

/** Whether a node has accepted a `Heartbeat` or a `Replicate`, and where its own log ends. */
export type FollowerResponse = {
  ok: boolean;
  lastLogIndex: number;
};

/** A follower asks for the leader's log from an index on. */
export type Sync = {
  from: number;
};

export type SyncResponse = {
  entries: ReplicationLogEntry[];
  commitIndex: number;
};

/** Where a node's log ends. The request, `LastLogIndex`, has no fields. */
export type LastLogIndexResponse = {
  lastLogIndex: number;
};

/** By message type: the fields that hold an index or a term. */
const NUMBERS = new Map([
  ['RequestVote', ['lastLogIndex', 'lastLogTerm']],
  ['Heartbeat', ['commitIndex', 'lastLogIndex']],
  ['HeartbeatResponse', ['lastLogIndex']],
  ['Replicate', ['prevIndex', 'prevTerm', 'commitIndex']],
  ['ReplicateResponse', ['lastLogIndex']],
  ['Sync', ['from']],
  ['SyncResponse', ['commitIndex']],
  ['LastLogIndexResponse', ['lastLogIndex']],
]);

/** Checks the indexes, terms, and entries in a message's data. Throws HttpError 400. */
export function parseData(type: string, data: Fields): Fields {
  for (const name of NUMBERS.get(type) ?? []) wholeNumber(data, name);
  if (type !== 'Replicate' && type !== 'SyncResponse') return data;
  return { ...data, entries: parseEntries(anyField(data, 'entries')) };
}
