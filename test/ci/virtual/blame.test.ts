import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { mutantsOf } from '../../../accuracy/alteration.ts';
import { reportOf, SCREEN } from '../../../accuracy/screen.ts';
import { withCode } from '../../../accuracy/solution.ts';
import { endSimulations, verifySolution } from '../../../accuracy/verify-solution.ts';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { blameOf } from '../../../src/verify/outcome.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { firstHintOf } from '../../../src/verify/result.ts';
import { Reference } from '../../../src/verify/virtual/reference.ts';
import { verifySimulated } from '../../../src/verify/virtual/virtual-phase.ts';

const [workers, reference] = [new Workers(1), new Reference()];
afterAll(() => Promise.all([workers.close(), reference.close(), endSimulations()]));

test.each(LANGUAGES)(
  'a failed check points at the mistake, not at harmless changes (%s)',
  async (language) => {
    const mutants = await mutantsOf(5);
    const alteration = mutants.find(
      (each) => each.language === language && each.id === 'eventual-asks-the-leader',
    )!;
    const [extension, comment] = language === 'python' ? ['py', '# mine\n'] : ['ts', '// mine\n'];
    await withCode({ session: 5, languages: [language], alteration }, async (code) => {
      const mistake = join(code.code[language], alteration.file);
      for (const path of [mistake, join(code.code[language], `shared/trace.${extension}`)])
        await writeFile(path, `${await readFile(path, 'utf8')}${comment}`);
      const checks = (await loadChecks(5)).filter(({ id }) => id === 'eventual-reads-alone');
      const signal = new AbortController().signal;
      const result = await verifySimulated({
        track: GUIDED,
        ...code,
        checks,
        seed: 1,
        all: false,
        onEvent() {},
        signal,
        workers,
        reference,
      });
      const [, path, line] = /^(.*):(\d+)$/.exec(blameOf(result.results[0]!.outcome)!.place)!;
      expect(path).toBe(mistake);
      const blamed = (await readFile(mistake, 'utf8')).split('\n')[Number(line) - 1]!;
      expect(alteration.replace.map(([, by]) => by).join('\n')).toContain(blamed.trim());
      // One line is for the prompt.
      const screen = (await reportOf(result)).slice(1 - SCREEN.height).join('\n');
      for (const part of ['✖', 'Expected', 'Seen', 'Look at', 'dsc hint', 'Replay'])
        expect(screen).toContain(part);
    });
  },
);

test.each([
  [2, 'blocked-by-backoff', 'lease', /workqueue.lease\.ts:\d+$/],
  [6, 'begins-with-the-first-ping', 'join', /chat.connection\.ts:\d+$/],
])("a function isn't blamed for a change to the provided code (%i, %s)", async (session, id, only, place) => {
  const alteration = (await mutantsOf(session)).find((each) => each.id === id);
  // As in the loop, the thread has judged a check before.
  await verifySolution({
    session: 1,
    languages: ['typescript'],
    runtime: 'simulated',
    only: 'echo-comes-back',
  });
  const { results } = await verifySolution({
    session,
    languages: ['typescript'],
    runtime: 'simulated',
    alteration,
    only,
  });
  expect(blameOf(results[0]!.outcome)).toMatchObject({ place: expect.stringMatching(place) });
  expect(firstHintOf(results[0]!)).toBeUndefined();
});

test("a node's prints are in the timeline, between the events around them", async () => {
  const mutants = await mutantsOf(2);
  const mutant = mutants.find(({ id }) => id === 'long-poll-responds-at-once')!;
  const replace = mutant.replace.map(([from, by]) => [from, `console.log('no task') || ${by}`] as const);
  await withCode(
    { session: 2, languages: ['typescript'], alteration: { ...mutant, replace } },
    async (code) => {
      const checks = (await loadChecks(2)).filter(({ id }) => id === 'long-poll');
      const signal = new AbortController().signal;
      const result = await verifySimulated({
        track: GUIDED,
        ...code,
        checks,
        seed: 1,
        all: false,
        onEvent() {},
        signal,
        workers,
      });
      expect((await reportOf(result)).join('\n')).toMatch(
        /POST \/lease worker=patient.*\n.*broker \| no task\n.*204/,
      );
    },
  );
});

test("a provided line isn't blamed if our version of it only hides the symptom", async () => {
  const replace = [
    ['#held = new Map<number, ChatMessage>()', '#held: ChatMessage[] = []'],
    ['#held.size', '#held.length'],
    ['#held.set(message.sequenceNumber, message)', '#held.push(message)'],
    ['#held.get(this.#last + 1)', '#held.find((each) => each.sequenceNumber === this.#last + 1)'],
    ['#held.delete(next.sequenceNumber)', '#held.splice(this.#held.indexOf(next), 1)'],
  ] as const;
  const file = 'chat/ordering-buffer.ts';
  const alteration = { id: 'holds-copies', session: 7, language: 'typescript', file, replace } as const;
  const { results } = await verifySolution({
    session: 7,
    languages: ['typescript'],
    runtime: 'simulated',
    only: 'accept',
    alteration,
  });
  expect(blameOf(results[0]!.outcome)).toMatchObject({ culprit: { id: 'accept' } });
});
