import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatName } from '../../../src/verify/functions/names.ts';
import { writeClass } from '../../support/class.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { sessionPoints } from '../../support/points.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("a class gets points for its code, however it's packed", async () => {
  const cwd = await temporaryFolder();
  await writeClass(cwd);
  const grade = async (words: string) => {
    const { submissions } = json<GradeOutput>(await dsc(['grade', ...words.split(' '), '--json'], cwd));
    const summary = (row: GradeOutput['submissions'][number]) =>
      [row.points === null ? row.status : `${row.points}/${row.outOf}`, ...row.notes].join(' ');
    return Object.fromEntries(submissions.map((row) => [row.name, summary(row)]));
  };
  const like = (pattern: RegExp) => expect.stringMatching(pattern);
  const first = await sessionPoints(1);
  const inFirst = (points: number) => `${points}/${first.total}`;
  const full = inFirst(first.total);
  const inRetry = first.tasks.filter(({ file }) => file === 'messaging/retry').map(({ name }) => name);
  const lostToColon = [...inRetry, 'whole-system'];

  expect.soft(await grade('1 session-1.zip')).toEqual({
    'Zoë Alexandra Müller-Lüdenscheidt de la Peña Nguyễn': full,
    'zip in a folder': full,
    zip: full,
    'two files': full,
    loose: `${full} dsc graded retry-1.ts as messaging/retry.ts.`,
    'two copies': like(new RegExp(`^${full} dsc graded final.*untouched`)),
    'UTF-16': full,
    'provided helper': like(/^inconclusive .* restored our version of messaging.messages\.ts\./),
    'missing colon': inFirst(first.total - first.of(...lostToColon)),
    'two of three': inFirst(first.ofFirst(2)),
    'one-liners': inFirst(0),
    'forgets duplicates': inFirst(first.total - first.of('receive', 'whole-system')),
    forgery: like(/^forged/),
    bomb: like(/^inconclusive .* \(larger than/),
    outside: like(/^inconclusive .* leads outside/),
    truncated: like(/^inconclusive .* damaged/),
  });
  const eighth = await sessionPoints(8);
  const setAside = 'dsc graded typescript/consensus/election.ts.unfinished rather than election.ts.';
  expect.soft(await grade('8 session-8/*')).toEqual({
    'three-of-four': `${eighth.ofFirst(3)}/${eighth.total}`,
    'votes-twice': `${eighth.total - eighth.of('onRequestVote', 'whole-system')}/${eighth.total} ${setAside}`,
  });
  expect
    .soft(await grade('1 scratch/* --from-scratch --output scratch-grades'))
    .toEqual({ copied: like(/^(\d+)\/\1$/) });

  // The line is the learner's, although our function was put into that file.
  const read = (path: string) => readFile(join(cwd, path), 'utf8');
  const code = await read('uploads/missing colon_111_assignsubmission_file/python/messaging/retry.py');
  const line = code.split('\n').findIndex((text) => text.trim() === 'try') + 1;
  const feedback = await read('grades/session-1/feedback/missing colon_111.txt');
  const names = formatName(lostToColon.join(', '), 'python');
  expect(feedback).toContain(`== ${names}: ${first.of(...lostToColon)} points lost`);
  expect(feedback).toContain(`retry.py:${line}:`);
}, 3_000_000);
