// The messages between nodes, and how to tell that they're well formed.

import { node } from '../shared/env.ts';
import { demand, HttpError } from '../shared/http.ts';
import { type Fields, isCount, isObject, isText } from '../shared/json.ts';

export type Command = {
  op?: 'put' | 'delete' | 'cas' | 'append';
  key: string;
  value?: unknown;
  expected?: unknown;
  clientId?: string;
  requestId?: number;
};
export type Entry = { index: number; term: number; command: Command | null };
export type RequestVote = { lastLogIndex: number; lastLogTerm: number };
export type AppendEntries = {
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
};
export type Payload =
  { type: 'RequestVote'; data: RequestVote } | { type: 'AppendEntries'; data: AppendEntries };
export type Message = Payload & { term: number; from: string; to: string };

export function parseMessage(fields: Fields): Message {
  const { type, from, to, data } = fields;
  demand(isText(to), 'to', "a node's id");
  if (to !== node.id) throw new HttpError(400, 'wrong_node', `This is ${node.id}.`);
  demand(isText(from) && node.peers.has(from), 'from', "one of this node's peers");
  demand(type === 'RequestVote' || type === 'AppendEntries', 'type', 'RequestVote or AppendEntries');
  demand(isObject(data), 'data', 'an object');
  demandCounts(fields, 'term');
  if (type === 'RequestVote') demandCounts(data, 'lastLogIndex', 'lastLogTerm');
  else demandAppend(data);
  return fields as Message;
}

function demandCounts(fields: Fields, ...names: string[]): void {
  for (const name of names) demand(isCount(fields[name]), name, 'a whole number, 0 or higher');
}

function demandAppend(data: Fields): void {
  demandCounts(data, 'prevLogIndex', 'prevLogTerm', 'leaderCommit');
  demand(Array.isArray(data.entries), 'entries', 'a list');
  for (const [offset, entry] of data.entries.entries()) {
    demand(isObject(entry), 'entries', 'a list of objects');
    demand(
      entry.index === Number(data.prevLogIndex) + offset + 1,
      'index',
      'one higher than the previous index',
    );
    demandCounts(entry, 'term');
    demand(entry.command === null || isCommand(entry.command), 'command', 'a command or null');
  }
}

function isCommand(command: unknown): boolean {
  if (!isObject(command) || !isText(command.key)) return false;
  const { op = 'put', value } = command;
  return op === 'append' ? typeof value === 'string' : op === 'put' || op === 'cas' || op === 'delete';
}
