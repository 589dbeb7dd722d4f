import type { Activity } from './lesson.ts';

/** A chapter's data, without its text: `lessons/session-NN/chapters/*.yaml`. */
export interface Chapter {
  session: number;
  /** The data file's path in this package. */
  file: string;
  /** `01-what-is-ds`, the name of its page. */
  name: string;
  /** The page's path in `book/src/`: `fundamentals/01-what-is-ds.md`. */
  page: string;
  /** Estimated from the page by `npm run derive`. */
  minutes: Record<Activity, number>;
  objectives: Objective[];
  annotation: Annotation;
  quiz: Question[];
  /** Optional questions. Only the book shows them, and they don't count toward the learner's progress. */
  goingFurther: Question[];
}

export interface Objective {
  id: string;
  /** Completes "After this chapter you can". */
  text: string;
}

/** Questions about real lines of the solution. */
export interface Annotation {
  /** The ANCHOR whose lines the questions are about. */
  region: string;
  intro: string;
  notes: Note[];
}

export interface Note {
  /** Text that occurs on exactly one line of the region. */
  typescript: string;
  python: string;
  ask: string;
  answer: string;
  /** Its line in the data file. */
  line: number;
}

export interface Question {
  /** Stable, and unique in the course. */
  id: string;
  /** The id of the objective that it tests. */
  objective: string;
  ask: string;
  options: Option[];
  /** How to test a prediction on the cluster. */
  try?: Experiment;
  /** Its line in the data file. */
  line: number;
}

export interface Option {
  text: string;
  right: boolean;
  /** Why it is right or wrong. */
  why: string;
}

export interface Experiment {
  /** The dsc command that tests it. */
  command: string;
  /** The transcript (`book/transcripts/`) that proves the right answer. */
  transcript: string;
  /** The part of the transcript's output that proves it. */
  shows: string;
}

/** `01-what-is-ds` -> 1 */
export function chapterNumber({ name }: Pick<Chapter, 'name'>): number {
  return Number.parseInt(name, 10);
}

/**
 * Parses a chapter number as readers might type it: `3`, `03`, `ch3`, `chapter-3`.
 * @returns undefined for anything else, such as a page's name
 */
export function parseChapterNumber(text: string): number | undefined {
  const digits = /^(?:chapter-?|ch-?)?0*(\d+)$/i.exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
}
