import { afterAll, expect, test } from 'vitest';
import type { Alteration } from '../../../accuracy/alteration.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { outcomeAs } from '../../support/outcomes.ts';

afterAll(endSimulations);

interface Mistake extends Alteration {
  session: number;
  language?: Language;
  /** The function that's wrong. */
  only: string;
  sentence: RegExp;
  nudge: RegExp;
}

const COMMIT_LOOP = '  for (let index = lastIndex(node.log);';
const commitMiddle = (sort: string, position: string): Alteration['replace'] => [
  [
    COMMIT_LOOP,
    `  const middle = [lastIndex(node.log), ...node.matchIndex.values()].${sort}[${position}]!;
  if (middle > node.commitIndex && termAt(node.log, middle) === node.currentTerm) node.commitIndex = middle;
  return;
${COMMIT_LOOP}`,
  ],
];

const MISTAKES: Mistake[] = [
  {
    id: 'indexes sorted as text',
    session: 9,
    only: 'advanceCommitIndex',
    file: 'consensus/commit.ts',
    replace: commitMiddle('sort().reverse()', 'Math.floor(node.clusterSize / 2)'),
    sentence: /node.commitIndex Expected: \d+ Yours: \d+/,
    nudge: /compares numbers as text/,
  },
  {
    id: 'indexes sorted as numbers, but the wrong one taken',
    session: 9,
    only: 'advanceCommitIndex',
    file: 'consensus/commit.ts',
    replace: commitMiddle('sort((a, b) => a - b)', 'Math.floor(node.clusterSize / 2)'),
    sentence: /node.commitIndex Expected: \d+ Yours: \d+/,
    nudge: /is on only \d of \d nodes/,
  },
  {
    id: 'a second join that is ignored',
    session: 7,
    language: 'python',
    only: 'catch_up',
    file: 'chat/catch_up.py',
    replace: [
      [
        '    connection.hold()\n',
        '    if room_id in connection.room_ids:\n        return\n    connection.hold()\n',
      ],
    ],
    sentence: /should call its parameter read_history for bob1 right away Yours: never calls it/,
    nudge: /Every client that joins/,
  },
  {
    id: 'a candidate that keeps its leader',
    session: 8,
    only: 'onElectionTimeout',
    file: 'consensus/election.ts',
    replace: [["'candidate';\n  node.leader = null;\n", "'candidate';\n"]],
    sentence: /node.leader Expected: null Yours: "node\d"/,
    nudge: /Who leads in this term/,
  },
  {
    id: 'a request without its message',
    session: 8,
    only: 'onElectionTimeout',
    file: 'consensus/election.ts',
    replace: [["{ type: 'RequestVote', term: node.currentTerm, from: node.id, to, data }", 'data']],
    sentence: /each item in effects.send should be a message/,
    nudge: /message/,
  },
  {
    id: 'a slow reader that ends the loop',
    session: 6,
    only: 'publish',
    file: 'chat/publish.ts',
    replace: [['giveUp(member);', 'return giveUp(member);']],
    sentence: /publish should (send|give up on) \w+\d/,
    nudge: /Does your loop go on/,
  },
];

test.each(MISTAKES)('the sentence and the hint fit $id', async (mistake) => {
  const { session, language = 'typescript', only } = mistake;
  const { results } = await verifySolution({
    session,
    languages: [language],
    runtime: 'simulated',
    checks: [],
    only,
    alteration: { ...mistake, language },
  });
  const { title, expected, seen, hints, account } = outcomeAs('wrong-function', results[0]);
  expect(`${title} Expected: ${expected} Yours: ${seen}`).toMatch(mistake.sentence);
  expect(hints?.[0]).toMatch(mistake.nudge);
  // Neither the check's own looks nor an argument without a name.
  expect(JSON.stringify(account)).not.toMatch(/silent_?ms|\barg\d/i);
});
