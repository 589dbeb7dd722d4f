import { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { CompiledProgram } from '../../simulator/world/program-process.ts';
import { partOf } from '../widgets/dom.ts';
import { type AddedPart, ClusterFigure } from './cluster-figure.ts';
import type { FigureSetup } from './figure-setup.ts';
import type { Player } from './player.ts';
import { atMoment, fragmentOf, lastMessage, parseFragment } from './shared-moment.ts';

/** Makes another part for a figure. It gets the class of runs, because a page must have only one copy of the simulator. */
export type FigureAddition = (figure: {
  player: Player;
  run: ClusterRun;
  setup: FigureSetup;
  Run: typeof ClusterRun;
}) => AddedPart;

/** The cluster that each figure shows. */
const shown = new WeakMap<HTMLElement, ClusterFigure>();

/**
 * Brings a figure to life. `book/look/clusters.js` calls this when the figure comes near the view.
 * @param figure an element that the `{{#cluster}}` directive has made
 * @param program the nodes' program
 * @param shared the end of the page's address, if it leads to a moment of this cluster
 * @returns false if that moment doesn't exist anymore, so the figure begins as usual
 */
export async function bringToLife(
  figure: HTMLElement,
  program: CompiledProgram,
  shared?: string,
): Promise<boolean> {
  const setup: FigureSetup = JSON.parse(partOf(figure, 'script').textContent);
  const show = (changed: FigureSetup) => showCluster(figure, program, setup, changed);
  const moment = shared === undefined ? undefined : parseFragment(shared);
  // The moment can name nodes that the cluster doesn't have anymore.
  const found = moment && (await show(atMoment(setup, moment)).catch(() => undefined));
  const isSame = found !== undefined && lastMessage(found.run.model) === moment?.after;
  if (!isSame) await show(setup);
  new IntersectionObserver((entries) => {
    // A busy page gets several changes at once.
    shown.get(figure)!.player.isVisible = entries.at(-1)!.isIntersecting;
  }).observe(figure);
  if (!isSame) shown.get(figure)!.playIfAutomatic();
  return shared === undefined || isSame;
}

/**
 * Puts a cluster into the figure, in place of the one that might be there.
 * @param changed the setup as the reader changed it. Links leave out the original's own actions.
 */
async function showCluster(
  figure: HTMLElement,
  program: CompiledProgram & { addition?: FigureAddition },
  setup: FigureSetup,
  changed: FigureSetup,
): Promise<ClusterFigure> {
  const linkTo = ({ now, actions, model }: ClusterRun) =>
    fragmentOf(figure.id, {
      seed: setup.plan.seed,
      at: now,
      actions: actions.filter((action) => !setup.actions.includes(action)),
      after: lastMessage(model),
    });
  const cluster = new ClusterFigure(changed, program, linkTo);
  shown.get(figure)?.body.remove();
  shown.set(figure, cluster);
  partOf(figure, 'script').before(cluster.body);
  figure.classList.add('alive');
  await cluster.begin(changed.begin);
  const { player, run } = cluster;
  if (program.addition) cluster.add(program.addition({ player, run, setup, Run: ClusterRun }));
  return cluster;
}
