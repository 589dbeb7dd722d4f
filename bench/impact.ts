/** Measures how long the search for impact takes, compared with the session's phase in virtual time. Both start new threads. */
import { mutantsOf, nameOf } from '../accuracy/alteration.ts';
import { readCatches } from '../accuracy/results.ts';
import { withCode } from '../accuracy/solution.ts';
import type { Language } from '../src/course/lessons/languages.ts';
import { GUIDED } from '../src/course/workspace/track.ts';
import { Engine } from '../src/verify/engine.ts';
import type { Code } from '../src/verify/pool/code.ts';
import { loadSuite } from '../src/verify/suite.ts';
import { findImpact, showsImpact } from '../src/verify/virtual/impact.ts';
import { median } from './median.ts';
import { eachSession } from './sessions.ts';
import { type Figure, seconds, withLimit } from './table.ts';

const BUGS = 5;
const SEED = 7;

const { signal } = new AbortController();

interface Search {
  ms: number;
  showsImpact: boolean;
}

/** @returns the lines of the report */
export async function measureImpact(): Promise<string[]> {
  const tables = await eachSession(async (session, lang) => {
    const language = lang === 'ts' ? 'typescript' : 'python';
    const phaseMs = await withCode({ session, languages: [language] }, timeVirtualPhase);
    const searches: Search[] = [];
    for (const { alteration, name } of await sampleBugs(session, language)) {
      const solution = { session, languages: [language], alteration } as const;
      searches.push(await withCode(solution, (code) => search(code, name)));
    }
    const found = searches.filter(({ showsImpact }) => showsImpact).map(({ ms }) => ms);
    const notFound = searches.filter(({ showsImpact }) => !showsImpact).map(({ ms }) => ms);
    return [
      ...summary('searches that found a broken cluster', found, phaseMs),
      ...summary('searches that gave up', notFound, phaseMs),
    ];
  });
  return [
    'This is the full search for a cluster that a bug breaks, as in `dsc simulate`. It ends when its budget of simulated work is used up, which takes longer in Python (see `simulation`). The one after a verdict has a smaller budget. The limit for the median search is the time that all checks of a correct solution took in virtual time, in one run that was started like a search.',
    'Both languages have the same bugs, evenly spaced among the listed mutants. The search begins with runs that those break, so other bugs can take longer.',
    ...tables,
  ];
}

/** Mutants that exist in both languages, and that a function's check catches in both, with that function's name. */
async function sampleBugs(session: number, language: Language) {
  const catches = await readCatches();
  const bugs = (await mutantsOf(session)).flatMap((alteration) => {
    const name = catches.get(nameOf(alteration))?.function;
    return name ? { alteration, name } : [];
  });
  const ids = bugs.map(({ alteration }) => alteration.id);
  const shared = ids.filter((id, index) => ids.indexOf(id) < index);
  const sample = shared.filter((_, index) => index % Math.ceil(shared.length / BUGS) === 0);
  return bugs.filter(({ alteration }) => alteration.language === language && sample.includes(alteration.id));
}

async function search(code: Code, name: string): Promise<Search> {
  const began = performance.now();
  const impact = await findImpact({ ...code, name, seed: SEED, signal });
  return {
    ms: performance.now() - began,
    showsImpact: typeof impact === 'object' && showsImpact(impact.failed),
  };
}

/** How many searches there were, and how long the median and the longest one took. @param times ms */
function summary(what: string, times: number[], limitMs: number): Figure[] {
  const isEmpty = times.length === 0;
  return [
    [what, String(times.length)],
    ['their median', isEmpty ? '' : withLimit(median(times), seconds, { atMost: limitMs })],
    ['the longest one', isEmpty ? '' : seconds(Math.max(...times))],
  ];
}

/** @returns ms */
async function timeVirtualPhase(code: Code): Promise<number> {
  const suite = await loadSuite(GUIDED, code.lesson.number, code.languages[0]);
  const engine = new Engine();
  const began = performance.now();
  const target = { ...code, track: GUIDED };
  await engine.verify(
    { ...suite, target, seed: SEED, phases: 'virtual', whole: true, all: false },
    { signal },
  );
  const ms = performance.now() - began;
  await engine.close();
  return ms;
}
