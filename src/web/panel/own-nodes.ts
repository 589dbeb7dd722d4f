import { CodeSwitch, clustersInPage, type Figure } from '../own-code/code-switch.ts';
import { element } from '../widgets/dom.ts';
import type { Connection } from './connection.ts';

/** How often to ask whether the learner has saved a file, ms. */
const POLL_EVERY_MS = 1_000;

const NO_PYTHON =
  "These nodes run our solution, because this copy of the book can't run Python; the live panel shows your own nodes.";

/** Lets learners run their folder's code in the page's clusters that belong to the system they're working on. */
export async function offerOwnNodes(connection: Connection): Promise<void> {
  const clusters = clustersInPage();
  const code = clusters.length > 0 ? await connection.code() : undefined;
  if (!code) return;
  for (const cluster of clusters) {
    const { figure, system, session } = cluster;
    // An earlier session's code lacks what the story is about.
    if (system !== code.system || session > code.session) continue;
    if (code.hasTypeScript) followSaves(cluster, connection);
    else figure.prepend(element('p', { class: 'own-nodes' }, NO_PYTHON));
  }
}

/** Adds the switch. While it's on, each save starts the story again. */
function followSaves(figure: Figure, connection: Connection): void {
  let version: string | undefined;
  const read = async () => {
    version = undefined;
    version = (await connection.code())?.version;
    return connection.program();
  };
  const choice = new CodeSwitch(figure, { read });
  setInterval(async () => {
    if (!choice.isOn || document.hidden) return;
    // The panel itself says if dsc is gone.
    const code = await connection.code().catch(() => undefined);
    if (choice.isOn && code && version && code.version !== version) await choice.run();
  }, POLL_EVERY_MS);
}
