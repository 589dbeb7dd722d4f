import type { Grades } from '../../grade/grades.ts';
import { type Grade, itemsWith, outOf, pointsOf } from '../../grade/points.ts';
import { notesOf } from '../../grade/reports.ts';
import type { RosterLine } from '../../grade/roster.ts';
import type { Credit } from '../../grade/sandboxes/protocol.ts';
import { truncatedList } from '../../grade/uploads/copy.ts';
import { printable } from '../../machine/printable.ts';
import { cut } from '../output/cut.ts';
import { type Page, paragraph } from '../output/paragraph.ts';
import { stacked } from '../output/rows.ts';
import { renderTable } from '../output/table.ts';

/** The learners and their files. The names come from learners, so control characters become text. */
export function rosterLines(roster: readonly RosterLine[], { paint, width }: Page): string[] {
  const rows = roster.map(({ name, lmsId, handedIn, attempts, code }) => {
    const files = truncatedList(handedIn) || 'no files';
    const cells = [
      name,
      lmsId,
      attempts > 1 ? `${files} (${attempts} attempts)` : files,
      truncatedList(code) || 'not found',
    ];
    return cells.map((cell) =>
      cut(printable(cell, false).replaceAll('\n', ' '), Math.max(12, Math.floor(width / 4) - 2)),
    );
  });
  const [head = '', ...lines] = renderTable([['Learner', 'LMS id', 'Handed in', 'Code'], ...rows]);
  return [
    `dsc found ${roster.length} ${roster.length === 1 ? 'learner' : 'learners'}:`,
    paint.bold(head),
    ...lines,
  ];
}

/** How many people have lost each item, everyone's points, and the notes. What needs the instructor comes last. */
export function tables({ rubric, submissions }: Grades, { paint, width }: Page): string[] {
  const titled = ([head, ...rows]: string[]) => (rows.length > 0 ? [paint.bold(head!), ...rows] : []);
  const items = rubric.map(({ id, points }) => {
    const count = (credit: Credit) => submissions.filter(({ outcomes }) => outcomes[id] === credit).length;
    return [id, points, count('passed'), count('failed')].map(String);
  });
  const people = submissions.map((row) => [
    cut(row.name, Math.max(12, width - 56)),
    `${pointsOf(row, rubric) ?? '?'}/${outOf(row, rubric)}`,
    row.status === 'graded' ? row.status : paint.yellow(row.status),
    itemsWith('failed', row, rubric)[0]?.id ?? '',
  ]);
  const notesFor = (...statuses: Grade['status'][]) =>
    submissions
      .filter(({ status, notes }) => statuses.includes(status) && notes.length > 0)
      .map((row) => paragraph('  · ', `${row.name}: ${notesOf(row)}`, width));
  return stacked(
    titled(renderTable([['For', 'Points', 'Earned by', 'Lost by'], ...items])),
    titled(renderTable([['Submission', 'Points', 'Status', 'First loss'], ...people])),
    titled(['Notes', ...notesFor('graded')]),
    titled(['To grade again', ...notesFor('busy')]),
    titled(['For you to review', ...notesFor('inconclusive', 'forged')]),
  );
}
