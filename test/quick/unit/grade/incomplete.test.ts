import { expect, test } from 'vitest';
import { incomplete } from '../../../../src/grade/judging/judge.ts';
import { toProgram } from '../../../../src/grade/uploads/copy.ts';

const ERROR = "Error: Cannot find module 'messaging/helpers.ts' imported from messaging/retry.ts";

test.for([
  ['messaging/Helpers.ts', 'It has messaging/Helpers.ts, but imports that with other capitals'],
  ['messaging/other.ts', 'might be missing'],
])("with %s, an import that isn't found gets the note: %s", ([file, note]) => {
  const files = new Map([file, 'messaging/retry.ts'].map((path) => [path, '']));
  expect(incomplete(ERROR, toProgram('typescript', files)).notes).toEqual([expect.stringContaining(note)]);
});
