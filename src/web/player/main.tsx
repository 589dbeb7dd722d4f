import { render } from 'preact';
import { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { CompiledProgram } from '../../simulator/world/program-process.ts';
import { Announcer } from '../widgets/announcer.ts';
import { newRoot } from '../widgets/new-root.ts';
import { ClusterFigure } from './cluster-figure.tsx';
import type { FigureSetup } from './figure-setup.ts';
import type { PageIncident } from './page-incident.ts';
import { atMoment, lastMessage, parseFragment, type SharedMoment } from './shared-moment.ts';

/**
 * Brings a figure to life. `book/look/clusters.js` calls this when the figure comes near the view.
 * @param figure an element that the `{{#cluster}}` directive has made
 * @param program the nodes' program
 * @param shared the end of the page's address, if it leads to a moment of this cluster
 * @returns false if that moment doesn't exist anymore, so the figure begins as usual
 */
export async function bringToLife(
  figure: HTMLElement,
  program: CompiledProgram & { incident?: PageIncident },
  shared?: string,
): Promise<boolean> {
  const script = figure.querySelector('script')!;
  const setup: FigureSetup = JSON.parse(script.textContent);
  const announcer = new Announcer();
  const runOf = async ({ plan, actions, begin }: FigureSetup) => {
    const run = new ClusterRun(program, plan, actions, (text) => announcer.say(text));
    await run.goTo(begin);
    return run;
  };
  /** A moment can name nodes that the cluster doesn't have anymore. */
  const runAt = async (moment: SharedMoment | undefined) =>
    moment && runOf(atMoment(setup, moment)).catch(() => undefined);
  const moment = parseFragment(shared ?? '');
  const found = await runAt(moment);
  const isSame = found !== undefined && lastMessage(found.model) === moment?.after;
  const run = isSame
    ? found
    : ((await runAt(parseFragment(program.incident?.savedSteps(figure.id) ?? ''))) ?? (await runOf(setup)));
  const root = newRoot();
  script.before(root);
  figure.classList.add('alive');
  const props = { figure, setup, run, announcer, incident: program.incident };
  render(<ClusterFigure {...props} playsAtOnce={setup.autoplay && !isSame} />, root);
  return shared === undefined || isSame;
}
