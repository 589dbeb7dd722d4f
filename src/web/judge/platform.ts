import { solutionOf } from '../../course/derive/derive-tree.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { courseLanguages } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import type { Code, Copies, Platform, Tools } from '../../verify/pool/platform.ts';
import { mount, textsIn, unmount } from '../node/files.ts';
import { linkLibrary, linkProgram } from './link.ts';
import { loadPack } from './pack.ts';
import { PageThread } from './threads.ts';
import { Refusal } from './translate.ts';

/** The judge's home in a browser. It uses one thread at a time, because a phone has little memory. */
export const PAGE: Platform = {
  processors: 1,
  startThread: () => new PageThread(),
  tools: async () => tools,
};

/** Puts texts where the judge looks for code, in place of whatever was in this folder. */
export function placeCode(
  folder: string,
  lesson: Lesson,
  language: Language,
  texts: Iterable<readonly [string, string]>,
): Code {
  const code = { typescript: `${folder}/typescript`, python: `${folder}/python` };
  unmount(folder);
  mount(code[language], texts);
  return { lesson, languages: [language], code, composeFile: '' };
}

const tools: Tools = {
  readTexts: async ({ code }, language) => textsIn(code[language]),
  findPython: async () => new URL('python/', location.href).href,
  async readLaunch({ lesson, code, languages }) {
    const [language] = courseLanguages(languages);
    const launch = structuredClone((await loadPack(lesson.number)).launches[language]);
    for (const { build } of launch.model.services) build!.context = code[language];
    return launch;
  },
  async buildProgram({ lesson, code }) {
    try {
      return linkProgram(code.typescript, lesson.system, textsIn(code.typescript));
    } catch (error) {
      if (error instanceof Refusal) return error.message;
      throw error;
    }
  },
  buildLibrary: linkLibrary,
  openCopies,
};

let folders = 0;

function openCopies(): Copies {
  const parent = `/copies/${++folders}`;
  const next = () => `${parent}/${++folders}`;
  return {
    async of({ lesson, code, languages: [language] }, swaps) {
      const swapped = swaps.map(({ file, text }) => [file, text] as const);
      return placeCode(next(), lesson, language!, [...textsIn(code[language!]), ...swapped]);
    },
    ofSolution: async (lesson) =>
      placeCode(next(), lesson, 'typescript', await solutionOf('typescript', lesson.number)),
    remove: async () => unmount(parent),
  };
}
