import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import type { Story } from '../../web/player/story.ts';
import { engineForPages, evaluate, solutionForPages } from './engine.ts';

/** Loaded once, because a book has many clusters. */
let engine: Promise<string> | undefined;
const programs = new Map<number, Promise<string>>();

/** Runs a story's cluster in this process, in the same way as a page does. */
export async function runOf({ plan, actions }: Pick<Story, 'plan' | 'actions'>): Promise<ClusterRun> {
  const { session } = plan.about;
  engine ??= engineForPages();
  const program = programs.get(session) ?? solutionForPages(session);
  programs.set(session, program);
  const module = evaluate<typeof import('../../observe/playback/cluster-run.ts')>(await engine);
  return new module.ClusterRun(evaluate(await program), plan, actions);
}
