import { afterAll, describe, expect, test } from 'vitest';
import { exerciseFile, LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { judgeFunctions, writtenSolution } from '../../support/virtual-time.ts';

const workers = new Workers(1);
afterAll(() => workers.close());

/** Makes the inbox look at its age every five seconds, and forget everything once it's older than this, in s. */
const WITH_TIMER = {
  typescript: (source: string, age: number) =>
    source.replace(
      'this.#handle = handle;',
      `$& const born = performance.now();
      setInterval(() => performance.now() - born > ${age * 1_000} && this.#replies.clear(), 5_000);`,
    ),
  python: (source: string, age: number) =>
    source.replace(
      'self._handle = handle',
      `$&
        loop = asyncio.get_running_loop()
        born = loop.time()
        def look():
            if loop.time() - born > ${age}: self._replies.clear()
            loop.call_later(5, look)
        look()`,
    ),
};

describe.each(LANGUAGES)('with a month between two calls, a periodic timer in %s', (language) => {
  test.each([
    ["doesn't keep a function from being judged", 1e9, 'pass'],
    ['still does its harm', 7 * 24 * 3_600, 'fail'],
  ])('%s', async (_, age, verdict) => {
    const check = (await loadFunctions(1, language)).find(({ id }) => id === 'receive')!;
    const by = (source: string) => WITH_TIMER[language](source, age);
    const change = { file: exerciseFile(check.file, language), by };
    const code = await writtenSolution(1, { languages: [language], change });
    expect((await judgeFunctions(code, [check], workers)).verdict).toBe(verdict);
  });
});
