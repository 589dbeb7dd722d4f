/** What two systems share: the store from session 4 on, and Raft, both elect a leader that replicates a log. */
import type { TimerView } from './display.ts';
import { changeWords } from './key-value.ts';
import { type Fields, type ParsedMessage, type Summary, words } from './message.ts';
import type { NodeState } from './probe.ts';
import type { Inside, Inspector } from './system.ts';

/** The name of the function that the provided code of both systems gives to its election timer. */
const ELECTION_CALLBACK = 'electionTimerFired';

/** Whether a leader has no entries to send. That might matter to a check, but not to a person watching. */
export function isHeartbeat({ request }: ParsedMessage): boolean {
  const { entries } = request.data ?? request;
  return request.type === 'Heartbeat' || (Array.isArray(entries) && entries.length === 0);
}

/** Whether a follower says no to a leader. */
export function isRefused({ response: { data } }: ParsedMessage): boolean {
  return (data?.success ?? data?.ok) === false;
}

/** Whether a node only asks if it would get a vote. Implementations say that with a type or with a flag. */
export function isPreVote(request: Fields): boolean {
  const flags = Object.entries({ ...request, ...request.data }).filter(([, value]) => value === true);
  return [request.type, ...flags.map(([name]) => name)].some((name) => /pre[-_]?vote/i.test(name));
}

/** A message between two nodes. Undefined if it's a client's. */
export function peerSummary(message: ParsedMessage): Summary | undefined {
  if (typeof message.request.type !== 'string') return undefined;
  return { request: requestWords(message.request), response: responseWords(message) };
}

function requestWords(request: Fields): string {
  const { type, term, data } = request;
  if (isPreVote(request)) return words`pre-vote? term ${term}`;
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
  if (request.type === 'RequestVote' || isPreVote(request))
    return (data?.voteGranted ?? data?.granted) ? 'yes' : 'no';
  if (request.type === 'LastLogIndex') return words`${data?.lastLogIndex} entries`;
  if (isRefused(message)) return words`no, term ${term}`;
  return request.data?.entries?.length > 0 ? 'stored' : '';
}

/** The entries of the log that a journal describes. */
export function logIn(journal: readonly Fields[]): Fields[] {
  const log: Fields[] = [];
  for (const { entry, cutFrom } of journal) {
    if (entry) log.push(entry);
    if (cutFrom) log.length = cutFrom - 1;
  }
  return log;
}

/** What a figure shows and tells about elections. */
export function electionsIn(inside: Inside): Pick<Inspector<unknown>, 'timers' | 'changeNote'> {
  const majority = Math.floor(inside.services.length / 2) + 1;
  return {
    timers: (nodes) => nodes.flatMap((node) => electionTimerOf(node, inside) ?? []),
    changeNote({ name, role: before }, { role, term }) {
      if (role === 'candidate') return `${name} starts term ${term} and needs ${majority} votes`;
      return before === 'leader' && role === 'follower' ? `${name} no longer leads` : undefined;
    },
  };
}

/** A leader doesn't wait for an election, and a paused node's timer can't fire. */
function electionTimerOf({ name, status, role }: NodeState, inside: Inside): TimerView | undefined {
  if (status !== 'running' || role === 'leader') return undefined;
  const wait = inside.waits(name).findLast(({ callback }) => callback === ELECTION_CALLBACK);
  if (!wait) return undefined;
  const { environment } = inside.services.find((service) => service.name === name)!;
  return { node: name, at: wait.dueAt, maxMs: Number(environment.ELECTION_MAX_MS) };
}
