import type { FaultReference } from '../../stack/faults/faults.ts';
import { now } from '../../stack/wire/clock.ts';
import type { ClientCall, TimelineRow } from '../report/timeline.ts';
import type { RecordedFrame } from './client-socket.ts';

/** What happened during one run of a check: the material for its evidence and its timeline. */
export class CheckRecord {
  /** Epoch ms. */
  readonly began = Date.now();
  readonly facts: string[] = [];
  /** Lines of evidence, with their times. */
  readonly notes: string[] = [];
  readonly calls: ClientCall[] = [];
  /** The WebSocket frames between clients and nodes. */
  readonly frames: RecordedFrame[] = [];
  /** Faults and notes, for the timeline. */
  readonly events: TimelineRow[] = [];
  /** Nodes that the check stopped on purpose and hasn't started again. */
  readonly stopped = new Set<string>();
  /** Whether the check is made of random steps. */
  isRandom = false;
  readonly #onEvent: (event: TimelineRow) => void;

  /** @param onEvent called with each fault and note as it happens */
  constructor(onEvent: (event: TimelineRow) => void) {
    this.#onEvent = onEvent;
  }

  note(text: string): void {
    const at = now() - this.began;
    this.notes.push(`${String(Math.round(at)).padStart(6)} ms  ${text}`);
    this.#enter({ at, kind: 'note', label: text });
  }

  /** @param fault undefined for a fault that isn't in the ledger */
  fault(label: string, node?: string, fault?: FaultReference): void {
    const at = now() - this.began;
    this.#enter({ at, kind: 'fault', label, ...(node && { from: node }), ...(fault && { fault }) });
  }

  /** Records that a node is being started again. */
  restart(label: string, node: string): void {
    this.#enter({ at: now() - this.began, kind: 'fault', label, from: node, isRestart: true });
  }

  #enter(event: TimelineRow): void {
    this.events.push(event);
    this.#onEvent(event);
  }
}
