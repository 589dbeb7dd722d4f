/** What an incident adds to a figure: a box for any step, and the verdict. It's in the incident's own script. */
import type { ImpactDetector } from '../../course/incidents/incident.ts';
import { PROVES_NOTHING } from '../../course/incidents/texts.ts';
import type { RunPlan } from '../../observe/playback/observer.ts';
import type { CompiledProgram } from '../../simulator/world/program-process.ts';
import { element, write } from '../widgets/dom.ts';
import { actionWords } from './action-words.ts';
import type { FigureAddition } from './main.ts';

/** The same impact can reach a client a little later with our code, so that run goes on for this much longer, virtual ms. */
const CONTROL_MS = 200;

export interface PageIncident {
  id: string;
  impact: ImpactDetector;
  /** Our fixed code, and the cluster with our settings. */
  fixed: { program: CompiledProgram; plan: RunPlan };
}

/** As in the terminal, the reader's steps count if a client sees the impact, and wouldn't with our fix. */
export function incidentForm({ id, impact, fixed }: PageIncident): FigureAddition {
  return ({ player, run, setup, Run }) => {
    const verdict = element('p', { class: 'cluster-verdict', role: 'status' });
    const steps = element('pre');
    const input = element('input', { type: 'text', autocapitalize: 'off', spellcheck: 'false' });
    const onsubmit = (event: Event) => {
      event.preventDefault();
      const [verb = '', ...args] = input.value.replace(/\s&$/, '').trim().split(/\s+/);
      void player.act({ do: verb, args });
      input.select();
    };
    const form = element(
      'form',
      { class: 'ui-row', onsubmit },
      element('label', {}, 'Or type a step: ', input),
      element('button', {}, 'Do it'),
    );
    const soFar = element('details', {}, element('summary', {}, 'Your scenario so far'), steps);

    const judge = async (seen: string | undefined) => {
      if (!seen) return 'Not reproduced yet.';
      const control = new Run(fixed.program, fixed.plan, run.actions);
      await control.goTo(run.now + CONTROL_MS);
      const ours = impact(await control.seen());
      if (ours) return `Even with correct code, ${ours}. ${PROVES_NOTHING} Go back in time to try again.`;
      return `✔ Reproduced: ${seen}. Correct code survives the same steps. To find the cause and fix it: npx dsc oncall ${id}`;
    };
    /** The impact that the verdict is about. */
    let judged: string | undefined = '';
    const update = async () => {
      const own = run.actions.filter((action) => !setup.actions.includes(action) && action.at <= run.now);
      const lines = own.map((action) => actionWords({ ...action, at: Math.max(0, action.at - setup.begin) }));
      write(steps, [...lines, `${Math.max(0, Math.ceil(run.now - setup.begin))} wait 1s`].join('\n'));
      const seen = impact(await run.seen());
      if (seen !== judged) write(verdict, await judge(seen));
      judged = seen;
    };
    return {
      verdict,
      body: element('div', { class: 'cluster-form' }, form, soFar),
      show: () => void player.meanwhile(update),
    };
  };
}
