import { readFile } from 'node:fs/promises';
import { runOf } from '../../src/book/clusters/page-scripts.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import type { ClusterRun } from '../../src/observe/playback/cluster-run.ts';
import { parseFigureScript } from '../../src/web/player/figure-script.ts';
import { type FigureSetup, setupOf } from '../../src/web/player/figure-setup.ts';

/** The setup of `book/clusters/<name>.yaml`, and the moment of its still picture, virtual ms. */
export async function readSetup(name: string): Promise<FigureSetup & { picture: number }> {
  const file = `book/clusters/${name}.yaml`;
  const { script } = parseFigureScript(file, await readFile(packagePath(file), 'utf8'));
  return { ...(await setupOf(script)), picture: script.picture };
}

/** A figure's cluster at a moment, virtual ms. */
export async function runTo(
  setup: Pick<FigureSetup, 'plan' | 'actions'>,
  moment: number,
): Promise<ClusterRun> {
  const run = await runOf(setup);
  await run.goTo(moment);
  return run;
}

/** Everything that's known about a run, as text. */
export function everythingIn({ model, now, actions }: Pick<ClusterRun, 'model' | 'now' | 'actions'>): string {
  const { nodes, faults, view, timers, messages, marks, lines } = model;
  return JSON.stringify({ now, actions, nodes, faults, view, timers, messages, marks, lines });
}

/** A page's window, once it has the values of `simulatorForPages` and `solutionForPages`, and perhaps a run of them. */
export type WithSimulator = typeof window & {
  simulator: { ClusterRun: typeof ClusterRun };
  program: ConstructorParameters<typeof ClusterRun>[0];
  run: ClusterRun;
};
