/** What two systems share: the store from session 4 on, and Raft, both elect a leader that replicates a log. */
import { changeWords } from './key-value.ts';
import { type Fields, type ParsedMessage, type Summary, words } from './message.ts';

/** Whether a leader has no entries to send. That might matter to a check, but not to a person watching. */
export function isHeartbeat({ request }: ParsedMessage): boolean {
  const { entries } = request.data ?? request;
  return request.type === 'Heartbeat' || (Array.isArray(entries) && entries.length === 0);
}

/** Whether a follower says no to a leader. */
export function isRefused({ response: { data } }: ParsedMessage): boolean {
  return (data?.success ?? data?.ok) === false;
}

/** A message between two nodes. Undefined if it's a client's. */
export function peerSummary(message: ParsedMessage): Summary | undefined {
  if (typeof message.request.type !== 'string') return undefined;
  return { request: requestWords(message.request), response: responseWords(message) };
}

function requestWords({ type, term, data }: Fields): string {
  if (type === 'RequestVote') return words`vote? term ${term}`;
  if (type === 'LastLogIndex') return 'how long?';
  const entries: Fields[] = data?.entries ?? [];
  const [first] = entries;
  if (!first) return '';
  if (entries.length > 1) return words`entries ${first.index}-${entries.at(-1)!.index}`;
  // In the store, an entry is its own command.
  const command = first.command ?? (first.key && first);
  return command ? changeWords(command) : words`entry ${first.index}`;
}

function responseWords(message: ParsedMessage): string {
  const { request, response } = message;
  const { term, data } = response;
  if (request.type === 'RequestVote') return (data?.voteGranted ?? data?.granted) ? 'yes' : 'no';
  if (request.type === 'LastLogIndex') return words`${data?.lastLogIndex} entries`;
  if (isRefused(message)) return words`no, term ${term}`;
  return request.data?.entries?.length > 0 ? 'stored' : '';
}
