/** The fields of our records, for `FunctionDescription.records`. */

export const RING_RECORDS = [['key', 'value', 'deleted', 'version', 'timestamp', 'writer', 'seen']];

export const STORE_RECORDS = [
  ['index', 'term', 'key', 'value', 'deleted'],
  ['value', 'deleted'],
];

export const CHAT_RECORDS = [
  ['id', 'roomId', 'userId', 'content', 'timestamp', 'sequenceNumber'],
  ['messages', 'sequenceNumber'],
];

export const RAFT_RECORDS = [
  ['index', 'term', 'command'],
  ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit', 'round'],
];
