import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { decisiveStep, stepsOf } from '../../observe/model/replay.ts';
import { clusterAtStep } from '../../observe/model/replayed-cluster.ts';
import { causeOf, statusOf } from '../../verify/outcome.ts';
import type { TimelineRow } from '../../verify/report/timeline.ts';
import { button, element, write } from '../widgets/dom.ts';
import type { RecordedCheck } from './backend.ts';
import { ReplayScene } from './replay-scene.ts';
import { timelineView } from './timeline.ts';

/** How long each step is shown when the replay runs by itself, ms. */
const STEP_MS = 1_300;

/** Steps through a recorded check, and shows the cluster as it was at each row of the timeline. */
export class Replay {
  readonly body: HTMLElement;
  readonly #recorded: RecordedCheck;
  readonly #steps: TimelineRow[];
  readonly #played: string[] | undefined;
  readonly #show: (model: ClusterModel, moment: number) => void;
  readonly #mark: (index: number) => void;
  readonly #words = element('p', { role: 'status' });
  readonly #tableAge = element('p', { class: 'ui-faint' });
  readonly #play = button('Play', () => this.#togglePlay());
  readonly #scene: ReplayScene;
  #step = 0;
  #timer: ReturnType<typeof setInterval> | undefined;

  /**
   * @param show called with the cluster as it was at a step, and the time of that step, epoch ms
   * @throws Error with a message for the reader if there's nothing to step through
   */
  constructor(recorded: RecordedCheck, show: (model: ClusterModel, moment: number) => void = () => {}) {
    this.#recorded = recorded;
    this.#steps = stepsOf(recorded.check);
    this.#show = show;
    const { property, outcome } = recorded.check;
    const failure = causeOf(outcome);
    if (failure.kind !== 'broken')
      throw new Error(`${property}: ${statusOf(outcome)}. dsc records the nodes only for checks that fail.`);
    const { cluster } = recorded.events.find((event) => event.type === 'cluster')!;
    this.#played = failure.timeline.played;
    this.#scene = new ReplayScene(this.#steps, [...(cluster?.services ?? []), ...(this.#played ?? [])]);
    const { list, mark } = timelineView(failure.timeline, (index) => this.#go(index));
    this.#mark = mark;
    const steps = element(
      'div',
      { class: 'ui-row', role: 'group', 'aria-label': 'Steps' },
      button('First', () => this.#go(0)),
      button('Back', () => this.#go(this.#step - 1)),
      button('Forward', () => this.#go(this.#step + 1)),
      button('Where it broke', () => this.start()),
      this.#play,
    );
    this.body = element(
      'section',
      { onkeydown: (event: KeyboardEvent) => this.#key(event) },
      element(
        'div',
        { class: 'ui-verdict', 'data-verdict': 'fail' },
        element('p', {}, element('b', {}, `✖ ${property}`)),
        element('p', {}, `Expected: ${failure.expected}`),
        element('p', {}, `Seen: ${failure.seen}`),
      ),
      this.#scene.body,
      steps,
      this.#words,
      element('div', { class: 'ui-scroll', tabindex: 0, role: 'group', 'aria-label': 'Timeline' }, list),
      this.#tableAge,
    );
  }

  /** Shows the step at which the property broke. */
  start(): void {
    this.#go(decisiveStep(this.#steps));
  }

  #go(to: number): void {
    const steps = this.#steps;
    this.#step = Math.max(0, Math.min(to, steps.length - 1));
    const step = steps[this.#step];
    if (!step) return;
    this.#mark(this.#step);
    write(this.#words, `Step ${this.#step + 1} of ${steps.length}: ${step.label}`);
    const { model, tableAge = '' } = clusterAtStep(this.#recorded.events, steps, this.#step, this.#played);
    write(this.#tableAge, tableAge);
    this.#scene.show(model, step);
    this.#show(model, step.at);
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

  #key(event: KeyboardEvent): void {
    const places: Record<string, number> = {
      ArrowLeft: this.#step - 1,
      ArrowRight: this.#step + 1,
      Home: 0,
      End: Number.POSITIVE_INFINITY,
    };
    const to = places[event.key];
    if (to === undefined) return;
    event.preventDefault();
    // mdBook would turn the page.
    event.stopPropagation();
    this.#go(to);
  }
}
