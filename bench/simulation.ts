/** Measures the simulation itself, on one thread: how fast time passes, and what a bad day costs. */
import { withCode } from '../accuracy/solution.ts';
import { parseLanguages } from '../src/course/lessons/languages.ts';
import { prepare } from '../src/verify/pool/prepare.ts';
import { Workers } from '../src/verify/pool/workers.ts';
import { eachSession } from './sessions.ts';
import { type Figure, seconds } from './table.ts';

/** By language. The first seed isn't counted, because it has to load the code. */
const SEEDS = { ts: 20, py: 5 };

/** @returns the lines of the report */
export async function measureSimulation(): Promise<string[]> {
  const tables = await eachSession((session, lang) =>
    withCode({ session, languages: parseLanguages(lang) }, async (code): Promise<Figure[]> => {
      const workers = new Workers(1);
      workers.setUp(await prepare(code));
      const total = { ms: 0, virtualMs: 0 };
      let bytes = 0;
      for (let seed = 0; seed <= SEEDS[lang]; seed++) {
        const { ms, virtualMs } = await workers.judge({ id: 'bad-day', seed });
        if (seed === 0) continue;
        total.ms += ms;
        total.virtualMs += virtualMs;
        bytes = Math.max(bytes, process.memoryUsage.rss());
      }
      await workers.close();
      return [
        ['virtual seconds in a second', (total.virtualMs / total.ms).toFixed(0)],
        ['one more seed', seconds(total.ms / SEEDS[lang])],
        ["dsc's memory, without Python's processes", `${(bytes / 2 ** 20).toFixed(0)} MiB`],
      ];
    }),
  );
  return ['Runs with random clients and faults ("bad days"), on one thread.', ...tables];
}
