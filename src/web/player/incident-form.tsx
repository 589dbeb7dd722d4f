/** What an incident adds to a figure: a box for any step, and the verdict. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { PROVES_NOTHING } from '../../course/incidents/texts.ts';
import { Queue } from '../../machine/queue.ts';
import type { UserError } from '../../machine/user-error.ts';
import type { Judgment } from '../../observe/playback/incident-judge.ts';
import type { Player } from './player.ts';

export interface PageIncident {
  id: string;
  /** See `judgeScenario`. */
  judge(scenario: string, signal: AbortSignal): Promise<Judgment>;
}

/** Takes any step, and lists the reader's steps as a scenario for the terminal. */
export function IncidentForm({ scenario, player }: { scenario: string; player: Player }) {
  const input = useRef<HTMLInputElement>(null);
  const submit = (event: Event) => {
    event.preventDefault();
    const [verb = '', ...args] = input.current!.value.replace(/\s&$/, '').trim().split(/\s+/);
    void player.act({ do: verb, args });
    input.current!.select();
  };
  return (
    <div class="cluster-form">
      <form class="ui-row" onSubmit={submit}>
        <label>
          Or type a step: <input type="text" autocapitalize="off" spellcheck={false} ref={input} />
        </label>
        <button type="submit">Do it</button>
      </form>
      <details>
        <summary>Your scenario so far</summary>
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
  return `✔ Reproduced: ${impact}. Correct code survives the same steps. To find the cause and fix it: npx dsc oncall ${id}`;
}
