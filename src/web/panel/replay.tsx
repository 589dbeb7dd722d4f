import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { ClusterEvent } from '../../observe/model/events.ts';
import { decisiveStep } from '../../observe/model/replay.ts';
import { clusterAtStep } from '../../observe/model/replayed-cluster.ts';
import { violationsIn } from '../../observe/model/violations.ts';
import { systemNamed } from '../../systems/systems.ts';
import type { Timeline } from '../../verify/report/timeline.ts';
import { BrokenRules } from '../widgets/broken-rules.tsx';
import { Button } from '../widgets/button.tsx';
import { SystemSection } from '../widgets/system-section.tsx';
import { ReplayScene } from './replay-scene.tsx';
import { TimelineView } from './timeline.tsx';

/** How long each step is shown when the replay runs by itself, ms. */
const STEP_MS = 1_300;

interface Props {
  timeline: Timeline;
  /** The recording of the run that the timeline is from. */
  events: readonly ClusterEvent[];
  /** They go above and below the drawing of the nodes. */
  above: ComponentChildren;
  below: ComponentChildren;
}

/** Steps through a recorded check, and shows the cluster as it was at each row of the timeline. */
export function Replay({ timeline, events, above, below }: Props) {
  const { rows, played } = timeline;
  const last = rows.length - 1;
  const broke = decisiveStep(rows);
  const [step, setStep] = useState(broke ?? last);
  const [isPlaying, setPlaying] = useState(false);
  const goTo = (to: number) => setStep(Math.max(0, Math.min(to, last)));
  useKeys({ ArrowLeft: step - 1, ArrowRight: step + 1, Home: 0, End: last }, goTo);
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setTimeout(() => (step < last ? setStep(step + 1) : setPlaying(false)), STEP_MS);
    return () => clearTimeout(timer);
  }, [isPlaying, step, last]);
  const togglePlay = () => {
    if (!isPlaying && step === last) setStep(0);
    setPlaying(!isPlaying);
  };
  const { model, tableAge } = useMemo(
    () => clusterAtStep(events, rows, step, played),
    [events, rows, step, played],
  );
  const violations = violationsIn(model);
  const { services, system, session } = events.find((event) => event.type === 'cluster')!.cluster!;
  return (
    <>
      <section aria-label="Report">
        {above}
        <div>
          <ReplayScene model={model} steps={rows} index={step} services={[...services, ...(played ?? [])]} />
          <p class="ui-faint ui-replay-legend">
            {[...systemNamed(system).roles(session), 'dead'].map((sign) => (
              <span class={`role ${sign}`}>{sign}</span>
            ))}
            <span class="role cut">isolated or paused</span>
            <span>dotted line: broken link</span>
          </p>
          <p class="ui-in-force">{model.faults.map(({ what }) => `⚡ In force: ${what}.`).join(' ')}</p>
        </div>
        {below}
      </section>
      <section>
        <div class="ui-row" role="group" aria-label="Steps">
          <Button onClick={() => goTo(0)}>First</Button>
          <Button onClick={() => goTo(step - 1)}>Back</Button>
          <Button onClick={() => goTo(step + 1)}>Forward</Button>
          {broke !== undefined && <Button onClick={() => goTo(broke)}>Where it broke</Button>}
          <Button onClick={togglePlay}>{isPlaying ? 'Stop' : 'Play'}</Button>
        </div>
        <p role="status">{`Step ${step + 1} of ${rows.length}: ${rows[step]!.label}`}</p>
        <TimelineView timeline={timeline} replay={{ step, goTo }} />
        <BrokenRules violations={violations} timeWords={(at) => `${Math.round(at - timeline.began)} ms`} />
        {model.view && <SystemSection view={model.view} violations={violations} />}
        <p class="ui-faint">{tableAge}</p>
      </section>
    </>
  );
}

/** @param steps where each key goes */
function useKeys(steps: Record<string, number>, goTo: (step: number) => void): void {
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent) => {
      const to = steps[event.key];
      if (to === undefined || event.altKey || event.metaKey) return;
      event.preventDefault();
      goTo(to);
    };
    addEventListener('keydown', press, { capture: true });
    return () => removeEventListener('keydown', press, { capture: true });
  });
}
