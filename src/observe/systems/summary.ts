import { parsed } from '../../verify/report/timeline.ts';
import { chatSummary } from './chat/summary.ts';
import { type Fields, type ParsedMessage, resultWords, type Spoken, type Summary } from './exchange.ts';
import { messageSummary, sendSummary } from './messaging/summary.ts';
import { leaseSummary, reportSummary, taskSummary } from './queue/summary.ts';
import { commandWords } from './raft/raft.ts';
import { replicaSummary, ringSummary } from './store/summary.ts';

/** The messages that say what they are by their path. */
const BY_PATH: readonly (readonly [path: RegExp, summary: (exchange: ParsedMessage) => Summary])[] = [
  [/^\/message$/, messageSummary],
  [/^\/send$/, sendSummary],
  [/^\/task$/, taskSummary],
  [/^\/lease$/, leaseSummary],
  [/^\/task\/[^/]+\/\w+$/, reportSummary],
  [/^\/_replica\//, replicaSummary],
  [/^\/_ring$/, ringSummary],
];

const NOTHING: Summary = { request: '', response: '' };

/** A heartbeat that's refused, which only happens to leaders whose term is over. */
const REFUSED = /"(success|ok)":false/;

/**
 * What a message and its response say, in a word or two for a picture.
 * @param routine whether it's a heartbeat, or something else that's only worth a word if it's refused
 */
export function summarize(message: Spoken, routine: boolean): Summary {
  // A learner's node can say anything, and the end of a long message can be missing.
  try {
    const { request, response } = summarizeKnown(message, routine);
    return { request: unlessMissing(request), response: unlessMissing(response) };
  } catch {
    return NOTHING;
  }
}

/** Words about a field that isn't there help nobody. */
function unlessMissing(words: string): string {
  return /\bundefined\b/.test(words) ? '' : words;
}

function summarizeKnown(message: Spoken, routine: boolean): Summary {
  const { method, path, body, response, status } = message;
  const chat = chatSummary(message);
  if (chat) return chat;
  if (routine && !REFUSED.test(response ?? '')) return NOTHING;
  const asked = Object(parsed(body)) as Fields;
  const told = Object(parsed(response ?? '')) as Fields;
  const known = summaryByPath({ path, asked, told, status });
  if (known) return known;
  if (typeof asked.type === 'string')
    return { request: requestSummary(asked), response: responseSummary(asked, told) };
  return { request: clientWords(method, path, body), response: resultWords({ status, told }, told.value) };
}

/** `POST roof=slate`: what a client requests. */
export function clientWords(method: string, path: string, body = ''): string {
  const asked = Object(parsed(body)) as Fields;
  const known = summaryByPath({ path, asked, told: {}, status: null });
  return known?.request ?? `${method} ${changeWords(path, asked)}`;
}

function summaryByPath(exchange: ParsedMessage): Summary | undefined {
  return BY_PATH.find(([path]) => path.test(exchange.path))?.[1](exchange);
}

/** A message between nodes that elect a leader: in the store from session 4 on, and in Raft. */
function requestSummary({ type, term, data }: Fields): string {
  if (type === 'RequestVote') return `vote? term ${term}`;
  if (type === 'LastLogIndex') return 'how long?';
  const entries: Fields[] = data?.entries ?? [];
  const [first] = entries;
  if (!first) return '';
  if (entries.length > 1) return `entries ${first.index}-${entries.at(-1)!.index}`;
  // In the store, an entry is its own command.
  const command = first.command ?? (first.key && first);
  return command ? commandWords(command) : `entry ${first.index}`;
}

function responseSummary({ type, data: asked }: Fields, { term, data }: Fields): string {
  if (type === 'RequestVote') return (data?.voteGranted ?? data?.granted) ? 'yes' : 'no';
  if (type === 'LastLogIndex') return `${data?.lastLogIndex} entries`;
  if ((data?.success ?? data?.ok) === false) return `no, term ${term}`;
  return asked?.entries?.length > 0 ? 'stored' : '';
}

/** `roof=slate`: what a client wants to read or change. */
function changeWords(path: string, { key, value, append }: Fields): string {
  const [name = '', query = ''] = path.replace(/^.*\//, '').split('?');
  const level = /consistency=(\w+)/.exec(query)?.[1] ?? (query.includes('local') ? 'local' : '');
  if (value === undefined && append === undefined) return level ? `${name}, ${level}` : name;
  const op = append === undefined ? 'put' : 'append';
  return commandWords({ op, key: key ?? name, value: value ?? append });
}
