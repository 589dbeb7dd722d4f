import { type PageWork, WORK_FILE } from '../../course/derive/edited-file.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { button, element } from '../widgets/dom.ts';
import { keysOf, load } from './storage.ts';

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
    step(`Get the course. You need ${needs}.`, `git clone ${SITE.repository} dsc`, 'cd dsc', 'npm ci'),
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
