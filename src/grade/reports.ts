/** A class's grades, in every format. Names, notes, and feedback come from learners, so each format escapes them. */
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { wrapAnsi } from 'fast-wrap-ansi';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { printable } from '../machine/printable.ts';
import { escapeXml } from '../verify/report/reporters.ts';
import type { Boxes } from './boxes.ts';
import type { Grade } from './points.ts';
import { outOf } from './points.ts';
import { type Item, type Rubric, total } from './rubric.ts';

export type NamedGrade = Grade & { name: string };

export interface Grades {
  /** dsc's version. */
  version: string;
  session: number;
  fromScratch: boolean;
  seeds: readonly number[];
  isolation?: Boxes['isolation'];
  promises: Rubric;
  submissions: NamedGrade[];
}

/**
 * Replaces the reports in a folder. Gradescope's is only for a single submission.
 * @param changed those whose feedback has to be written
 */
export async function writeReports(
  folder: string,
  grades: Grades,
  changed = grades.submissions,
): Promise<void> {
  const { promises, submissions } = grades;
  await mkdir(join(folder, 'feedback'), { recursive: true });
  const results = join(folder, 'results.json');
  if (submissions.length === 1)
    await atomicWrite(results, JSON.stringify(gradescope(submissions[0]!, promises)));
  else await rm(results, { force: true });
  await atomicWrite(
    join(folder, 'grades.json'),
    printable(JSON.stringify(withTotals(grades), null, 2), false),
  );
  await atomicWrite(join(folder, 'grades.csv'), csv(grades));
  await atomicWrite(join(folder, 'junit.xml'), junit(grades));
  for (const grade of changed)
    await atomicWrite(join(folder, 'feedback', `${grade.name}.txt`), feedbackOf(grade, promises));
}

/** The content of `grades.json`: each submission also has the most points that it could have earned. */
export function withTotals(grades: Grades) {
  const submissions = grades.submissions.map((grade) => ({ ...grade, outOf: outOf(grade, grades.promises) }));
  return { ...grades, submissions };
}

function feedbackOf(grade: Grade, rubric: Rubric): string {
  const title =
    grade.points === null
      ? 'No points yet: your instructor has to look at this.'
      : `${grade.points} of ${outOf(grade, rubric)} points.`;
  const unjudged = rubric.filter(({ id }) => grade.outcomes[id] === 'not-judged').map(({ id }) => id);
  const leftOut = unjudged.length > 0 ? `Not judged, and so not in the total: ${unjudged.join(', ')}.` : '';
  return `${[title, wrapAnsi(leftOut, 80), wrapAnsi(notesOf(grade), 80), grade.feedback].filter(Boolean).join('\n\n')}\n`;
}

/** A grade's notes on one line, without control characters. */
export function notesOf({ notes }: Grade): string {
  return printable(notes.join(' ').replace(/\s+/g, ' '), false);
}

/** @returns undefined if there's no verdict */
function pointsFor({ id, points }: Item, { outcomes }: Grade): number | undefined {
  if (outcomes[id] === 'kept') return points;
  return outcomes[id] === 'broken' ? 0 : undefined;
}

function csv({ promises, submissions }: Grades): string {
  const head = ['submission', 'points', 'out of', 'status', 'notes', ...promises.map(({ id }) => id)];
  const rows = submissions.map((grade) => [
    ...[grade.name, grade.points, outOf(grade, promises), grade.status, notesOf(grade)],
    ...promises.map((item) => pointsFor(item, grade)),
  ]);
  // A spreadsheet would run a cell that begins like a formula. In some countries, it begins a cell at a semicolon.
  const quoted = (text: string) => `"${text.replace(/(^|;)(?=[\s"]*[=+@-])/g, "$1'").replaceAll('"', '""')}"`;
  const line = (row: unknown[]) =>
    row.map((cell) => (typeof cell === 'string' ? quoted(cell) : cell)).join(',');
  return `${[head, ...rows].map(line).join('\r\n')}\r\n`;
}

/** A suite for each submission. Its last case is an error if the grade needs a person. */
function junit({ promises, submissions }: Grades): string {
  const suites = submissions.flatMap((grade) => {
    const name = escapeXml(grade.name);
    const tags = { kept: undefined, broken: 'failure', 'no-verdict': 'error', 'not-judged': 'skipped' };
    const cases = [
      ...promises.map(({ id, promise }) => ({ id, tag: tags[grade.outcomes[id]!], message: promise })),
      {
        id: 'needs-no-review',
        tag: grade.status === 'graded' ? undefined : 'error',
        message: notesOf(grade),
      },
    ];
    const count = (wanted: string) => cases.filter(({ tag }) => tag === wanted).length;
    return [
      `  <testsuite name="${name}" tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}">`,
      ...cases.map(({ id, tag, message }) => {
        const content = tag ? `<${tag} message="${escapeXml(message)}"/>` : '';
        return `    <testcase classname="${name}" name="${escapeXml(id)}">${content}</testcase>`;
      }),
      `    <system-out>${escapeXml(feedbackOf(grade, promises))}</system-out>`,
      '  </testsuite>',
    ];
  });
  return ['<?xml version="1.0" encoding="UTF-8"?>', '<testsuites>', ...suites, '</testsuites>', ''].join(
    '\n',
  );
}

/** Without points, it has neither a score nor tests, because Gradescope would add those up. */
function gradescope(grade: Grade, rubric: Rubric): object {
  const judged = rubric.filter(({ id }) => grade.outcomes[id] !== 'not-judged');
  // Gradescope has one total for the whole class.
  const scale = total(judged) > 0 ? total(rubric) / total(judged) : 1;
  const tests = judged.map((item) => ({
    name: item.promise,
    score: pointsFor(item, grade) ?? 0,
    max_score: item.points,
    status: grade.outcomes[item.id] === 'kept' ? 'passed' : 'failed',
  }));
  return {
    output: feedbackOf(grade, rubric),
    output_format: 'text',
    extra_data: { status: grade.status },
    ...(grade.points !== null && { score: Number((grade.points * scale).toFixed(6)), tests }),
  };
}
