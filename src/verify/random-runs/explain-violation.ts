import { join } from 'node:path';
import { exerciseFile, languageOf } from '../../course/lessons/languages.ts';
import { EPOCH, placesOfError, type Recording } from '../../simulator/index.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import { messageEvent, type NodeEvent, type NoteEvent, traceEvent } from '../../systems/events.ts';
import { MessageReader } from '../../systems/message-reader.ts';
import type { BrokenProperty } from '../outcome.ts';
import type { JobResult, Setup } from '../pool/jobs.ts';
import { addShortLabels, rowsOf, type Timeline, withGaps } from '../report/timeline.ts';
import type {
  ProtocolRule,
  RandomRuns,
  RuleViolation,
  RunCut,
  RunEvent,
  RunMessage,
  RunNote,
} from './random-runs.ts';

/** How many of the last events of each kind a timeline has. */
const SHOWN = { message: 8, lost: 2, state: 3, note: 2, fault: 8, print: 6 };

/** Turns a violation into a failure like that of any other stage, with a timeline and a recording. */
export function explainViolation(
  violation: RuleViolation,
  { rules, path }: RandomRuns,
  { lesson, languages, code }: Setup,
): Pick<JobResult, 'outcome' | 'recording' | 'events'> {
  const { property, hint, chapter, expected, isAbout } = rules[violation.rule]!;
  const language = languageOf(languages, 0);
  const places = violation.places ?? placesOfError(violation.error);
  const ownFiles = lesson.project!.files.map((file) => exerciseFile(file, language));
  const [place = places[0], ...callers] = places.filter(({ file }) => ownFiles.includes(file));
  const messageReader = new MessageReader(lesson.system, lesson.number);
  const eventOf = (event: RunEvent, seq: number): NodeEvent =>
    event.type === 'message' ? messageEvent(proxyMessage(event, seq, path), messageReader) : noteEvent(event);
  const outcome: BrokenProperty = {
    kind: 'broken',
    invariant: { property, hint, chapter },
    expected: expected.replaceAll('`', ''),
    seen: violation.seen,
    evidence: callers.slice(0, 2).map(({ file, line }) => `called from ${file}:${line}`),
    history: [],
    settings: '',
    output: [],
    timeline: timelineOf(violation, isAbout, eventOf),
    ...(violation.rule === 'no-endless-loop' && { hasRunAway: true }),
    ...(place && { blame: { place: `${join(code[language], place.file)}:${place.line}` } }),
  };
  const notes = violation.events.filter((event) => event.type !== 'message');
  const events = notes.map(noteEvent).filter((event): event is NoteEvent => event.type === 'note');
  return { outcome, events: [...events, ...cutNotes(notes)], recording: recordingOf(violation.events, path) };
}

/** Cuts end by themselves, one link at a time. Whenever they change, this heals all links, and cuts the rest again. */
export function cutNotes(notes: readonly RunNote[]): NoteEvent[] {
  const faults = notes.filter(({ type }) => type === 'fault');
  return faults.flatMap(({ at, fields }, index) => {
    const links = fields!.cuts as RunCut[];
    const nextAt = faults[index + 1]?.at ?? Infinity;
    const ends = links.flatMap(([, , until]) => until ?? []).filter((until) => until > at && until < nextAt);
    return [at, ...new Set(ends)].flatMap((moment): NoteEvent[] => {
      const cuts = links
        .filter(([, , until]) => (until ?? Infinity) > moment)
        .map(([from, to]): [string, string] => [from, to]);
      const note = { type: 'note', kind: 'fault', at: EPOCH + moment } as const;
      const heal: NoteEvent = { ...note, text: 'all links healed', isHeal: true };
      if (cuts.length === 0) return [heal];
      const text = `cuts ${cuts.map((link) => link.join(' → ')).join(', ')}`;
      return [heal, { ...note, text, fault: { id: String(moment), kind: 'partition', cuts } }];
    });
  });
}

/**
 * The last events that concern the node that broke the rule. The rules are checked after every step, so the timeline
 * can end at the very moment when it did.
 */
