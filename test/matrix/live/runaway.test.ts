/** Local processes whose code never stops computing, waiting, or taking memory. */
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { createSessionStack } from '../../../src/stack/session-stack.ts';
import type { NodeDidNotStart } from '../../../src/stack/startup/node-did-not-start.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writtenSolution } from '../../support/virtual-time.ts';

/** Starts session 1's first node with this code at the end of a file. @returns why it fails, and the code's last line */
async function startWith(language: Language, code: string) {
  const solution = await writtenSolution(1, { languages: [language] });
  const file = join(solution.code[language], 'messaging', language === 'python' ? 'retry.py' : 'retry.ts');
  await appendFile(file, code);
  const home = join(await temporaryFolder(), '.dsc');
  const options = {
    home,
    project: `dsc-test-runaway-${process.pid}`,
    runtime: 'process',
    ownPorts: true,
  } as const;
  const stack = await createSessionStack({ ...solution, ...options, report() {} });
  onTestFinished(() => stack.remove());
  const error = (await stack.start('node1').catch((thrown: unknown) => thrown)) as NodeDidNotStart;
  return { failure: error.failures[0]!, line: (await readFile(file, 'utf8')).split('\n').length };
}

test.each([
  ['typescript', 'const all = [];\nfor (;;) all.push({ index: all.length, text: String(all.length) });'],
  ['python', 'kept = []\nwhile True: kept.append([0] * 100)'],
] as const)(
  'a node in %s that takes more and more memory is killed, and its line is named',
  async (language, code) => {
    const { failure, line } = await startWith(language, code);
    expect(failure).toMatchObject({
      what: 'was killed for using more than its 256 MB (mem_limit)',
      error: { place: { line } },
    });
  },
);

test.each([
  ['typescript', "for (;;) console.log('waiting', backoffMs(1, { backoffBaseMs: 1, backoffMaxMs: 2 }));"],
  ['python', '__import__("threading").Event().wait()'],
] as const)("a node in %s that's stuck has its line, and isn't called missing", async (language, code) => {
  const { failure, line } = await startWith(language, code);
  expect(failure.error).toMatchObject({ message: expect.stringMatching(/^Stuck: /), place: { line } });
  expect(failure.isMissing).toBeUndefined();
});
