import type { Language, NodeCode } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';

/** Which code to judge. */
export interface AnyCode extends NodeCode {
  lesson: Lesson;
  /** The Compose file that says what each node starts. Their settings always come from the course's. */
  composeFile: string;
}

/** Code in languages that can be simulated. */
export interface Code extends AnyCode {
  languages: readonly Language[];
}

/** One of the learner's files, with other content. */
export interface Swap {
  language: Language;
  /** Below the language's folder: `store/ring.ts`. */
  file: string;
  text: string;
}
