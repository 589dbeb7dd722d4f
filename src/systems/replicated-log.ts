/** What two systems share: the store from session 4 on, and Raft, both elect a leader that replicates a log. */
import type { TimerView } from './display.ts';
import { changeWords } from './key-value.ts';
import { type Fields, type ParsedMessage, parseMessage, type Summary, words } from './message.ts';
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
  if (request.type === 'RequestVote' || isPreVote(request)) return isGranted(response) ? 'yes' : 'no';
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
export function electionsIn(
  inside: Inside,
): Pick<Inspector<unknown>, 'timers' | 'responseNote' | 'changeNote'> {
  const size = inside.services.length;
  const majority = Math.floor(size / 2) + 1;
  /** The votes so far, including those that candidates give themselves. */
  const votes: { term: unknown; voter: string; candidate: string }[] = [];
  const countOf = (candidate: string, term: unknown) =>
    votes.filter((vote) => vote.candidate === candidate && vote.term === term).length;
  const hasVoted = (voter: string, term: unknown) =>
    votes.some((vote) => vote.voter === voter && vote.term === term);
  return {
    timers: (nodes) => nodes.flatMap((node) => electionTimerOf(node, inside) ?? []),

    responseNote(sent) {
      const { request, response } = parseMessage(sent);
      if (request.type !== 'RequestVote' || !response.data) return undefined;
      const { from: candidate, to: voter } = sent;
      const { term } = request;
      if (response.term > term) return `${voter} refuses ${candidate}: term ${term} is over`;
      if (!isGranted(response))
        return `${voter} refuses ${candidate}${hasVoted(voter, term) ? `: it has already voted in term ${term}` : ''}`;
      const isDecided = countOf(candidate, term) >= majority;
      if (!hasVoted(voter, term)) votes.push({ term, voter, candidate });
      return isDecided ? undefined : `${voter} gives its one vote in term ${term} to ${candidate}`;
    },

    changeNote({ name, role: before, term: termBefore }, { role, term }) {
      if (role === 'candidate') {
        if (!hasVoted(name, term)) votes.push({ term, voter: name, candidate: name });
        return `${name}'s timer has run out, so it starts term ${term} and needs ${majority} votes`;
      }
      if (role === 'leader' && before !== 'leader' && countOf(name, term) >= majority)
        return `${name} has a majority of the ${size} votes, so it's the leader of term ${term}`;
      if (role !== 'follower') return undefined;
      if (before === 'candidate') return `${name} learns that it can't win, and becomes a follower`;
      if (before !== 'leader') return undefined;
      const why = term === termBefore ? "hasn't heard from a majority" : `learns of term ${term}`;
      return `${name} ${why}, so it steps down`;
    },
  };
}

function isGranted({ data }: Fields): boolean {
  return Boolean(data?.voteGranted ?? data?.granted);
}

/** A leader doesn't wait for an election, and a paused node's timer can't fire. */
function electionTimerOf({ name, status, role }: NodeState, inside: Inside): TimerView | undefined {
  if (status !== 'running' || role === 'leader') return undefined;
  const wait = inside.waits(name).findLast(({ callback }) => callback === ELECTION_CALLBACK);
  if (!wait) return undefined;
  const { environment } = inside.services.find((service) => service.name === name)!;
  return { node: name, at: wait.dueAt, maxMs: Number(environment.ELECTION_MAX_MS) };
}
