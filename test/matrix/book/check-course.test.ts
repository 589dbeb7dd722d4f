import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { mutantsOf } from '../../../accuracy/alteration.ts';
import { problemWith } from '../../../scripts/course/mutants.ts';
import { copyCheckout, replaceIn } from '../../support/checkout.ts';

/** Ways to break the course, and how `npm run check:course` describes each one. */
const BREAKS = [
  {
    what: 'an exercise without a stub',
    file: 'solutions/messaging/retry.ts',
    from: '  // @exercise 1 backoff\n',
    to: '',
    problem:
      /^solutions\/messaging\/retry.ts:\d+: the starter has no stub for "backoff": put "\/\/ @exercise 1 backoff" /,
  },
  {
    what: 'an exercise that is only in TypeScript',
    file: 'python/solutions/workqueue/broker.py',
    from: /^ +# @exercise 2 enqueue\n/m,
    to: '',
    problem:
      /^python\/solutions\/workqueue\/broker.py:\d+: the starter has no stub for "enqueue": put "# @exercise 2 enqueue" /,
  },
  {
    what: "a stub that its lesson doesn't list",
    file: 'solutions/chat/publish.ts',
    from: /^( +\/\/ )@exercise 6 publish\n/m,
    to: "$&$1~ throw new Error('not implemented: publish, not implemented: unlisted');\n",
    problem: /^lessons\/session-06\/lesson.ts:\d+: .* stub for "unlisted": add it to "exercises" here/,
  },
  {
    what: 'an id that two mutants have',
    file: 'accuracy/mutants/session-08.ts',
    from: "id: 'votes-expire'",
    to: "id: 'half-is-enough'",
    problem: /^accuracy\/mutants\/session-08.ts:\d+: two mutants have the id half-is-enough: rename one$/,
  },
  {
    what: "a stub that doesn't type-check",
    file: 'solutions/workqueue/broker.ts',
    from: /^( +\/\/ )@exercise 2 enqueue\n/m,
    to: "$&$1~ throw new Error('not implemented: enqueue', nobody);\n",
    problem: /^solutions\/workqueue\/broker.ts:\d+: .* type-check: .*'nobody'.* npm run derive$/,
  },
  {
    what: 'a check with a link to a heading that does not exist',
    file: 'lessons/session-01/checks/one-id.ts',
    from: '#one-id-for-all-attempts',
    to: '#nowhere',
    problem: /^lessons\/session-01\/checks\/one-id.ts:\d+: .*#nowhere: .* correct "chapter" here/,
  },
  {
    what: "a hint that names code which doesn't exist",
    file: 'lessons/session-01/checks/paused-peer.ts',
    from: 'catch NoAnswer',
    to: 'catch NoReply',
    problem: /^lessons\/session-01\/checks\/paused-peer.ts:\d+: .*"NoReply": correct the hint$/,
  },
  {
    what: "a function's hint that names code which doesn't exist",
    file: 'lessons/session-01/hints.md',
    from: 'Call backoffMs first',
    to: 'Call pauseFor first',
    problem: /^lessons\/session-01\/hints.md:\d+: .*"pauseFor": correct the hint$/,
  },
  {
    what: "a rule that refers to a hint which doesn't exist",
    file: 'lessons/session-01/functions/backoff-ms.ts',
    from: "'#in-step'",
    to: "'#out-of-step'",
    problem:
      /^lessons\/session-01\/functions\/backoff-ms.ts:\d+: .* add "### out-of-step" to lessons\/session-01\/hints.md$/,
  },
  {
    what: 'a hint that no function uses',
    file: 'lessons/session-02/hints.md',
    from: '## lease\n',
    to: '### spare\n\n1. Why?\n2. Look.\n\n$&',
    problem: /^lessons\/session-02\/hints.md:\d\d+: no function uses this hint: refer to it as '#spare'/,
  },
  {
    what: 'a hint that no mutant gets',
    file: 'accuracy/results/mutants.json',
    from: /"hint":"#wide-range"/g,
    to: '"hint":"#in-step"',
    problem: /^lessons\/session-0[129]\/hints.md:\d+: no mutant is known to get this hint: remove it, or add/,
  },
  {
    what: 'a hint that hides one of an earlier session',
    file: 'lessons/session-09/hints.md',
    from: '## becomeLeader\n',
    to: '### not-on-disk\n\n1. Why?\n2. Look.\n\n$&',
    problem: /^lessons\/session-09\/hints.md:\d\d+: this hint hides one of an earlier session/,
  },
  {
    what: 'a session with core exercises for more than 25 minutes',
    file: 'book/src/real-time/08-websockets.md',
    from: '#write-sweep) (7 minutes)',
    to: '#write-sweep) (10 minutes)',
    problem: /^book\/src\/real-time\/08-websockets.md:1: session 6 has core exercises for 27 minutes/,
  },
  {
    what: 'a core exercise that does not say how long it takes',
    file: 'book/src/fundamentals/03-queue-system.md',
    from: '#write-lease) (6 minutes)',
    to: '#write-lease)',
    problem: /^book\/src\/fundamentals\/03-queue-system.md:\d+: say on this line how long/,
  },
  {
    what: 'a function that the book never asks for',
    file: 'book/src/real-time/10-chat-system.md',
    from: /^\{\{#write catchUp .*\n/m,
    to: '',
    problem:
      /^book\/src\/real-time\/10-chat-system.md:1: session 7 needs one .* but it has sequence, accept$/,
  },
  {
    what: 'a term that is never explained',
    file: 'book/src/consensus/13-raft-leader-election.md',
    from: '**split vote**',
    to: 'split vote',
    problem:
      /^book\/src\/consensus\/13-raft-leader-election.md:\d+: the first "split vote" in the book: .*glossary.md$/,
  },
  {
    what: 'a demand that no wrong solution ignores',
    file: 'accuracy/mutants/session-02.ts',
    from: "    ignores: 'In both cases, call changed.',\n",
    to: '',
    problem:
      /^lessons\/session-02\/exercises.md:\d+: no mutant ignores "In both cases, call changed.": quote it in "ignores"/,
  },
  {
    what: "a wrong solution that ignores something that isn't demanded",
    file: 'accuracy/mutants/session-02.ts',
    from: "mistake: 'keeps a second task with the same id',\n",
    to: "$&    ignores: 'Keep one task.',\n",
    problem:
      /^accuracy\/mutants\/session-02.ts:\d+: lessons\/session-02\/exercises.md doesn't demand "Keep one task.": correct "ignores"/,
  },
  {
    what: 'a check without a mutant',
    file: 'lessons/session-01/checks/stops-politely.ts',
    from: /^ +worthKeeping:\s+.*\n/m,
    to: '',
    problem:
      /^lessons\/session-01\/checks\/stops-politely.ts:\d+: no mutant .* npm run accuracy -- mutants --session 1 /,
  },
  {
    what: "an incident's edit that no longer fits",
    file: 'python/solutions/chat/connection.py',
    from: 'self._socket.send(broadcast.text)',
    to: 'self._socket.send( broadcast.text)',
    problem: /^lessons\/session-06\/incident.ts:\d+: .* chat\/connection.py .* correct this edit$/,
  },
  {
    what: 'a wrong fix that no longer fits',
    file: 'accuracy/on-call/wrong-fixes.ts',
    from: "'/message', traced",
    to: "'/message', tracked",
    problem: /^accuracy\/on-call\/wrong-fixes.ts:\d\d: .* tracked: correct this edit$/,
  },
  {
    what: "a mutant's edit of a second file that no longer fits",
    file: 'python/solutions/shared/http_server.py',
    from: 'access_log=None)',
    to: 'access_log = None)',
    problem: /^accuracy\/mutants\/session-01.ts:\d+: .* correct "elsewhere" here$/,
  },
  {
    what: 'an excuse for a generated mutant that no longer fits',
    file: 'accuracy/generated/equivalent.ts',
    from: "'const wasThere =",
    to: "'const wasMember =",
    problem: /^accuracy\/generated\/equivalent.ts:\d\d+: chat\/rooms.ts doesn't have "const wasMember/,
  },
  {
    what: 'a bug in the README that no longer fits',
    file: 'README.md',
    from: 'node.votes.add(from)',
    to: 'node.votes.add(voter)',
    problem: /^README.md:\d\d: .* correct the diff$/,
  },
];

let checkout: string;
let problems: string[];

beforeAll(async () => {
  checkout = await copyCheckout(['scripts', 'accuracy', 'README.md', 'python/pyproject.toml']);
  for (const { file, from, to } of BREAKS) await replaceIn(join(checkout, file), from, to);
  const { stderr, exitCode } = await execa(process.execPath, ['scripts/check-course.ts'], {
    cwd: checkout,
    reject: false,
    // CI checks in another step that mypy is installed.
    env: { DSC_REQUIRE_ALL: '' },
  });
  expect(exitCode).toBe(1);
  problems = stderr.split('\n');
});

afterAll(() => rm(checkout, { recursive: true }));

test.each(BREAKS)('$what is reported with its place and how to fix it', ({ problem }) => {
  expect(problems).toContainEqual(expect.stringMatching(problem));
});

test("a mutant's problem points to its entry in its own language", async () => {
  const lines = (await readFile('accuracy/mutants/session-06.ts', 'utf8')).split('\n');
  const pythonFrom = lines.findIndex((line) => line.startsWith('export const python'));
  for (const mutant of await mutantsOf(6)) {
    const { line } = problemWith(mutant, 'mutants', '');
    expect(lines[line - 1]).toContain(mutant.id);
    expect(line > pythonFrom ? 'python' : 'typescript').toBe(mutant.language);
  }
});

test('nothing else in the course is incomplete', () => {
  expect(problems.filter((line) => !BREAKS.some(({ problem }) => problem.test(line)))).toEqual([]);
});
