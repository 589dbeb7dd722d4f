import { join } from 'node:path';
import { languageOfFile } from '../../course/lessons/languages.ts';
import type { Runaway, Unsimulated } from '../../simulator/index.ts';
import { type BrokenProperty, withoutEvidence } from '../outcome.ts';
import { printsIn } from '../report/prints.ts';
import type { JobResult, Setup } from './jobs.ts';

const WORDS: Record<Runaway, { property: string; expected: string; seen: string; hint: string }> = {
  loop: {
    property: 'Your code never gets stuck in a loop',
    expected: 'it finishes, or waits with await',
    seen: 'is stuck in a loop',
    hint: 'What ends this loop? Nothing else in the node runs until it ends or awaits, so nothing else can change its condition. For work that repeats, use a timer.',
  },
  computes: {
    property: 'Your code never keeps its node busy for seconds',
    expected: 'each call returns within a moment',
    seen: 'computes for more than 5 s in a single call',
    hint: 'Which number, range, or text gets too large here? Until this call returns, the node can do nothing else, not even respond.',
  },
  blocks: {
    property: 'Your code never blocks its node',
    expected: 'it waits with await',
    seen: 'blocks for more than 10 s',
    hint: 'While this line waits, the node can do nothing else, not even respond. Wait with `await`, or use a timer.',
  },
  memory: {
    property: 'Your code never uses up the memory',
    expected: 'its memory stops growing',
    seen: 'takes more and more memory',
    hint: 'What grows here, and what ever stops it? If it happens in a loop, check that its condition changes.',
  },
};

/** The result of a job whose code has run away. No check can pass after that, so it's a failure, wherever it happened. */
export function ranAway(
  kind: Runaway,
  { node, place, printed = [] }: Unsimulated,
  { code }: Setup,
): JobResult {
  const { property, expected, seen, hint } = WORDS[kind];
  const language = place && languageOfFile(place.file);
  const outcome: BrokenProperty = {
    ...withoutEvidence(expected, `${node} ${seen}${place ? `: ${place.file}:${place.line}` : ''}`),
    hasRunAway: true,
    invariant: { property, hint },
    hints: [hint, ''],
    ...(language && { blame: { place: `${join(code[language], place.file)}:${place.line}` } }),
  };
  return { outcome, prints: printsIn(printed), ms: 0, virtualMs: 0, events: [] };
}
