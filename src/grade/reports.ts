/** A class's grades, in every format. Names, notes, and feedback come from learners, so each format escapes them. */

import { hash } from 'node:crypto';
import { wrapAnsi } from 'fast-wrap-ansi';
import { printable } from '../machine/printable.ts';
import { formatName } from '../verify/functions/names.ts';
import { escapeXml } from '../verify/report/reporters.ts';
import { GRADES_FILE, type Grades, type Row } from './grades.ts';
import { type Grade, itemsWith, outOf, pointsOf } from './points.ts';
import { type Item, type Rubric, total } from './rubric.ts';
import { labelOf } from './uploads/uploads.ts';

/** Without it, Excel doesn't read a CSV file as UTF-8. */
const BYTE_ORDER_MARK = '\ufeff';

const WIDTH = 80;

/** Each report's text, by its path. Gradescope's `results.json` has none unless there's exactly one submission. */
export function reportsOf(grades: Grades): [path: string, text: string | undefined][] {
  const { rubric, submissions } = grades;
  const soleSubmission = submissions.length === 1 ? submissions[0] : undefined;
  return [
    ['results.json', soleSubmission && JSON.stringify(gradescope(soleSubmission, rubric))],
    [GRADES_FILE, printable(JSON.stringify(withTotals(grades), null, 2), false)],
    ['grades.csv', csv(grades)],
    ['junit.xml', junit(grades)],
    ...submissions.map((row): [string, string] => [`feedback/${feedbackFile(row)}`, feedbackOf(row, rubric)]),
  ];
}

/** The content of `grades.json`: each submission also has its points, and the most that it could have earned. */
export function withTotals(grades: Grades) {
  const submissions = grades.submissions.map((grade) => ({
    ...grade,
    points: pointsOf(grade, grades.rubric),
    outOf: outOf(grade, grades.rubric),
  }));
  return { ...grades, submissions };
}

