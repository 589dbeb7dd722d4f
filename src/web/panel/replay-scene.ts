import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { violationsIn } from '../../observe/model/violations.ts';
import { CLIENT } from '../../systems/events.ts';
import type { TimelineRow } from '../../verify/report/timeline.ts';
import type { Leg } from '../drawing/legs.ts';
import { sceneSvg } from '../drawing/scene.ts';
import { element } from '../widgets/dom.ts';

/** How long a step's message travels, ms, and how far it gets, 0..1. After that, it stays where it can be read. */
const TRAVEL_MS = 700;
const FARTHEST = 0.7;
const FARTHEST_IF_LOST = 0.5;

const calm = window.matchMedia('(prefers-reduced-motion: reduce)');

/** The nodes as they were at a step of a recorded check, and the step's message between them. */
export class ReplayScene {
  readonly body = element('div', { class: 'cluster-drawing' });
  readonly #hasClient: boolean;
  readonly #steps: readonly TimelineRow[];
  readonly #services: readonly string[];
  #frame = 0;

  /** @param services the names of the nodes */
  constructor(steps: readonly TimelineRow[], services: readonly string[]) {
    this.#steps = steps;
    this.#services = services;
    this.#hasClient = steps.some(({ from }) => from === CLIENT);
  }

  /** The node that each named client last talked to, or else the first one that it will. */
  #peopleAfter(past: readonly TimelineRow[]): Record<string, string> {
    const people: Record<string, string> = {};
    for (const { from = CLIENT, to = CLIENT } of [...this.#steps.toReversed(), ...past]) {
      const [node, person] = this.#services.includes(from) ? [from, to] : [to, from];
      if (person !== CLIENT && !this.#services.includes(person) && node !== CLIENT) people[person] = node;
    }
    return people;
  }

  show(model: ClusterModel, step: TimelineRow): void {
    cancelAnimationFrame(this.#frame);
    const began = performance.now();
    const past = this.#steps.slice(0, this.#steps.indexOf(step) + 1);
    const people = this.#peopleAfter(past);
    const disconnected = Object.keys(people).filter((person) => hasLost(person, people[person]!, past));
    const draw = () => {
      const passed = calm.matches ? 1 : Math.min(1, (performance.now() - began) / TRAVEL_MS);
      this.body.innerHTML = sceneSvg(model, {
        now: step.at,
        client: this.#hasClient ? CLIENT : undefined,
        people,
        disconnected,
        width: this.body.clientWidth,
        legs: legsOf(step, passed),
        violations: violationsIn(model),
      });
      if (passed < 1) this.#frame = requestAnimationFrame(draw);
    };
    draw();
  }
}

/** Whether a person's node was killed after their last frame. */
function hasLost(person: string, node: string, past: readonly TimelineRow[]): boolean {
  const killed = past.findLastIndex(
    ({ from, event }) => from === node && event.type === 'note' && event.fault?.kind === 'kill',
  );
  return (
    killed > past.findLastIndex(({ kind, from, to }) => kind === 'message' && [from, to].includes(person))
  );
}

/** @param passed how much of the message's travel time has passed, 0..1 */
function legsOf({ kind, from, to, event }: TimelineRow, passed: number): Leg[] {
  if (from === undefined || to === undefined || event.type !== 'message') return [];
  const summary = event.summary[to === event.to ? 'request' : 'response'];
  const isLost = kind === 'lost';
  const progress = passed * (isLost ? FARTHEST_IF_LOST : FARTHEST);
  const onItsWay = kind === 'response' ? 'response' : 'request';
  return [{ seq: 0, kind: isLost && passed === 1 ? 'lost' : onItsWay, from, to, text: summary, progress }];
}
