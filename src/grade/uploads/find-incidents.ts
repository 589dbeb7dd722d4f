/** Finds the work on an incident in an upload. */

import { posix } from 'node:path';
import { SETTINGS_FILE } from '../../course/incidents/deployment.ts';
import { incidentFiles, SCENARIO_FILE } from '../../course/incidents/files.ts';
import { incidentIds } from '../../course/incidents/incidents.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { LANGUAGES } from '../../course/lessons/languages.ts';
import { requireIncident } from '../../course/workspace/track.ts';
import type { Assignment } from '../assignment.ts';
import {
  type Copy,
  describeSkipped,
  filesBelow,
  folderOf,
  MAX_COPIES,
  tooManyCopies,
  toProgram,
} from './copy.ts';
import type { NoteVersions } from './several-people.ts';
import type { Files, Unpacked } from './unpack.ts';

const EXTENSIONS = { typescript: '.ts', python: '.py' };

/** What a browser or an LMS adds to a name that's taken: `shell-1.ts`, or `shell (1).ts`. */
const COPY_NUMBER = /(-\d+| \(\d+\))(?=\.\w+$)/;

/**
 * Each folder with a scenario is a copy, unless it's named after another incident. Missing files are filled in with the
 * incident's original ones.
 */
export async function findIncidents(
  { files, skipped }: Unpacked,
  { track }: Assignment,
  noteVersions: NoteVersions,
): Promise<Copy[]> {
  const id = requireIncident(track);
  const others = (await incidentIds()).filter((each) => each !== id);
  const scenarios = [...files.keys()].filter(
    (path) => posix.basename(path).replace(COPY_NUMBER, '') === SCENARIO_FILE,
  );
  const folders = new Set(
    scenarios.map(folderOf).filter((folder) => !others.includes(posix.basename(folder))),
  );
  noteVersions([...folders], id);
  if (folders.size > MAX_COPIES) throw tooManyCopies();
  const copies: Copy[] = [];
  for (const folder of folders) {
    const own = filesBelow(folder, files);
    const used = LANGUAGES.filter((language) =>
      [...own.keys()].some((path) => path.endsWith(EXTENSIONS[language])),
    );
    for (const language of used.length > 0 ? used : LANGUAGES.slice(0, 1)) {
      const given = new Map((await incidentFiles(id, language)).map(({ path, content }) => [path, content]));
      const { placed, unplaced } = place(own, [...given.keys()], language);
      const all = [...given, ...placed].map(
        ([path, content]) => [path.replace(`${language}/`, ''), content] as const,
      );
      copies.push({
        folder,
        program: { ...toProgram(language, new Map(all)), incident: id },
        isEdited: [...placed].some(
          ([path, content]) => String(content).replaceAll('\r', '') !== given.get(path),
        ),
        doubts: describeSkipped([...unplaced, ...skipped.filter(({ path }) => path.startsWith(folder))]),
        notes: [],
      });
    }
  }
  return copies;
}

/** Finds the path that each of the learner's files has in an incident's folder. @param known the paths that dsc writes there */
function place(files: Files, known: readonly string[], language: Language) {
  const placed: Files = new Map();
  const unplaced: Unpacked['skipped'] = [];
  for (const [path, content] of files) {
    const name = path.replace(COPY_NUMBER, '');
    if (name !== SCENARIO_FILE && name !== SETTINGS_FILE && !name.endsWith(EXTENSIONS[language])) continue;
    const [only, ...more] = path.startsWith(`${language}/`)
      ? [path]
      : known.filter((each) => `/${each}`.endsWith(`/${name}`));
    if (only && more.length === 0 && !placed.has(only)) placed.set(only, content);
    else unplaced.push({ path, why: "its place in the code isn't clear" });
  }
  return { placed, unplaced };
}