/** A file name that every file system accepts. If the label had to be changed, a hash keeps the name unique. */
function feedbackFile(row: Row): string {
  const label = labelOf(row);
  const short = Buffer.byteLength(label) > 180 ? label.slice(0, 50) : label;
  const safe = short.replace(/[\p{C}<>:"/\\|?*]/gu, '_');
  return safe === label ? `${label}.txt` : `${safe}-${hash('sha256', label).slice(0, 8)}.txt`;
}

/** What the learner gets: the total, the points for each item, and why any were lost. */
function feedbackOf(grade: Grade, rubric: Rubric): string {
  const nameOf = ({ id }: Item) => formatName(id, grade.language);
  const list = rubric.map((item) => {
    const points = pointsFor(item, grade);
    if (points === undefined) return `     -  ${nameOf(item)} (not judged, so it isn't in the total)`;
    return `${`${points}/${item.points}`.padStart(6)}  ${nameOf(item)}`;
  });
  // One syntax error can be the reason for several items.
  const explained = rubric.filter(({ id }) => grade.outcomes[id] === 'failed' || grade.reasons[id]);
  const sections = [...Map.groupBy(explained, (item) => reasonFor(item, grade))].map(([reason, items]) => {
    const lost = total(itemsWith('failed', grade, items));
    const cost = lost === 0 ? '' : `: ${lost} ${lost === 1 ? 'point' : 'points'} lost`;
    return `== ${items.map(nameOf).join(', ')}${cost}\n${reason}`;
  });
  const parts = [
    summaryOf(grade, rubric),
    ...(grade.status === 'graded' ? [list.join('\n')] : []),
    ...sections,
  ];
  return `${parts.join('\n\n')}\n`;
}

function summaryOf(grade: Grade, rubric: Rubric): string {
  const points = pointsOf(grade, rubric);
  const title = points === null ? "This isn't graded yet." : `${points} of ${outOf(grade, rubric)} points.`;
  // Only the instructor should accuse a learner of cheating, so the notes are left out.
  const notes = grade.status === 'forged' ? 'Your instructor has to look at it.' : notesOf(grade);
  return wrapAnsi(`${title} ${notes}`, WIDTH);
}

/** As in `dsc verify`, only the first stage that fails has a full explanation. */
function reasonFor({ id, property }: Item, { reasons, language }: Grade): string {
  return (
    reasons[id] || wrapAnsi(`Your nodes haven't shown this yet: ${formatName(property, language)}.`, WIDTH)
  );
}

/** A grade's notes on one line, without control characters. */
export function notesOf({ notes }: Grade): string {
  return printable(notes.join(' ').replace(/\s+/g, ' '), false);
}

/** @returns undefined if there's no verdict */
function pointsFor({ id, points }: Item, { outcomes }: Grade): number | undefined {
  if (outcomes[id] === 'passed') return points;
  return outcomes[id] === 'failed' ? 0 : undefined;
}

function csv({ rubric, submissions }: Grades): string {
  const head = ['name', 'LMS id', 'points', 'out of', 'status', 'notes', ...rubric.map(({ id }) => id)];
  const rows = submissions.map((grade) => [
    ...[
      printable(grade.name, false),
      grade.lmsId,
      pointsOf(grade, rubric),
      outOf(grade, rubric),
      grade.status,
      notesOf(grade),
    ],
    ...rubric.map((item) => pointsFor(item, grade)),
  ]);
  // A spreadsheet would run a cell that begins like a formula. In some locales, a semicolon also starts a new cell.
  const quoted = (text: string) => `"${text.replace(/(^|;)(?=[\s"]*[=+@-])/g, "$1'").replaceAll('"', '""')}"`;
  const line = (row: unknown[]) =>
    row.map((cell) => (typeof cell === 'string' ? quoted(cell) : cell)).join(',');
  return `${BYTE_ORDER_MARK}${[head, ...rows].map(line).join('\r\n')}\r\n`;
}

/** One test suite for each submission. Its last test case is an error if the grade needs the instructor's review. */
function junit({ rubric, submissions }: Grades): string {
  const suites = submissions.flatMap((grade) => {
    const name = escapeXml(labelOf(grade));
    const tags = { passed: undefined, failed: 'failure', inconclusive: 'error', 'not-judged': 'skipped' };
    const cases = [
      ...rubric.map(({ id, property }) => ({
        id,
        tag: tags[grade.outcomes[id] ?? 'inconclusive'],
        message: property,
      })),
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
      `    <system-out>${escapeXml(feedbackOf(grade, rubric))}</system-out>`,
      '  </testsuite>',
    ];
  });
  return ['<?xml version="1.0" encoding="UTF-8"?>', '<testsuites>', ...suites, '</testsuites>', ''].join(
    '\n',
  );
}

/** The format is in Gradescope's "Autograder Specifications". It requires a score, so empty points become a provisional 0. */
function gradescope(grade: Grade, rubric: Rubric): object {
  const common = { output_format: 'text', test_output_format: 'text', extra_data: { status: grade.status } };
  const points = pointsOf(grade, rubric);
  if (points === null) {
    const provisional = 'The score of 0 is only a placeholder. Submit again, or ask your instructor.';
    return { ...common, score: 0, output: `${provisional}\n\n${feedbackOf(grade, rubric)}` };
  }
  const judged = rubric.filter(({ id }) => grade.outcomes[id] !== 'not-judged');
  const tests = judged.map((item) => ({
    name: formatName(`${item.id}: ${item.property}`, grade.language),
    score: pointsFor(item, grade),
    max_score: item.points,
    ...(grade.outcomes[item.id] === 'passed'
      ? { status: 'passed' }
      : { status: 'failed', output: reasonFor(item, grade) }),
  }));
  // Gradescope has one maximum score for the whole class, so scale up to make up for items that weren't judged.
  const scale = judged.length > 0 ? total(rubric) / total(judged) : 1;
  return { ...common, score: Number((points * scale).toFixed(6)), output: summaryOf(grade, rubric), tests };
}
