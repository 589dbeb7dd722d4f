/** The steps that a check names as proof of a failure. Nothing else is ever singled out in a timeline. */
import { now } from '../../stack/proxy/clock.ts';
import { CLIENT, type NodeEvent, type NoteEvent } from '../../systems/events.ts';

/** A request with its response, or a frame. A `NodeResponse`, a `Frame`, and the proxy's messages all fit. */
export interface MessageStep {
  seq: number;
  /** The sender. Default: the check's client. */
  from?: string;
  /** Set if the request alone is the proof. */
  half?: 'request';
  /** What the check found in it, if a body on one line wouldn't show that: `without task-7`. */
  shows?: string;
}

/** The moment when a node first traced this state: `{ role: 'leader', term: 3 }`. */
interface StateStep {
  node: string;
  state: Readonly<Record<string, unknown>>;
  /** What proves that state if the node prints no traces. */
  otherwise: Step;
}

/** Undefined stands for a step that the check looked for, and didn't find. */
export type Step = MessageStep | StateStep | NoteEvent | undefined;

/** What led to a failure, and last, the step at which the property broke. */
export type Steps = readonly [...earlier: Step[], last: Step];

/** A step among a run's events. */
export interface FoundStep extends Pick<MessageStep, 'half' | 'shows'> {
  event: NodeEvent;
}

/** A response, with what the check found in its body. */
export function responseOf(message: MessageStep | undefined, shows: string): MessageStep | undefined {
  return message && { seq: message.seq, from: message.from ?? CLIENT, shows };
}

/** A request without its response. @param shows what the check found in its body */
export function requestOf(message: MessageStep | undefined, shows?: string): MessageStep | undefined {
  if (!message) return undefined;
  return { seq: message.seq, from: message.from ?? CLIENT, half: 'request', ...(shows && { shows }) };
}

/**
 * The check's look at what it has gathered by now. Use it where no message can show the harm, because none arrived.
 * @param lane a node, or a client's name
 */
export function lookAt(lane: string, finding: string): NoteEvent {
  return { type: 'note', at: now(), kind: 'note', node: lane, text: finding };
}

/**
 * @param events in order
 * @returns none unless all of the steps are there, because a part of a proof proves nothing
 */
export function findSteps(steps: readonly Step[], events: readonly NodeEvent[]): FoundStep[] {
  const found = steps.map((step) => findStep(step, events));
  return found.every((each) => each !== undefined) ? found : [];
}

function findStep(step: Step, events: readonly NodeEvent[]): FoundStep | undefined {
  if (!step) return undefined;
  if ('seq' in step) {
    const { seq, from = CLIENT, half, shows } = step;
    // The check and the proxy number their messages separately.
    const event = events.find((each) => each.type === 'message' && each.seq === seq && each.from === from);
    return event && { event, ...(half && { half }), ...(shows && { shows }) };
  }
  if ('text' in step) return { event: step };
  const event = events.find((each) => hasEntered(step, each));
  return event ? { event } : findStep(step.otherwise, events);
}

function hasEntered({ node, state }: StateStep, event: NodeEvent): boolean {
  if (event.type !== 'log' || event.trace !== 'state' || event.node !== node) return false;
  return Object.entries(state).every(([name, value]) => event.fields?.[name] === value);
}
