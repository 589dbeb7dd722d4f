/** The fields of our records, for `FunctionDescription.records`. */

import type { KeyOf, Records } from './solution.ts';

type FieldsOf<Name extends keyof Records> = KeyOf<Records[Name]>[];

export const RING_RECORDS: [FieldsOf<'store/partitioned/entry#Entry'>] = [
  ['key', 'value', 'deleted', 'version', 'timestamp', 'writer', 'seen'],
];

export const STORE_RECORDS: [
  FieldsOf<'store/replicated/entry#ReplicationLogEntry'>,
  FieldsOf<'store/replicated/entry#Change'>,
] = [
  ['index', 'term', 'key', 'value', 'deleted'],
  ['value', 'deleted'],
];

export const CHAT_RECORDS: [FieldsOf<'chat/message#ChatMessage'>, FieldsOf<'chat/message#Excerpt'>] = [
  ['id', 'roomId', 'userId', 'content', 'timestamp', 'sequenceNumber'],
  ['messages', 'sequenceNumber'],
];

export const RAFT_RECORDS: [
  FieldsOf<'consensus/messages#LogEntry'>,
  FieldsOf<'consensus/messages#AppendEntries'>,
] = [
  ['index', 'term', 'command'],
  ['prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit', 'round'],
];
