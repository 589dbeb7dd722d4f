/** Measures how long "see it break" takes, compared with the session's act in virtual time. Both start new threads. */
import { mutantsOf, nameOf } from '../accuracy/alteration.ts';
import { readCatches } from '../accuracy/results.ts';
import { withCode } from '../accuracy/solution.ts';
import { GUIDED } from '../src/course/workspace/track.ts';
import { Engine } from '../src/verify/engine.ts';
import { LOCAL } from '../src/verify/local/platform.ts';
import type { Code } from '../src/verify/pool/platform.ts';
import { loadSuite } from '../src/verify/suite.ts';
import { findDamage, showsHarm } from '../src/verify/virtual/damage.ts';
import { median } from './median.ts';
import { eachSession, seconds, table } from './sessions.ts';

const BUGS = 5;
const SEED = 7;

const { signal } = new AbortController();

/** @returns the lines of the report */
export async function measureStory(): Promise<string[]> {
  const catches = await readCatches();
  const rows = await eachSession(async (session, lang) => {
    const language = lang === 'ts' ? 'typescript' : 'python';
    const actMs = await withCode({ session, languages: [language] }, timeVirtualAct);
    const bugs = (await mutantsOf(session)).flatMap((alteration) => {
      const name = catches.get(nameOf(alteration))?.function;
      return name && alteration.language === language ? { alteration, name } : [];
    });
    const sample = bugs.filter((_, index) => index % Math.ceil(bugs.length / BUGS) === 0);
    const times: number[] = [];
    let harmful = 0;
    for (const { alteration, name } of sample) {
      await withCode({ session, languages: [language], alteration }, async (code) => {
        const began = performance.now();
        const damage = await findDamage({ ...code, name, seed: SEED, signal }, LOCAL);
        times.push(performance.now() - began);
        if (typeof damage === 'object' && showsHarm(damage.failed)) harmful += 1;
      });
    }
    const ratio = (median(times) / actMs).toFixed(2);
    return [
      seconds(actMs),
      `${seconds(median(times), actMs)} (${ratio})`,
      seconds(Math.max(...times)),
      `${harmful} of ${sample.length}`,
    ];
  });
  return [
    'The bugs are evenly spaced among the listed mutants. The search begins with runs that those break, so other bugs can take longer.',
    '',
    ...table(
      ['the act in virtual time', "a bug's story, median (ratio <= 1)", 'longest', 'harm shown'],
      rows,
    ),
  ];
}

/** @returns ms */
async function timeVirtualAct(code: Code): Promise<number> {
  const suite = await loadSuite(GUIDED, code.lesson.number, code.languages[0]);
  const engine = new Engine(LOCAL);
  const began = performance.now();
  const target = { ...code, track: GUIDED };
  await engine.verify({ ...suite, target, seed: SEED, acts: 'virtual', whole: true, all: false }, { signal });
  const ms = performance.now() - began;
  await engine.close();
  return ms;
}
