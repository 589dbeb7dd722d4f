/** The editors of a page. `page.ts` loads this on first use. */

import { CodeSwitch, clustersInPage } from '../own-code/code-switch.ts';
import { element, partOf } from '../widgets/dom.ts';
import { loadStarter, runnableCodeOf } from './readers-code.ts';
import { chosenLanguage, hasUnsaved, keysOf, load, onChange } from './storage.ts';
import { TaskEditor } from './task-editor.ts';
import { nextChapter } from './verdict-view.ts';
import { JUDGE_FOLDER } from './verifier.ts';

/** By the task's id and the language. */
const editors = new Map<string, TaskEditor>();

const styles = new Promise((onload, onerror) => {
  const href = `${path_to_root}assets/editor/editor.css`;
  document.head.append(element('link', { rel: 'stylesheet', href, onload, onerror }));
});

const read = (session: number) => runnableCodeOf(session, chosenLanguage(), () => true);
const python = new URL('python/', JUDGE_FOLDER).href;
const switches = clustersInPage().map((cluster) => new CodeSwitch(cluster, { read, python }));
const allCode = () =>
  JSON.stringify([chosenLanguage(), keysOf('file').map((path) => load('file', path)!.text)]);
let lastCode = allCode();
onChange(() => {
  const code = allCode();
  if (code === lastCode) return;
  lastCode = code;
  for (const each of switches) each.markOutdated();
  // If the other language can't be loaded, its previews stay, and a click says why.
  open().catch(() => {});
});
window.addEventListener('beforeunload', (event) => {
  if (hasUnsaved()) event.preventDefault();
});

/** The reward for the landing page's task: its cluster runs the reader's code, and the first chapter is a click away. */
function showElection(): void {
  void switches[0]?.present(nextChapter());
}

/**
 * Gives each task of the page an editor in the reader's language, unless it has one.
 * @param clicked the task that gets the focus
 * @throws if something can't be downloaded
 */
export async function open(clicked?: Element | null): Promise<void> {
  const language = chosenLanguage();
  for (const box of document.querySelectorAll<HTMLElement>('.task')) {
    const task = SITE.tasks.find(
      ({ session, name }) => String(session) === box.dataset.session && name === box.dataset.function,
    )!;
    const [starter] = await Promise.all([loadStarter(task.session, language), styles]);
    if (editors.has(`${box.id} ${language}`)) continue;
    const editor = new TaskEditor(
      task,
      language,
      starter,
      'sample' in box.dataset ? showElection : undefined,
    );
    editors.set(`${box.id} ${language}`, editor);
    partOf(box, `.task-preview[data-language=${language}]`).replaceWith(editor.body);
  }
  editors.get(`${clicked?.id} ${language}`)?.focus();
}
