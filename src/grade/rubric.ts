/** The promises that every submission is graded on, and what each is worth. */
import { readFile } from 'node:fs/promises';
import { parse } from 'yaml';
import type { Track } from '../course/workspace/track.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import type { Check } from '../verify/check.ts';
import { canBeLive } from '../verify/decide.ts';
import { loadSuite } from '../verify/suite.ts';

export interface Item {
  id: string;
  promise: string;
  points: number;
  /** Set if an untouched starter keeps it. */
  isFree?: true;
  /** Whether live nodes judge it after every pass, only if they have to, or never. */
  live: 'always' | 'can' | 'never';
}

export type Rubric = readonly Item[];

/** A session's promises, in the order of `dsc verify`. Each is worth one point. */
export async function loadRubric(session: number, track: Track): Promise<Rubric> {
  const { functions, checks } = await loadSuite(track, session);
  return [
    ...functions.map(({ id, promise }): Item => ({ id, promise, points: 1, live: 'never' })),
    ...checks.map(
      (check): Item => ({ id: check.id, promise: check.promise, points: 1, live: whenLive(check) }),
    ),
  ];
}

function whenLive(check: Check): Item['live'] {
  if (!canBeLive(check)) return 'never';
  return check.live ? 'always' : 'can';
}

/**
 * Reads the instructor's points by id, from YAML or JSON.
 * @throws UserError `bad-weights`
 */
export async function readWeights(file: string, rubric: Rubric): Promise<Map<string, number>> {
  const found: unknown = await readFile(file, 'utf8')
    .then((text) => parse(text))
    .catch((error: Error) => {
      throw badWeights(error.message, rubric);
    });
  if (found?.constructor !== Object) throw badWeights('The file has no ids with points.', rubric);
  const weights = new Map<string, number>(Object.entries(found));
  for (const [id, points] of weights) {
    if (!rubric.some((item) => item.id === id))
      throw badWeights(`This session has no promise "${id}".`, rubric);
    if (!(Number.isFinite(points) && points >= 0))
      throw badWeights(`${id} needs a number, 0 or more.`, rubric);
  }
  return weights;
}

/**
 * @param free the ids of the promises that an untouched starter keeps, which earn nothing
 * @throws UserError `bad-weights` if one of those has a weight
 */
export function weigh(rubric: Rubric, free: readonly string[], weights: ReadonlyMap<string, number>): Rubric {
  const gift = free.find((id) => weights.get(id));
  const earned = rubric.filter(({ id }) => !free.includes(id));
  if (gift) throw badWeights(`An untouched starter already keeps ${gift}, so it can't earn points.`, earned);
  return rubric.map((item) =>
    earned.includes(item)
      ? { ...item, points: weights.get(item.id) ?? 1 }
      : { ...item, points: 0, isFree: true },
  );
}

/** The sum of the points, without the rounding errors of weights such as 0.1. */
export function total(items: Rubric): number {
  return Number(items.reduce((sum, { points }) => sum + points, 0).toFixed(6));
}

function badWeights(why: string, rubric: Rubric): UserError {
  return new UserError("dsc can't use these weights.", {
    code: 'bad-weights',
    why,
    fix: `Write lines like "${rubric.at(-1)!.id}: 3". The ids are ${rubric.map(({ id }) => id).join(', ')}.`,
    exitCode: ExitCode.usage,
  });
}
