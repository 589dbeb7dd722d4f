import type { FaultReference } from '../../stack/faults/faults.ts';
import { now } from '../../stack/proxy/clock.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import { noResponseYet } from '../../stack/proxy/record.ts';
import type { NoteEvent } from '../../systems/events.ts';

/** A message to or from one of the check's own clients. `label` names what isn't a whole frame. */
export type ClientMessage = ProxyMessage & { label?: string };

/** What happened during one run of a check: the material for its evidence and its timeline. */
export class CheckRecord {
  /** Epoch ms. */
  readonly began = Date.now();
  readonly facts: string[] = [];
  /** Lines of evidence, with their times. */
  readonly notes: string[] = [];
  /** The check's requests, and the frames on its WebSockets, as the proxy would have recorded them. */
  readonly messages: ClientMessage[] = [];
  /** Faults and notes. */
  readonly events: NoteEvent[] = [];
  /** Nodes that the check stopped on purpose and hasn't started again. */
  readonly stopped = new Set<string>();
  /** The nodes whose disks have failed, and that are therefore right to exit. */
  readonly failedDisks = new Set<string>();
  /** The latest successful response whose body isn't JSON. To a check, such a body only lacks its fields. */
  malformed: ClientMessage | undefined;
  /** Whether the check has injected a fault. Asking a node to shut down isn't one. */
  hasFaults = false;
  /** How much virtual time was skipped, ms. */
  skippedMs = 0;
  readonly #onEvent: (event: NoteEvent) => void;

  /** @param onEvent called with each fault and note as it happens */
  constructor(onEvent: (event: NoteEvent) => void = () => {}) {
    this.#onEvent = onEvent;
  }

  /** Records a message that's being sent now. @returns its record, so that the response can be added */
  send(
    message: Pick<ProxyMessage, 'from' | 'to' | 'method' | 'path' | 'body'> & Partial<ClientMessage>,
  ): ClientMessage {
    const sentAt = now();
    const sent: ClientMessage = {
      seq: this.messages.length + 1,
      sentAt,
      deliveredAt: sentAt,
      ...noResponseYet(),
      ...message,
    };
    this.messages.push(sent);
    return sent;
  }

  note(text: string): void {
    this.notes.push(`${String(Math.round(now() - this.began)).padStart(6)} ms  ${text}`);
    this.#enter({ kind: 'note', text });
  }

  /** Adds a client's action to the timeline. Unlike `note`, it adds no evidence and doesn't call `onEvent`. */
  clientDoes(client: string, text: string): NoteEvent {
    const event: NoteEvent = { type: 'note', at: now(), kind: 'note', node: client, text };
    this.events.push(event);
    return event;
  }

  /**
   * Adds a fault to the timeline.
   * @param fault its entry in the stack's fault ledger, if it has one
   */
  fault(text: string, node?: string, fault?: FaultReference): void {
    this.hasFaults = true;
    this.#enter({ kind: 'fault', text, ...(node && { node }), ...(fault && { fault }) });
  }

  /** Records that every fault ends, except for kills. */
  heal(): void {
    this.hasFaults = true;
    this.#enter({ kind: 'fault', text: 'all links healed', isHeal: true });
  }

  /** Records that a node is asked to shut down. */
  shutdown(node: string): void {
    this.stopped.add(node);
    this.#enter({ kind: 'fault', text: `SIGTERM to ${node}`, node });
  }

  /** Records that a node is being started again. */
  restart(text: string, node: string, { wipe = false } = {}): void {
    this.hasFaults = true;
    this.#enter({ kind: 'fault', text, node, isRestart: true, ...(wipe && { isWipe: true }) });
  }

  #enter(note: Omit<NoteEvent, 'type' | 'at'>): void {
    const event: NoteEvent = { type: 'note', at: now(), ...note };
    this.events.push(event);
    this.#onEvent(event);
  }
}
