import type { PersistentState, VolatileState } from '../../solutions/consensus/basic-state.ts';
import type { Effects } from '../../solutions/consensus/effects.ts';
import type { Input } from '../../solutions/consensus/inputs.ts';
import type { Command, LogEntry, RaftMessage } from '../../solutions/consensus/messages.ts';
import type { Outcome } from '../../solutions/consensus/state-machine.ts';

/** The state that a node starts with. */
export interface Start {
  id: string;
  peers: string[];
  persistent: PersistentState;
  maxEntriesPerAppend: number;
}

export type Visible = PersistentState & VolatileState & { leader: string | null };

/** The observable part of a state. */
export function visible(node: Visible): Visible {
  const { state, currentTerm, votedFor, leader, commitIndex, lastApplied, log } = node;
  return { state, currentTerm, votedFor, leader, commitIndex, lastApplied, log };
}

/** A core that gets one input after another, in either language. */
export interface Actor {
  start(start: Start): Promise<Visible>;
  step(input: Input): Promise<{ effects: Effects; state: Visible }>;
}

/**
 * Plays a dialogue: passes its inputs to a node, and writes below each one what the node does.
 *
 *     n1 starts: peers n2 n3, currentTerm 2, log 1/1 2/2       entry 2 is from term 2
 *     election timeout
 *     heartbeat timeout
 *     client proposes a
 *     client reads 1                                          the read's id
 *     n2 to n1: RequestVote term 3, lastLog 2/2
 *     n2 to n1: RequestVoteResponse term 3, granted            responds to n1's latest request to n2
 *     n2 to n1: RequestVoteResponse term 3, granted (to 1)      responds to the first one
 *
 * @param dialogue its indented lines are ignored, and the first paragraph says what it's about
 * @returns the same dialogue with what the node did, in the order in which a shell carries it out
 */
export async function play(dialogue: string, node: Actor): Promise<string> {
  const played: string[] = [];
  const requests: RaftMessage[] = [];
  let state: Visible | undefined;
  const [about = '', ...scenes] = dialogue.trim().split('\n\n');
  for (const line of scenes.join('\n').split('\n')) {
    if (line === '' || line.startsWith(' ')) continue;
    if (state === undefined) {
      state = await node.start(parseStart(line));
      played.push(line);
      continue;
    }
    const answer = await node.step(parseInput(line, requests));
    requests.push(...answer.effects.send);
    const reaction = [...effectLines(answer.effects), ...changes(state, answer.state)];
    played.push([line, ...(reaction.length > 0 ? reaction : ['nothing'])].join('\n  '));
    state = answer.state;
  }
  return `${[about, ...played].join('\n\n')}\n`;
}

function parseStart(line: string): Start {
  const [id, settings] = split(line, ' starts: ');
  const { peers = '', currentTerm, votedFor, log, maxEntriesPerAppend } = fields(settings);
  return {
    id,
    peers: peers.split(' '),
    persistent: { currentTerm: Number(currentTerm), votedFor: votedFor ?? null, log: parseEntries(log) },
    maxEntriesPerAppend: Number(maxEntriesPerAppend ?? 64),
  };
}

function parseInput(line: string, requests: readonly RaftMessage[]): Input {
  if (line === 'election timeout') return { type: 'electionTimeout' };
  if (line === 'heartbeat timeout') return { type: 'heartbeatTimeout' };
  const [, verb, what = ''] = /^client (proposes|reads) (\w+)$/.exec(line) ?? [];
  if (verb === 'proposes') return { type: 'propose', command: { key: 'k', value: what } };
  if (verb === 'reads') return { type: 'read', id: Number(what) };
  const [, text = '', number] = /^(.*?)(?: \(to (\d+)\))?$/.exec(line)!;
  const message = parseMessage(text);
  if (!message.type.endsWith('Response')) return { type: 'request', message };
  const sent = requests.filter(({ to }) => to === message.from).at(Number(number ?? 0) - 1);
  if (!sent) throw new Error(`nobody has asked for this response: ${line}`);
  return { type: 'response', sent, message };
}

function parseMessage(text: string): RaftMessage {
  const [link, content] = split(text, ': ');
  const [from, to] = split(link, ' to ');
  const [type, rest] = split(content, ' ');
  const { term, ...said } = fields(rest);
  return { type, term: Number(term), from, to, data: parseData(type, said) } as RaftMessage;
}

function parseData(type: string, said: Record<string, string>): RaftMessage['data'] {
  switch (type) {
    case 'RequestVote': {
      const [last] = parseEntries(said.lastLog);
      return { lastLogIndex: last!.index, lastLogTerm: last!.term };
    }
    case 'RequestVoteResponse':
      return { voteGranted: 'granted' in said };
    case 'AppendEntries': {
      const [previous] = parseEntries(said.prevLog);
      return {
        prevLogIndex: previous!.index,
        prevLogTerm: previous!.term,
        entries: parseEntries(said.entries),
        leaderCommit: Number(said.leaderCommit),
        round: Number(said.round ?? 0),
      };
    }
    default: {
      const data = { success: 'success' in said, matchIndex: Number(said.matchIndex ?? 0) };
      return said.conflictIndex === undefined ? data : { ...data, conflictIndex: Number(said.conflictIndex) };
    }
  }
}

/** `term 3, lastLog 2/2, granted` */
function fields(text: string): Record<string, string> {
  return Object.fromEntries(
    text.split(', ').map((field) => split(`${field} `, ' ').map((part) => part.trim())),
  );
}