function timelineOf(
  { size, events, node, at, cause = 0 }: RuleViolation,
  isAbout: ProtocolRule['isAbout'],
  eventOf: (event: RunEvent, seq: number) => NodeEvent,
): Timeline {
  const isRelevant = (event: RunEvent) => {
    if (event.type !== 'message') return kindOf(event) === 'fault' ? event.at > 0 : event.node === node;
    return [event.from, event.to].includes(node) && isAbout(event.request);
  };
  // An old message can be what the node has just handled.
  const lastAt = (event: RunEvent) => (event.type === 'message' ? event.changedAt : event.at);
  const relevant = events.filter(isRelevant).sort((one, other) => lastAt(one) - lastAt(other));
  const latest = [...Map.groupBy(relevant, kindOf)].flatMap(([kind, all]) => all.slice(-SHOWN[kind]));
  // A message that never reached the node can't have made it do anything.
  const known = relevant.filter(
    (event) => event.type !== 'message' || event.from === node || kindOf(event) !== 'lost',
  );
  const lastOf = (type: RunEvent['type']) => known.findLast((event) => event.type === type);
  const kept = [lastOf('state'), lastOf('message')];
  const proof = events[cause - 1];
  const rowsByEvent = new Map(events.map((event, seq) => [event, rowsOf(eventOf(event, seq))]));
  for (const row of kept.flatMap((event) => (event ? rowsByEvent.get(event)! : []))) row.isKept = true;
  for (const row of proof ? rowsByEvent.get(proof)! : []) row.isProof = true;
  const chosen = new Set([...latest, ...kept, proof]);
  const shown = events.filter((event) => chosen.has(event));
  const all = [...rowsByEvent.values()].flat().sort((one, other) => one.at - other.at);
  const { rows, earlier } = withGaps(
    shown.flatMap((event) => rowsByEvent.get(event)!),
    all,
  );
  addShortLabels(rows);
  const [broke] = rowsOf({ type: 'note', at: EPOCH + at, kind: 'note', node, text: 'breaks the rule' });
  rows.push({ ...broke!, isProof: true, decisive: true });
  const participants = Array.from({ length: size }, (_, n) => `node${n + 1}`);
  return { began: EPOCH, participants, rows, earlier };
}

function kindOf(event: RunEvent): keyof typeof SHOWN {
  if (event.type === 'message')
    return ['request-lost', 'unreachable'].includes(event.outcome) ? 'lost' : 'message';
  return event.type === 'start' || event.type === 'kill' ? 'fault' : event.type;
}

function noteEvent({ type, at, node, text, fields = {} }: RunNote): NodeEvent {
  if (type === 'state') return traceEvent(node, { ts: EPOCH + at, event: 'state', more: fields });
  if (type === 'print') return { type: 'log', at: EPOCH + at, node, text };
  return { type: 'note', at: EPOCH + at, kind: type === 'note' ? 'note' : 'fault', node, text };
}

function proxyMessage(message: RunMessage, seq: number, path: string): ProxyMessage {
  const { from, to, outcome, faults } = message;
  const sentAt = EPOCH + message.at;
  const changedAt = EPOCH + message.changedAt;
  const hasResponse = outcome === 'responded' || outcome === 'response-lost';
  const status = message.response ? 200 : 503;
  return {
    ...{ seq, from, to, method: 'POST', path, sentAt, outcome, faults, delayMs: 0 },
    body: JSON.stringify(message.request),
    deliveredAt: hasResponse ? changedAt : null,
    respondedAt: hasResponse ? changedAt : null,
    returnedAt: outcome === 'responded' ? changedAt : null,
    status: hasResponse ? status : null,
    response: hasResponse ? JSON.stringify(message.response) : null,
  };
}

function recordingOf(events: readonly RunEvent[], path: string): Recording {
  const recording: Recording = { messages: [], output: {}, states: [] };
  for (const [seq, event] of events.entries()) {
    if (event.type === 'message') {
      recording.messages.push(proxyMessage(event, seq, path));
      continue;
    }
    const { type, node, fields } = event;
    const at = EPOCH + event.at;
    recording.output[node] ??= [];
    if (type === 'state') recording.output[node].push(JSON.stringify({ ts: at, event: type, ...fields }));
    if (type === 'start') recording.states.push({ at, node, status: 'running' });
    if (type === 'kill') recording.states.push({ at, node, status: 'exited' });
  }
  return recording;
}
