/** The ways to take the course. A course folder has one track, and code asks the track whatever differs between them. */
import { type AnyLanguage, exerciseFile, formatLanguages, type Language } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { FROM_SCRATCH_PAGE } from '../lessons/sessions.ts';
import { isEmptyProgram, programLanguage } from './programs.ts';

export type Track = GuidedTrack | FromScratchTrack | OnCallTrack;

/** The learner writes functions inside our program. */
interface GuidedTrack extends TrackRules {
  kind: 'guided';
}

/** The learner writes the whole program. */
interface FromScratchTrack extends TrackRules {
  kind: 'from-scratch';
}

/** The learner fixes a bug in a colleague's version of our program. */
interface OnCallTrack extends TrackRules {
  kind: 'on-call';
  /** The incident's id. */
  incident: string;
}

interface TrackRules {
  /** What headings add to a session's title. Empty for the default track. */
  label: string;
  /** Whether the program is based on our solution, so that parts of the two can be compared and swapped. */
  hasProvidedCode: boolean;
  /** Whether there are functions to write, which are also judged on their own. */
  hasExercises: boolean;
  /** Whether a failure in virtual time counts only if our solution passes in the same world. */
  hasReference: boolean;
  /** Whether dsc reports each check and phase as it passes. */
  announcesChecks: boolean;
  /** Stages are the checks plus a few smaller ones, each with a number and its section of the contract. */
  suite: 'checks' | 'stages';
  /** A deep search tries more bad days, with more kinds of faults. */
  search: 'ordinary' | 'deep';
  /** If it's optional, code that can't be simulated passes with the checks that can run on live nodes. */
  simulation: 'required' | 'optional';
  /** The page of the book where a session begins. */
  firstPage(lesson: Lesson): string;
  /** Where a node's code is, relative to the course folder. */
  codeFolder(lesson: Lesson, language: AnyLanguage): string;
  /** The files or folders that the learner writes in a session, relative to the course folder. */
  workPaths(lesson: Lesson, languages: readonly Language[]): string[];
  /** What the nodes are written in. @param chosen the result of `sessionLanguages` */
  languages(workspace: string, lesson: Lesson, chosen: readonly Language[]): readonly AnyLanguage[];
  /** Whether there's no code to start nodes with yet. */
  isEmpty(workspace: string, lesson: Lesson): boolean;
}

export const GUIDED: Track = {
  kind: 'guided',
  label: '',
  hasProvidedCode: true,
  hasExercises: true,
  hasReference: true,
  announcesChecks: true,
  suite: 'checks',
  search: 'ordinary',
  simulation: 'required',
  firstPage: ({ chapters }) => chapters[0],
  codeFolder: (_lesson, language) => language,
  workPaths: exercisePaths,
  languages: (_workspace, _lesson, chosen) => chosen,
  isEmpty: () => false,
};

export const FROM_SCRATCH: Track = {
  kind: 'from-scratch',
  label: 'from scratch',
  hasProvidedCode: false,
  hasExercises: false,
  hasReference: true,
  announcesChecks: true,
  suite: 'stages',
  search: 'deep',
  simulation: 'optional',
  firstPage: () => FROM_SCRATCH_PAGE,
  codeFolder: ({ system }) => system,
  workPaths: ({ system }) => [system],
  languages(workspace, { system }, chosen) {
    const language = programLanguage(workspace, system);
    return language ? [language] : chosen;
  },
  isEmpty: (workspace, { system }) => isEmptyProgram(workspace, system),
};

export const ON_CALL_PAGE = 'reference/on-call.md';

/** Each incident has a folder of its own. */
export function onCall(incident: string): Track {
  return {
    ...GUIDED,
    kind: 'on-call',
    incident,
    label: 'on call',
    hasExercises: false,
    // An incident's code isn't our solution. Its seeds are fixed, and our own fix is tested with them.
    hasReference: false,
    announcesChecks: false,
    firstPage: () => ON_CALL_PAGE,
    workPaths: (_lesson, languages) => [...languages, 'settings.env'],
  };
}

/** The track that `dsc.json`, or a command's options, ask for. */
export function trackOf({
  fromScratch,
  incident,
}: {
  fromScratch?: boolean | undefined;
  incident?: string | undefined;
} = {}): Track {
  if (incident) return onCall(incident);
  return fromScratch ? FROM_SCRATCH : GUIDED;
}

/** The id of the track's incident. Undefined unless it's on call. */
export function incidentOf(track: Track): string | undefined {
  return track.kind === 'on-call' ? track.incident : undefined;
}

/**
 * The same, for code that runs only in an incident's folder.
 * @throws Error on any other track, which is a bug in dsc
 */
export function requireIncident(track: Track): string {
  if (track.kind !== 'on-call') throw new Error(`The ${track.kind} track has no incident.`);
  return track.incident;
}

/** A session's title, for screens that have to show which track it's about. */
export function titleOf({ lesson, track }: { lesson: Lesson; track: Track }): string {
  return track.label ? `${lesson.title} (${track.label})` : lesson.title;
}

/** For a heading: `ts,py`, or `go from scratch`. */
export function formatTrack({
  languages,
  track,
}: {
  languages: readonly AnyLanguage[];
  track: Track;
}): string {
  return `${formatLanguages(languages)} ${track.label}`.trimEnd();
}

/** The files that learners write in during a session, by their paths in a workspace. */
export function exercisePaths({ exercises }: Lesson, languages: readonly Language[]): string[] {
  const paths = languages.flatMap((language) =>
    exercises.map(({ file }) => `${language}/${exerciseFile(file, language)}`),
  );
  return [...new Set(paths)];
}