function split(text: string, separator: string): [string, string] {
  const at = text.indexOf(separator);
  if (at === -1) throw new Error(`"${text}" has no "${separator}"`);
  return [text.slice(0, at), text.slice(at + separator.length)];
}

/** `1/1 2/3=a`: entry 1 of term 1 changes nothing, and entry 2 of term 3 writes a. */
function parseEntries(text = ''): LogEntry[] {
  return [...text.matchAll(/(\d+)\/(\d+)(?:=(\w+))?/g)].map(([, index, term, value]) => ({
    index: Number(index),
    term: Number(term),
    command: value === undefined ? null : { key: 'k', value },
  }));
}

function effectLines(effects: Effects): string[] {
  const { persist, reply, send, resetElectionTimer, proposed, apply, reads } = effects;
  const said = new Map<string, string[]>();
  for (const message of send) {
    const text = messageText(message);
    said.set(text, [...(said.get(text) ?? []), message.to]);
  }
  return [
    ...(proposed ? [`append ${entryText(proposed)}`] : []),
    ...(persist ? ['save'] : []),
    ...(reply ? [`${reply.from} to ${reply.to}: ${messageText(reply)}`] : []),
    ...[...said].map(([text, to]) => `${send[0]!.from} to ${to.join(', ')}: ${text}`),
    ...(resetElectionTimer ? ['reset the election timer'] : []),
    ...(apply.length > 0 ? [`apply ${apply.map(entryText).join(' ')}`] : []),
    ...reads.map(({ id, confirmed }) => `${confirmed ? 'serve' : 'refuse'} read ${id}`),
  ];
}

function messageText(message: RaftMessage): string {
  return `${message.type} ${[`term ${message.term}`, ...dataTexts(message)].join(', ')}`;
}

function dataTexts({ type, data }: RaftMessage): string[] {
  switch (type) {
    case 'RequestVote':
      return [`lastLog ${data.lastLogIndex}/${data.lastLogTerm}`];
    case 'RequestVoteResponse':
      return [data.voteGranted ? 'granted' : 'refused'];
    case 'AppendEntries':
      return [
        `prevLog ${data.prevLogIndex}/${data.prevLogTerm}`,
        ...(data.entries.length > 0 ? [`entries ${data.entries.map(entryText).join(' ')}`] : []),
        `leaderCommit ${data.leaderCommit}`,
        ...(data.round > 0 ? [`round ${data.round}`] : []),
      ];
    case 'AppendEntriesResponse':
      return [
        data.success ? 'success' : 'refused',
        ...(data.matchIndex > 0 ? [`matchIndex ${data.matchIndex}`] : []),
        ...(data.conflictIndex === undefined ? [] : [`conflictIndex ${data.conflictIndex}`]),
      ];
  }
}

function entryText({ index, term, command }: LogEntry): string {
  return `${index}/${term}${command ? `=${command.value}` : ''}`;
}

/** Lists what has changed in the node's state after a step. */
function changes(before: Visible, after: Visible): string[] {
  const [old, now] = [stateTexts(before), stateTexts(after)];
  const changed = now.filter((text) => !old.includes(text));
  return changed.length > 0 ? [`now ${changed.join(', ')}`] : [];
}

function stateTexts(node: Visible): string[] {
  return [
    node.state,
    `currentTerm ${node.currentTerm}`,
    `votedFor ${node.votedFor ?? 'nobody'}`,
    `leader ${node.leader ?? 'unknown'}`,
    `commitIndex ${node.commitIndex}`,
    `lastApplied ${node.lastApplied}`,
    `log ${node.log.map(entryText).join(' ')}`,
  ];
}

/**
 * Plays a state machine's dialogue: applies its commands one after another, and writes the outcome below each
 * one.
 *
 *     put a 1
 *     cas a 2 if 1                      the values are JSON
 *     ann 7: append a "x"               request 7 of the client ann
 *     a 1                               without an operation, it's a put
 *     nothing                           an entry without a command
 */
export async function playCommands(
  dialogue: string,
  apply: (entry: LogEntry) => Promise<Outcome | null>,
): Promise<string> {
  const [about = '', ...scenes] = dialogue.trim().split('\n\n');
  const lines = scenes.join('\n').split('\n');
  const commands = lines.filter((line) => line !== '' && !line.startsWith(' '));
  const played = [about];
  for (const [position, line] of commands.entries()) {
    const outcome = await apply({ index: position + 1, term: 1, command: parseCommand(line) });
    played.push(`${line}\n  ${outcome ? outcomeText(outcome) : 'nothing'}`);
  }
  return `${played.join('\n\n')}\n`;
}

function parseCommand(line: string): Command | null {
  if (line === 'nothing') return null;
  const [, client, request, op, key = '', value, expected] =
    /^(?:(\w+) (\d+): )?(?:(put|delete|cas|append) )?(\w+)(?: (.*?))?(?: if (.*))?$/.exec(line)!;
  return {
    key,
    ...(op && { op: op as NonNullable<Command['op']> }),
    ...(value && { value: JSON.parse(value) }),
    ...(expected && { expected: JSON.parse(expected) }),
    ...(client && { clientId: client, requestId: Number(request) }),
  };
}

function outcomeText({ result, held: { exists, value, version } }: Outcome): string {
  return `${result}: ${exists ? JSON.stringify(value) : 'no such key'}, version ${version}`;
}
