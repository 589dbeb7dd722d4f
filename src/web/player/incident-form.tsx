/** What an incident adds to a figure: a box for any step, and the verdict. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ImpactDetector } from '../../course/incidents/incident.ts';
import { PROVES_NOTHING } from '../../course/incidents/texts.ts';
import { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { RunPlan } from '../../observe/playback/observer.ts';
import type { CompiledProgram } from '../../simulator/world/program-process.ts';
import { actionWords } from './action-words.ts';
import type { FigureSetup } from './figure-setup.ts';
import type { Player } from './player.ts';

/** The same impact can reach a client a little later with our code, so that run goes on for this much longer, virtual ms. */
const CONTROL_MS = 200;

export interface PageIncident {
  id: string;
  impact: ImpactDetector;
  /** Our fixed code, and the cluster with our settings. */
  fixed: { program: CompiledProgram; plan: RunPlan };
}

/** Takes any step, and lists the reader's steps as a scenario for the terminal. */
export function IncidentForm({ setup, player }: { setup: FigureSetup; player: Player }) {
  const input = useRef<HTMLInputElement>(null);
  const submit = (event: Event) => {
    event.preventDefault();
    const [verb = '', ...args] = input.current!.value.replace(/\s&$/, '').trim().split(/\s+/);
    void player.act({ do: verb, args });
    input.current!.select();
  };
  const { actions, now } = player.run;
  const own = actions.filter((action) => !setup.actions.includes(action) && action.at <= now);
  const lines = own.map((action) => actionWords({ ...action, at: Math.max(0, action.at - setup.begin) }));
  lines.push(`${Math.max(0, Math.ceil(now - setup.begin))} wait 1s`);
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
        <pre>{lines.join('\n')}</pre>
      </details>
    </div>
  );
}

interface VerdictProps {
  incident: PageIncident;
  player: Player;
  /** How often the nodes have been asked what they know. Each time, it looks for the impact. */
  polls: number;
}

export function IncidentVerdict({ incident, player, polls }: VerdictProps) {
  const [verdict, setVerdict] = useState('');
  /** The impact that the verdict is about. */
  const judged = useRef<string | undefined>('');
  useLayoutEffect(() => {
    void player.meanwhile(async () => {
      const seen = incident.impact(await player.run.seen());
      if (seen !== judged.current) setVerdict(await judge(incident, player.run, seen));
      judged.current = seen;
    });
  }, [incident, player, polls]);
  return (
    <p class="cluster-verdict" role="status">
      {verdict}
    </p>
  );
}

/** As in the terminal, the reader's steps count if a client sees the impact, and wouldn't with our fix. */
async function judge({ id, impact, fixed }: PageIncident, run: ClusterRun, seen: string | undefined) {
  if (!seen) return 'Not reproduced yet.';
  const control = new ClusterRun(fixed.program, fixed.plan, run.actions);
  await control.goTo(run.now + CONTROL_MS);
  const ours = impact(await control.seen());
  if (ours) return `Even with correct code, ${ours}. ${PROVES_NOTHING} Go back in time to try again.`;
  return `✔ Reproduced: ${seen}. Correct code survives the same steps. To find the cause and fix it: npx dsc oncall ${id}`;
}
