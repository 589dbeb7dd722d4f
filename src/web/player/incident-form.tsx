/** What an incident adds to a figure: a box for any step, and the verdict. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { PROVES_NOTHING } from '../../course/incidents/texts.ts';
import { Queue } from '../../machine/queue.ts';
import type { UserError } from '../../machine/user-error.ts';
import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { Judgment } from '../../observe/playback/incident-judge.ts';

/** It comes with the incident's own script, so that other figures don't load it. */
export interface PageIncident {
  id: string;
  /** See `judgeScenario`. */
  judge(scenario: string, signal: AbortSignal): Promise<Judgment>;
  /** See `takeSteps`. */
  take(steps: string, run: ClusterRun): Promise<void>;
}

interface FormProps {
  incident: PageIncident;
  scenario: string;
  take(steps: string): void;
  /** Why the last steps were refused. */
  problem: ComponentChildren;
}

/** Takes any lines of a scenario, and lists the reader's steps as one for the terminal. */
export function IncidentForm({ incident, scenario, take, problem }: FormProps) {
  const box = useRef<HTMLTextAreaElement>(null);
  const submit = (event: Event) => {
    event.preventDefault();
    take(box.current!.value);
    box.current!.select();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && !event.shiftKey && !event.isComposing) submit(event);
  };
  return (
    <div class="cluster-form">
      <form class="ui-row" onSubmit={submit}>
        <label>
          Or type a step:{' '}
          <textarea
            rows={1}
            required
            autocapitalize="off"
            spellcheck={false}
            ref={box}
            onKeyDown={onKeyDown}
          />
        </label>
        <button type="submit">Do it</button>
      </form>
      {problem}
      <details>
        <summary>Your scenario so far</summary>
        <p>
          To go on in the terminal, run <code>npx dsc oncall {incident.id}</code>, and paste these lines into
          its <code>scenario.txt</code>.
        </p>
        <pre>{scenario}</pre>
      </details>
    </div>
  );
}

const NOT_YET = 'Not reproduced yet.';

const judgments = new Queue();

/** The terminal's verdict on the reader's scenario. */
export function IncidentVerdict({ incident, scenario }: { incident: PageIncident; scenario: string }) {
  const [judged, setJudged] = useState({ scenario: '', verdict: NOT_YET });
  useEffect(() => {
    const outdated = new AbortController();
    const { signal } = outdated;
    if (scenario === judged.scenario) return;
    void judgments
      .run(() => incident.judge(scenario, signal))
      .then(
        (judgment) => verdictWords(judgment, incident),
        ({ message, fix = '' }: UserError) => `${message} ${fix}`,
      )
      .then((verdict) => signal.aborted || setJudged({ scenario, verdict }));
    return () => outdated.abort();
  }, [scenario]);
  const isJudged = judged.scenario === scenario;
  return (
    <p class="cluster-verdict" role="status" aria-busy={!isJudged}>
      {isJudged ? judged.verdict : 'Playing your steps with six seeds ...'}
    </p>
  );
}

function verdictWords({ kind, impact }: Judgment, { id }: PageIncident): string {
  if (kind === 'harmless') return NOT_YET;
  if (kind === 'unfair')
    return `Even with correct code, ${impact}. ${PROVES_NOTHING} Go back in time to try again.`;
  return `✔ Reproduced: ${impact}. Correct code survives the same steps. To find the cause and fix it, run npx dsc oncall ${id}, and paste your scenario into its scenario.txt.`;
}
