/** What the site's build (`book/site/build-site.ts`) writes for the editor. */

import type { ReferenceFunction } from '../../course/derive/reference-functions.ts';
import type { TaskApi } from '../../course/derive/task-api.ts';
import type { Task } from '../../course/derive/tasks.ts';
import type { Hints } from '../../verify/check.ts';

export interface SiteTask extends Omit<Task, 'text' | 'steps'> {
  /** The chapter that asks for it: `fundamentals/02-message-passing.html`. */
  page: string;
}

export interface Site {
  tasks: SiteTask[];
  /** Where a newcomer begins: `fundamentals/01-what-is-ds.html`. */
  firstChapter: string;
  /** What to clone. */
  repository: string;
}

declare global {
  /** The build puts its value into the editor's code. */
  const SITE: Site;
}

/** A session in one language: `assets/editor/8-python.json`. */
export interface Starter {
  /** By path: `messaging/retry.ts`. */
  files: Record<string, string>;
  /** Each function's general hints, by its id. */
  hints: Record<string, Hints>;
  /** Our version of each function, by its name in TypeScript. */
  referenceFunctions: Record<string, ReferenceFunction>;
  /** The types and helpers for each function, by the same name. */
  apis: Record<string, TaskApi>;
  /** The checks whose facts a pass shows. */
  survived: string[];
  /** What only live nodes can show: `a real process gets a real signal`. */
  live: string[];
}
