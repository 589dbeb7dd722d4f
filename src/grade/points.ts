/** A submission's grade, and the points that follow from it. */

import * as v from 'valibot';
import { LANGUAGES } from '../course/lessons/languages.ts';
import { type Item, type Rubric, total } from './rubric.ts';
import { type Credit, CreditSchema } from './sandboxes/protocol.ts';

export type Grade = v.InferOutput<typeof GradeSchema>;

export const GradeSchema = v.object({
  /**
   * Only `graded` has points.
   * - `busy`: the machine was too slow for a verdict.
   * - `inconclusive`: dsc didn't find or understand the work, or couldn't decide.
   * - `forged`: the submission has tampered with its judge.
   */
  status: v.picklist(['graded', 'busy', 'inconclusive', 'forged']),
  /** By the ids of the rubric. Empty unless it's graded. */
  outcomes: v.record(v.string(), CreditSchema),
  /** Why points were lost, for the learner, by the same ids. */
  reasons: v.record(v.string(), v.string()),
  /** Sentences for both the instructor and the learner. */
  notes: v.array(v.string()),
  /** The language in which feedback spells the functions' names. Their ids are TypeScript's. */
  language: v.optional(v.picklist(LANGUAGES)),
});

export function withoutPoints(status: Exclude<Grade['status'], 'graded'>, ...notes: string[]): Grade {
  return { status, outcomes: {}, reasons: {}, notes };
}

/** The rubric items whose outcome is `credit`. */
export function itemsWith(credit: Credit, { outcomes }: Grade, rubric: Rubric): Item[] {
  return rubric.filter(({ id }) => outcomes[id] === credit);
}

/** @returns null unless the status is `graded` */
export function pointsOf(grade: Grade, rubric: Rubric): number | null {
  return grade.status === 'graded' ? total(itemsWith('passed', grade, rubric)) : null;
}

/** The most points that this submission could have earned. What wasn't judged doesn't count. */
export function outOf({ outcomes }: Grade, rubric: Rubric): number {
  return total(rubric.filter(({ id }) => outcomes[id] !== 'not-judged'));
}
