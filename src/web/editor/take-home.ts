import { MAX_WORK_BYTES, type PageWork, parsePageWork, WORK_FILE } from '../../course/derive/edited-file.ts';
import { exerciseFile, LANGUAGES, type Language } from '../../course/lessons/languages.ts';
import { button, element } from '../widgets/dom.ts';
import { ReadersFile } from './readers-code.ts';
import { keysOf, load, save } from './storage.ts';

const WHY =
  "In this page, time, the network, and the disks are simulated, and nothing checks your types. On your computer, your nodes are real processes that you can call, pause, and kill. You need them for the chapters' experiments, and to pass a session.";

/** "Continue on your computer": a file with all of the reader's code, and what to do with it. */
export function takeHome(session: number, language: Language): HTMLElement {
  const download = () => {
    const files = Object.fromEntries(keysOf('file').map((path) => [path, load('file', path)!]));
    const work: PageWork = { format: 'dsc-work-1', session, language, files };
    const href = URL.createObjectURL(new Blob([JSON.stringify(work, null, 2)], { type: 'application/json' }));
    element('a', { href, download: WORK_FILE }).click();
  };
  const step = (text: string, ...commands: string[]) =>
    element('li', {}, text, element('pre', { class: 'terminal' }, element('code', {}, commands.join('\n'))));
  const needs = language === 'python' ? 'git, Node.js, and Python' : 'git and Node.js';
  const steps = [
    element(
      'li',
      {},
      button(`Download ${WORK_FILE}`, download, { class: 'work-link' }),
      ', which has your code from every session.',
    ),
    step(
      `Get the course. You need ${needs}.`,
      `git clone ${SITE.repository} dsc`,
      'cd dsc',
      'npm ci',
      'npm run build',
    ),
    step('Move the file into that folder, and start your nodes.', `npx dsc start ${WORK_FILE}`),
  ];
  const summary = element('summary', {}, 'Continue on your computer');
  return element(
    'details',
    { class: 'work-home' },
    summary,
    element('p', {}, WHY),
    element('ol', {}, ...steps),
  );
}

/** "Import your work": takes the file from `takeHome` back, in this browser or another. */
export function bringBack(): HTMLElement {
  const status = element('p', { role: 'status' });
  const input = element('input', { type: 'file', accept: '.json' });
  input.onchange = async () => {
    const [file] = input.files ?? [];
    if (!file) return;
    const work =
      file.size > MAX_WORK_BYTES ? undefined : parsePageWork(await file.text().catch(() => '')).value;
    status.textContent = work
      ? importWork(work)
      : `${file.name} is damaged, or it isn't from this book. Nothing has changed.`;
    input.value = '';
  };
  const label = element(
    'label',
    {},
    `If you've downloaded ${WORK_FILE} before, you can go on from there. `,
    input,
  );
  return element(
    'details',
    { class: 'work-home' },
    element('summary', {}, 'Import your work'),
    element('p', {}, label),
    status,
  );
}

/** Stores the files that have tasks, and keeps a copy of each one that it replaces. @returns what happened, for the reader */
function importWork({ files }: PageWork): string {
  const imported = new Set<string>();
  for (const language of LANGUAGES) {
    for (const { session, name, file } of SITE.tasks) {
      const path = `${language}/${exerciseFile(file, language)}`;
      const edited = files[path];
      if (edited && edited.text !== load('file', path)?.text) {
        new ReadersFile(path, edited.starter).keepCopy();
        save('file', path, { text: edited.text, starter: edited.starter });
        imported.add(path);
      }
      if (!imported.has(path)) continue;
      // Earlier verdicts were about other code.
      save('done', `${language} ${session}`, undefined);
      save('done', `${language} ${session} ${name}`, undefined);
    }
  }
  if (imported.size === 0) return 'This browser already has all the code in that file.';
  return `Imported ${[...imported].join(', ')}. Any code that this replaced is under "Copies".`;
}
