import { useLayoutEffect, useState } from 'preact/hooks';
import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { violationsIn } from '../../observe/model/violations.ts';
import { CLIENT } from '../../systems/events.ts';
import type { TimelineRow } from '../../verify/report/timeline.ts';
import type { Leg } from '../drawing/legs.ts';
import { sceneSvg } from '../drawing/scene.ts';
import { useWidth } from '../widgets/hooks.ts';
import { Html } from '../widgets/html.tsx';

/** How long a step's message travels, ms, and how far it gets, 0..1. After that, it stays where it can be read. */
const TRAVEL_MS = 700;
const FARTHEST = 0.7;
const FARTHEST_IF_LOST = 0.5;

const calm = window.matchMedia('(prefers-reduced-motion: reduce)');

interface Props {
  model: ClusterModel;
  steps: readonly TimelineRow[];
  index: number;
  /** The names of the nodes. */
  services: readonly string[];
}

/** The nodes as they were at a step of a recorded check, and the step's message between them. */
export function ReplayScene({ model, steps, index, services }: Props) {
  const [ref, width] = useWidth();
  const step = steps[index]!;
  const past = steps.slice(0, index + 1);
  const people = peopleAfter(past, steps, services);
  const svg = sceneSvg(model, {
    now: step.at,
    client: steps.some(({ from }) => from === CLIENT) ? CLIENT : undefined,
    people,
    disconnected: Object.keys(people).filter((person) => hasLost(person, people[person]!, past)),
    width,
    legs: legsOf(step, useTravel(step)),
    violations: violationsIn(model),
  });
  return <Html ref={ref} class="cluster-drawing" html={svg} />;
}

/** @returns how much of the travel time of the step's message has passed, 0..1 */
function useTravel(step: TimelineRow): number {
  const [passed, setPassed] = useState(0);
  useLayoutEffect(() => {
    const began = performance.now();
    let frame = 0;
    const move = () => {
      const share = calm.matches ? 1 : Math.min(1, (performance.now() - began) / TRAVEL_MS);
      setPassed(share);
      if (share < 1) frame = requestAnimationFrame(move);
    };
    move();
    return () => cancelAnimationFrame(frame);
  }, [step]);
  return passed;
}

/** The node that each named client last talked to, or else the first one that it will. */
function peopleAfter(past: Props['steps'], steps: Props['steps'], services: Props['services']) {
  const people: Record<string, string> = {};
  for (const { from = CLIENT, to = CLIENT } of [...steps.toReversed(), ...past]) {
    const [node, person] = services.includes(from) ? [from, to] : [to, from];
    if (person !== CLIENT && !services.includes(person) && node !== CLIENT) people[person] = node;
  }
  return people;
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
