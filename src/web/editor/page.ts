/** The only script that the course's site adds to every page. It shows progress, and loads the editor on first use. */
import { exerciseFile } from '../../course/lessons/languages.ts';
import { element, partOf } from '../widgets/dom.ts';
import { chosenLanguage, keysOf, load, onChange } from './storage.ts';

const NOT_LOADED =
  location.protocol === 'file:'
    ? "The editor can't run in a page that was opened as a file. Put the book's folder on any web server."
    : "The editor couldn't be loaded. Check your connection, and reload the page.";

const previews = document.querySelectorAll<HTMLElement>('.task-preview');
for (const preview of previews) preview.addEventListener('click', () => openEditors(preview));
if (keysOf('file').length > 0 && document.querySelector('.task, .cluster')) void openEditors();
showProgress();
onChange(showProgress);

/**
 * Turns the page's task boxes into editors.
 * @param clicked the box that gets the focus
 */
async function openEditors(clicked?: HTMLElement): Promise<void> {
  const say = (text: string) => {
    for (const each of clicked ? [clicked] : previews) partOf(each, '[role=status]').textContent = text;
  };
  say('Loading the editor…');
  try {
    const url = new URL(`${path_to_root}assets/editor/main.js`, location.href);
    const editor: typeof import('./main.ts') = await import(url.href);
    await editor.open(clicked?.closest('.task'));
    say('');
  } catch (error) {
    console.error(error);
    say(NOT_LOADED);
  }
}

/** In the table of contents, says how many functions work in each chapter that the reader has begun. */
function showProgress(): void {
  const language = chosenLanguage();
  for (const link of document.querySelectorAll<HTMLAnchorElement>('.chapter-item a')) {
    link.querySelector('.work-done')?.remove();
    const tasks = SITE.tasks.filter(({ page }) => link.href.endsWith(page));
    if (!tasks.some(({ file }) => load('file', `${language}/${exerciseFile(file, language)}`))) continue;
    const session = `${language} ${tasks[0]!.session}`;
    const { length } = tasks.filter(({ name }) => load('done', `${session} ${name}`));
    const isKept = load('done', session);
    const words = isKept ? '✔ kept in virtual time' : `${length} of ${tasks.length} working`;
    link.append(element('small', { class: 'work-done', 'data-kept': isKept }, ` ${words}`));
  }
}
