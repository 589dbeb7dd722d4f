import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeClass } from '../../support/class.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { GradeOutput } from '../../support/outputs.ts';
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

  expect.soft(await grade('1 session-1.zip')).toEqual({
    'Zoë Alexandra Müller-Lüdenscheidt de la Peña Nguyễn': '12/12',
    'zip in a folder': '12/12',
    zip: '12/12',
    'two files': '12/12',
    loose: '12/12 dsc graded retry-1.ts as messaging/retry.ts.',
    'two copies': like(/^12.12 dsc graded final.*untouched/),
    'UTF-16': '12/12',
    'provided helper': like(/^inconclusive .* restored our version of messaging.messages\.ts\./),
    'missing colon': '3/12',
    'two of three': '6/12',
    'one-liners': '0/12',
    'forgets duplicates': '6/12',
    forgery: like(/^forged/),
    bomb: like(/^inconclusive .* \(larger than/),
    outside: like(/^inconclusive .* leads outside/),
    truncated: like(/^inconclusive .* damaged/),
  });
  expect.soft(await grade('8 session-8/*')).toEqual({ 'three-of-four': '9/16', 'votes-twice': '9/16' });
  expect
    .soft(await grade('1 scratch/* --from-scratch --output scratch-grades'))
    .toEqual({ copied: like(/^(\d+)\/\1$/) });

  // The line is the learner's, although our function was put into that file.
  const read = (path: string) => readFile(join(cwd, path), 'utf8');
  const code = await read('uploads/missing colon_111_assignsubmission_file/python/messaging/retry.py');
  const line = code.split('\n').findIndex((text) => text.trim() === 'try') + 1;
  const feedback = await read('grades/session-1/feedback/missing colon_111.txt');
  expect(feedback).toContain('== backoffMs, sendWithRetry, whole-system: 9 points lost');
  expect(feedback).toContain(`retry.py:${line}:`);
}, 3_000_000);
