import type { ClusterEvent } from '../../observe/model/events.ts';
import { decisiveStep } from '../../observe/model/replay.ts';
import { clusterAtStep } from '../../observe/model/replayed-cluster.ts';
import { violationsIn } from '../../observe/model/violations.ts';
import { systemNamed } from '../../systems/systems.ts';
import type { Timeline, TimelineRow } from '../../verify/report/timeline.ts';
import { button, element, write } from '../widgets/dom.ts';
import { SystemSection } from '../widgets/system-section.ts';
import { ReplayScene } from './replay-scene.ts';
import { timelineView } from './timeline.ts';

/** How long each step is shown when the replay runs by itself, ms. */
const STEP_MS = 1_300;

/** Steps through a recorded check, and shows the cluster as it was at each row of the timeline. */
export class Replay {
  /** The nodes at the current step. */
  readonly cluster: HTMLElement;
  /** The timeline, the buttons that move through it, and the system's table. */
  readonly steps: HTMLElement;
  readonly #events: readonly ClusterEvent[];
  readonly #steps: TimelineRow[];
  readonly #played: string[] | undefined;
  readonly #mark: (index: number) => void;
  readonly #words = element('p', { role: 'status' });
  readonly #faults = element('p', { class: 'ui-in-force' });
  readonly #system = new SystemSection();
  readonly #tableAge = element('p', { class: 'ui-faint' });
  readonly #play = button('Play', () => this.#togglePlay());
  readonly #scene: ReplayScene;
  #step = 0;
  #timer: ReturnType<typeof setInterval> | undefined;

  /** @param events the recording of the run that the timeline is from */
  constructor(timeline: Timeline, events: readonly ClusterEvent[]) {
    this.#events = events;
    this.#steps = timeline.rows;
    this.#played = timeline.played;
    const { services, system, session } = events.find((event) => event.type === 'cluster')!.cluster!;
    this.#scene = new ReplayScene(this.#steps, [...services, ...(this.#played ?? [])]);
    const { list, mark } = timelineView(timeline, (index) => this.#go(index));
    this.#mark = mark;
    const buttons = element(
      'div',
      { class: 'ui-row', role: 'group', 'aria-label': 'Steps' },
      button('First', () => this.#go(0)),
      button('Back', () => this.#go(this.#step - 1)),
      button('Forward', () => this.#go(this.#step + 1)),
      ...(decisiveStep(this.#steps) === undefined ? [] : [button('Where it broke', () => this.start())]),
      this.#play,
    );
    const signs = legend(systemNamed(system).roles(session));
    this.cluster = element('div', {}, this.#scene.body, signs, this.#faults);
    this.steps = element(
      'section',
      {},
      buttons,
      this.#words,
      element('div', { class: 'ui-scroll', tabindex: 0, role: 'group', 'aria-label': 'Timeline' }, list),
      this.#system.body,
      this.#tableAge,
    );
  }

  /** Shows the step at which the property broke, or else the last one. */
  start(): void {
    this.#go(decisiveStep(this.#steps) ?? this.#steps.length - 1);
  }

  #go(to: number): void {
    const steps = this.#steps;
    this.#step = Math.max(0, Math.min(to, steps.length - 1));
    const step = steps[this.#step];
    if (!step) return;
    write(this.#words, `Step ${this.#step + 1} of ${steps.length}: ${step.label}`);
    const { model, tableAge = '' } = clusterAtStep(this.#events, steps, this.#step, this.#played);
    write(this.#tableAge, tableAge);
    this.#scene.show(model, step);
    write(this.#faults, model.faults.map(({ what }) => `In force: ${what}.`).join(' '));
    this.#system.show(model.view, violationsIn(model));
    // The table decides how much room the timeline has, so this comes last.
    this.#mark(this.#step);
  }

  #togglePlay(): void {
    const last = this.#steps.length - 1;
    if (this.#timer) {
      clearInterval(this.#timer);
      this.#timer = undefined;
    } else {
      if (this.#step === last) this.#go(0);
      this.#timer = setInterval(() => {
        if (this.#step < last) this.#go(this.#step + 1);
        else this.#togglePlay();
      }, STEP_MS);
    }
    write(this.#play, this.#timer ? 'Stop' : 'Play');
  }

  /** Moves with the arrow keys, Home, and End. */
  press(event: KeyboardEvent): void {
    const places: Record<string, number> = {
      ArrowLeft: this.#step - 1,
      ArrowRight: this.#step + 1,
      Home: 0,
      End: Number.POSITIVE_INFINITY,
    };
    const to = places[event.key];
    if (to === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    this.#go(to);
  }
}

function legend(roles: readonly string[]): HTMLElement {
  return element(
    'p',
    { class: 'ui-faint ui-replay-legend' },
    ...[...roles, 'dead'].map((sign) => element('span', { class: `role ${sign}` }, sign)),
    element('span', { class: 'role cut' }, 'isolated or paused'),
    element('span', {}, 'dotted line: broken link'),
  );
}
