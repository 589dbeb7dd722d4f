import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import type { BrokenProperty } from '../../../src/verify/outcome.ts';

/** A mutant of each session, with the check that catches it. Their failures are about all kinds of subjects. */
const MUTANTS = [
  '1:paused-peer:no-memory',
  '2:one-holder:takes-after-await',
  '3:ties:merge-keeps-its-own',
  '4:long-wrong-log:longest-log-wins',
  '5:old-leader-asks-first:strong-believes-in-itself',
  '6:left-is-left:left-and-still-listening',
  '7:overtaken-deliveries:jumps-over-the-gap',
  '8:counts-the-votes:counts-refusals',
  '9:old-responses-count-for-nothing:counts-old-responses',
  '10:appends-are-in-order:append-replaces',
];

async function failures(...nodeOptions: string[]): Promise<BrokenProperty[]> {
  const program = packagePath('test/support/print-failures.ts');
  const { stdout } = await execa(process.execPath, [...nodeOptions, program, ...MUTANTS], { lines: true });
  return stdout.map((line) => JSON.parse(line));
}

test('rewording every failure changes no timeline', async () => {
  const reword = pathToFileURL(packagePath('test/support/reword-failures.ts')).href;
  const [original, reworded] = await Promise.all([failures(), failures('--import', reword)]);
  expect(reworded.map(({ seen }) => seen)).toEqual(MUTANTS.map(() => 'reworded'));
  expect(reworded.map(({ timeline }) => timeline)).toEqual(original.map(({ timeline }) => timeline));

  // node1 counts a refusal as a vote. The rule breaks when that makes it the leader.
  const { rows } = original[7]!.timeline;
  expect(rows.find(({ decisive }) => decisive)!.label).toBe('state role=leader term=1 leader=node1');
  const essential = rows.filter(({ isFiller }) => !isFiller).map(({ label }) => label);
  expect(essential).toContain('term=1 voteGranted=false');
});
