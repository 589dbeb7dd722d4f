/** What the editor shows in figures. */
import type { ClusterEvent } from '../../observe/model/events.ts';
import type { CheckResult } from '../../verify/verdict.ts';
import type { ReadersCode } from '../judge/protocol.ts';
import { element } from '../widgets/dom.ts';

/**
 * Draws the run of a failed check, which readers can step through. It opens where the promise broke.
 * @param container has to be visible; its content is replaced
 * @throws Error if the figure's files can't be loaded
 */
export async function showRun(
  container: HTMLElement,
  { check, run }: { check: CheckResult; run: ClusterEvent[] },
): Promise<void> {
  const styles = new Promise((onload, reject) => {
    const onerror = () =>
      reject(new Error("The figure couldn't be loaded. Check your connection, and try again."));
    const href = `${path_to_root}assets/clusters/run.css`;
    container.replaceChildren(element('link', { rel: 'stylesheet', href, onload, onerror }));
  });
  const [{ Replay }] = await Promise.all([import('../panel/replay.ts'), styles]);
  const replay = new Replay({ check, events: run });
  replay.body.className = 'recorded-run ui-parts';
  container.append(replay.body);
  replay.start();
}

/**
 * Lets readers run their code in the page's clusters. Nothing is loaded or run until they ask for it.
 * @param judgeFolder where `judgeFiles` were put, ending in a slash
 * @returns `changed`, to call after each edit, and when the reader chooses another language
 */
export function offerReadersCode(
  _codeOf: (session: number) => Promise<ReadersCode>,
  _judgeFolder: URL,
): { changed(): void } {
  return { changed() {} };
}
