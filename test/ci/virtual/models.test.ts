/** The models catch mistakes that no check has a script for, in systems that share no code with ours. */
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { installNodePackages } from '../../../src/course/workspace/node-packages.ts';
import { FROM_SCRATCH } from '../../../src/course/workspace/track.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

afterAll(endSimulations);

test.for(
  repeats(
    [
      {
        mistake: "compares a late response's term with the request's",
        session: 8,
        control: 'consensus',
        check: 'any-peers',
        edits: [
          {
            file: 'raft.ts',
            from: 'this.#observe(reply.term);',
            to: 'if (reply.term > term) { this.stable.save({ term: reply.term, votedFor: null }); this.follow(null); }',
          },
        ],
      },
      {
        mistake: "doesn't restart its timer if the leader's log differs",
        session: 9,
        control: 'consensus',
        check: 'any-peers',
        edits: [
          {
            file: 'raft.ts',
            from: 'this.#restartTimer();\n    this.follow(from);',
            to: 'if ((this.stable.termAt(prevLogIndex) ?? prevLogTerm) === prevLogTerm) this.#restartTimer();\n    this.follow(from);',
          },
        ],
      },
      {
        mistake: 'restarts its timer for a vote that it refuses',
        session: 4,
        control: 'replicated-store',
        check: 'any-peers',
        edits: [
          {
            file: 'messages.ts',
            from: 'if (behind || (ballot.vote',
            to: 'if (ballot.vote === null) postponeElection();\nif (behind || (ballot.vote',
          },
        ],
      },
      {
        mistake: "lets its own client's message overtake a catch-up",
        session: 7,
        control: 'chat',
        check: 'bad-day',
        edits: [
          {
            file: 'feed.ts',
            from: 'readonly #sequencer: string;',
            to: 'readonly #sequencer: string;\nreadonly #echoed = new Set<string>();',
          },
          {
            file: 'feed.ts',
            from: 'return isMessage(reply?.message) ?',
            to: 'if (this.#repairing && isMessage(reply?.message) && reply.message.sequenceNumber > this.messages.length && !this.#echoed.has(reply.message.id)) {\nthis.#echoed.add(reply.message.id);\nthis.onMessage(reply.message);\n}\nreturn isMessage(reply?.message) ?',
          },
          {
            file: 'feed.ts',
            from: 'this.release(next);',
            to: 'if (this.#echoed.delete(next.id)) this.messages.push(next);\nelse this.release(next);',
          },
        ],
      },
      {
        mistake: "revives a failed task that's posted again",
        session: 2,
        control: 'workqueue',
        check: 'bad-day',
        edits: [
          {
            file: 'queue.ts',
            from: 'return { task, isNew: false };',
            to: "return { task: task.status === 'failed' ? retry(id) : task, isNew: false };",
          },
        ],
      },
    ],
    2,
  ),
)('session $session catches a node that $mistake', async ({ session, control, check, edits }) => {
  const folder = await temporaryFolder();
  await cp(packagePath('accuracy/controls'), folder, { recursive: true });
  await installNodePackages(folder);
  const code = join(folder, control);
  for (const { file, from, to } of edits) {
    const text = await readFile(join(code, file), 'utf8');
    expect(text).toContain(from);
    await writeFile(join(code, file), text.replace(from, to));
  }
  const { results } = await verifySolution({
    session,
    languages: ['typescript'],
    runtime: 'simulated',
    track: FROM_SCRATCH,
    code,
    only: ['health', check],
  });
  expect(results).toMatchObject([{ outcome: { kind: 'passed' } }, { outcome: { kind: 'broken' } }]);
});
