import * as v from 'valibot';
import { ACTIVITIES, type Activity } from './lesson.ts';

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

interface Objective {
  id: string;
  /** Completes "After this chapter you can". */
  text: string;
}

/** Questions about real lines of the solution. */
interface Annotation {
  /** The ANCHOR whose lines the questions are about. */
  region: string;
  intro: string;
  notes: Note[];
}

interface Located {
  /** Its line in the data file. */
  line: number;
}

const TextSchema = v.pipe(v.string(), v.trim(), v.nonEmpty('is empty'));

type Note = v.InferOutput<typeof NoteSchema> & Located;
const NoteSchema = v.object({
  /** Text that occurs on exactly one line of the region. */
  typescript: TextSchema,
  python: TextSchema,
  ask: TextSchema,
  answer: TextSchema,
});

export type Option = v.InferOutput<typeof OptionSchema>;
const OptionSchema = v.object({
  text: TextSchema,
  right: v.optional(v.boolean(), false),
  /** Why it is right or wrong. */
  why: TextSchema,
});

const ExperimentSchema = v.object({
  /** The transcript's `dsc start --solution`, if the command would do lasting harm to a reader's own nodes. */
  start: v.exactOptional(TextSchema),
  /** The dsc command that tests it. */
  command: TextSchema,
  /** The transcript (`book/transcripts/`) that proves the right answer. */
  transcript: TextSchema,
  /** The part of the transcript's output that proves it. */
  shows: TextSchema,
});

export type Question = v.InferOutput<typeof QuestionSchema> & Located;
const QuestionSchema = v.object({
  /** Stable, and unique in the course. */
  id: TextSchema,
  /** The id of the objective that it tests. */
  objective: TextSchema,
  ask: TextSchema,
  options: v.array(OptionSchema),
  /** How to test a prediction on the cluster. */
  try: v.exactOptional(ExperimentSchema),
});

/** A chapter as its author writes it. */
export const ChapterFileSchema = v.object({
  page: TextSchema,
  minutes: v.record(
    v.picklist(ACTIVITIES, `isn't an activity; use one of ${ACTIVITIES.join(', ')}`),
    v.pipe(v.number(), v.integer("isn't a whole number of minutes"), v.minValue(0, 'is negative')),
  ),
  objectives: v.record(v.string(), TextSchema),
  annotation: v.object({
    region: TextSchema,
    intro: TextSchema,
    notes: v.pipe(v.array(NoteSchema), v.nonEmpty('is empty')),
  }),
  quiz: v.array(QuestionSchema),
  goingFurther: v.optional(v.array(QuestionSchema), []),
});

/** `01-what-is-ds` -> 1 */
export function chapterNumber({ name }: Pick<Chapter, 'name'>): number {
  return Number.parseInt(name, 10);
}

/**
 * Parses a chapter number as readers might type it: `chapter-3`, `ch3`, `ch03`.
 * @returns undefined for anything else, such as a page's name, or a bare number, which means a session
 */
export function parseChapterNumber(text: string): number | undefined {
  const digits = /^(?:chapter|ch)-?0*(\d+)$/i.exec(text)?.[1];
  return digits === undefined ? undefined : Number(digits);
}
