import type { Grade } from '../../grade/points.ts';
import { outOf } from '../../grade/points.ts';
import type { Grades } from '../../grade/reports.ts';
import { notesOf } from '../../grade/reports.ts';
import { cut } from '../output/cut.ts';
import type { Page } from '../output/paragraph.ts';
import { paragraph } from '../output/paragraph.ts';
import { renderTable } from '../output/table.ts';

/** Everyone's points, and then how many people each promise stops. */
export function tables({ promises, submissions }: Grades, { paint, width }: Page): string[] {
  const titled = ([head, ...rows]: string[]) => [paint.bold(head!), ...rows];
  const firstBroken = ({ outcomes }: Grade) =>
    promises.find(({ id, isFree }) => !isFree && outcomes[id] === 'broken');
  const people = submissions.map((grade) => [
    cut(grade.name, Math.max(12, width - 56)),
    `${grade.points ?? '?'}/${outOf(grade, promises)}`,
    grade.status === 'graded' ? grade.status : paint.yellow(grade.status),
    firstBroken(grade)?.id ?? '',
  ]);
  const count = (matches: (grade: Grade) => boolean) => String(submissions.filter(matches).length);
  const earned = promises.filter(({ isFree }) => !isFree);
  const stops = earned.map((item) => [
    item.id,
    String(item.points),
    ...['kept', 'broken'].map((outcome) => count(({ outcomes }) => outcomes[item.id] === outcome)),
    count((grade) => firstBroken(grade) === item),
  ]);
  const free = promises.length - earned.length;
  const toReview = submissions
    .filter(({ status }) => status !== 'graded')
    .map((grade) => paragraph('  · ', `${grade.name}: ${notesOf(grade)}`, width));
  return [
    ...titled(renderTable([['Submission', 'Points', 'Status', 'Stops at'], ...people])),
    '',
    ...titled(renderTable([['Promise', 'Points', 'Kept', 'Broken', 'Stop here'], ...stops])),
    ...(free > 0
      ? [paint.dim(paragraph('', `No points for ${free} more that an untouched starter keeps.`, width))]
      : []),
    ...(toReview.length > 0 ? ['', ...titled(['For you to review', ...toReview])] : []),
  ];
}
