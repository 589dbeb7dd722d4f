import { useMemo } from 'preact/hooks';
import type { RunPlan } from '../../observe/playback/observer.ts';
import type { Action } from '../../observe/playback/playthrough.ts';
import { parseStep } from '../../scenario/step.ts';
import { MessageReader } from '../../systems/message-reader.ts';
import type { Player } from './player.ts';

/** The shortest time that the slider shows, virtual ms. */
const SHORTEST_MS = 3_000;

/** A slider from the beginning to the latest moment, with a mark for each action. Readers can go to any moment. */
export function TimeSlider({ player, plan: { about } }: { player: Player; plan: RunPlan }) {
  const { now, earliest, furthest } = player.run;
  const actions = player.run.actions.filter(({ at }) => at >= earliest);
  const reader = useMemo(() => new MessageReader(about.system, about.session), [about]);
  const end = Math.max(SHORTEST_MS, furthest, ...actions.map(({ at }) => at));
  return (
    <div class="cluster-time">
      <input
        type="range"
        min={earliest}
        max={Math.ceil(end)}
        value={Math.round(now)}
        aria-label="Time"
        aria-valuetext={`${(now / 1_000).toFixed(2)} seconds`}
        onInput={({ currentTarget }) => player.goTo(Number(currentTarget.value))}
      />
      <ul aria-label="What happens">
        {actions.map((action) => {
          const words = wordsOf(action, reader);
          return (
            <li
              title={words}
              data-do={action.do}
              data-ahead={action.at > now}
              style={{ '--at': (action.at - earliest) / (end - earliest) }}
            >
              {words}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

/** `2.00 s: isolate node1`, or `2.10 s: POST roof=slate at node1`. */
function wordsOf({ at, do: what, args }: Action, reader: MessageReader): string {
  const [name = '', ...rest] = args;
  let words = what === 'say' ? `${name} says "${rest.join(' ')}"` : `${what} ${args.join(' ')}`;
  const step = what === 'call' ? parseStep(words, { nodes: [name], people: [] }) : undefined;
  if (step?.kind === 'call') {
    const call = { ...step.request, body: step.request.body ?? '', status: null, response: null };
    words = `${reader.read(call, { isCall: true }).summary.request} at ${name}`;
  }
  return `${(at / 1_000).toFixed(2)} s: ${words}`;
}
