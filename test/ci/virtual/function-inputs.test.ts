import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { prepareFunctions } from '../../../src/verify/functions/calling/prepare-functions.ts';
import { TypeScriptLibrary } from '../../../src/verify/functions/calling/typescript-library.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import type { CallResults, Ended } from '../../../src/verify/functions/test-case.ts';
import { prepareCode } from '../../../src/verify/pool/prepare.ts';

/** How many inputs to count. */
const INPUTS = 300;

/** Each kind of result must occur for at least this share of the inputs, or a bug might go unnoticed. */
const LEAST = 0.06;

/** Describes the outcome of a call in a few words: an error's code, true or false, or nothing. */
function kindOf(call: Ended): string {
  if (call.kind === 'running') return 'never ends';
  if (call.kind === 'threw') return `throws ${call.threw.error} ${call.threw.code ?? ''}`;
  const { returned } = call;
  if (returned === null || returned === undefined) return 'nothing';
  if (typeof returned !== 'object') return typeof returned === 'boolean' ? String(returned) : typeof returned;
  const { voteGranted, success, added, held, result } = returned;
  return `${voteGranted ?? success ?? added ?? (held && result) ?? 'an object'}`;
}

function kindsOf({ calls }: CallResults): Set<string> {
  return new Set(calls.map(kindOf));
}

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
  'in session %i, each kind of result occurs often enough',
  async (session) => {
    const lesson = await loadLesson(session);
    const code = { typescript: '', python: '' };
    const setup = await prepareCode({ lesson, languages: [], code, composeFile: '' });
    const { reference } = await prepareFunctions(setup);
    const library = new TypeScriptLibrary(reference);
    const rare: string[] = [];
    for (const { id, testCases } of await loadFunctions(session, 'typescript')) {
      const inputs = await fc.sample(testCases, { seed: 1, numRuns: INPUTS });
      const kinds = (await library.perform(inputs)).flatMap((outcome) => [...kindsOf(outcome)]);
      // An input says nothing about a call that our own solution doesn't finish.
      expect(kinds, id).not.toContain('never ends');
      for (const kind of new Set(kinds)) {
        const share = kinds.filter((each) => each === kind).length / INPUTS;
        if (share < LEAST) rare.push(`${id}: ${kind} in ${(share * 100).toFixed(1)}%`);
      }
    }
    expect(rare).toEqual([]);
  },
);
