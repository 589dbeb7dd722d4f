/** What the editor shows in figures. */
import type { ClusterEvent } from '../../observe/model/events.ts';
import type { CheckResult } from '../../verify/verdict.ts';
import type { ReadersCode } from '../judge/protocol.ts';
import { CodeSwitch, clustersInPage } from '../own-code/code-switch.ts';

/**
 * Draws the run of a failed check, which readers can step through. It opens where the promise broke.
 * @param container has to be visible; its content is replaced
 * @throws Error if the figure's files can't be loaded
 */
export async function showRun(
  container: HTMLElement,
  { check, run }: { check: CheckResult; run: ClusterEvent[] },
): Promise<void> {
  const { Replay } = await import('../panel/replay.ts');
  const replay = new Replay({ check, events: run });
  replay.body.className = 'recorded-run ui-parts';
  container.replaceChildren(replay.body);
  replay.start();
}

/**
 * Lets readers run their code in the page's clusters. Nothing is loaded or run until they ask for it.
 * @param judgeFolder where `judgeFiles` were put, ending in a slash
 * @returns `changed`, to call after each edit, and when the reader chooses another language
 */
export function offerReadersCode(
  codeOf: (session: number) => Promise<ReadersCode>,
  judgeFolder: URL,
): { changed(): void } {
  const source = { read: codeOf, python: new URL('python/', judgeFolder).href };
  const switches = clustersInPage().map((cluster) => new CodeSwitch(cluster, source));
  return {
    changed() {
      for (const each of switches) each.markOutdated();
    },
  };
}
