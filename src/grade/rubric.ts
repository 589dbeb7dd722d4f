/** What every submission can get points for. */
import { readFile } from 'node:fs/promises';
import * as v from 'valibot';
import { parse } from 'yaml';
import { decodeText } from '../machine/files/files.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import { REPRODUCED } from '../on-call/incident-checks.ts';
import type { Assignment } from './assignment.ts';

/** The id of the rubric item for passing every check on a cluster, whatever the functions' own checks say. */
export const WHOLE_SYSTEM = 'whole-system';

/** `WHOLE_SYSTEM` adds one more point for each function, so it's worth a quarter of the total. */
const POINTS_PER_FUNCTION = 3;

export const FIXED = 'fixed';

const FOR_AN_INCIDENT: Rubric = [
  { ...REPRODUCED, points: 3 },
  { id: FIXED, property: "Your fix passes the scenarios and the session's checks", points: 3 },
];

export const ItemSchema = v.object({ id: v.string(), property: v.string(), points: v.number() });

export type Item = v.InferOutput<typeof ItemSchema>;

export type Rubric = readonly Item[];

/**
 * From scratch, each stage is worth a point. On the guided track, checks have no points of their own, because how many
 * of them a bug breaks says little about the bug.
 */
export function rubricOf({ track, tasks, functions, checks }: Assignment): Rubric {
  if (track.kind === 'on-call') return FOR_AN_INCIDENT;
  if (track.kind === 'from-scratch') return checks.map(({ id, property }) => ({ id, property, points: 1 }));
  const written = functions.filter(({ id }) => tasks.some(({ name }) => name === id));
  return [
    ...written.map(({ id, property }) => ({ id, property, points: POINTS_PER_FUNCTION })),
    {
      id: WHOLE_SYSTEM,
      property: 'Together, your functions pass all of the checks on a cluster',
      points: written.length,
    },
  ];
}

/**
 * Applies the instructor's points, and leaves out the items that then have none.
 * @param file YAML or JSON, with points by id
 * @throws UserError `bad-weights`
 */
export async function weigh(rubric: Rubric, file: string): Promise<Rubric> {
  const found: unknown = await readFile(file)
    .then((content) => parse(decodeText(content)))
    .catch((error: Error) => {
      throw badWeights(error.message, rubric);
    });
  if (found?.constructor !== Object) throw badWeights('The file has no ids with points.', rubric);
  const weights = new Map<string, number>(Object.entries(found));
  for (const [id, points] of weights) {
    if (!rubric.some((item) => item.id === id))
      throw badWeights(`This session gives no points for "${id}".`, rubric);
    if (!(Number.isFinite(points) && points >= 0))
      throw badWeights(`${id} needs a number, 0 or more.`, rubric);
  }
  const weighed = rubric.map((item) => ({ ...item, points: weights.get(item.id) ?? item.points }));
  if (total(weighed) === 0) throw badWeights('Nothing is worth any points.', rubric);
  return weighed.filter(({ points }) => points > 0);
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
