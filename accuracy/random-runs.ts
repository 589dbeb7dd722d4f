/**
 * Gives the stage `random-runs` many more seeds than a learner's run has, on every correct program: our solutions,
 * their variants, and the finished projects with their `correct-*` patches. No run may break a rule.
 *   npm run accuracy -- random-runs [--session n] [--lang ts|py] [--only text] [--times n]
 * Each session gets 100 times its usual runs in each language, or as many times as `--times` says. Its programs share
 * them, and each gets at least the usual number. The commit chooses the seeds (shard.ts). Exits with 1 after a failure.
 */
import { parseArgs } from 'node:util';
import { exerciseFile, type Language, parseLanguages } from '../src/course/lessons/languages.ts';
import { availableSessions } from '../src/course/lessons/sessions.ts';
import { FROM_SCRATCH } from '../src/course/workspace/track.ts';
import type { Check } from '../src/verify/check.ts';
import { loadStages } from '../src/verify/load-checks.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import { type Alteration, byFile, type Of, variantsOf } from './alteration.ts';
import { sideBySide } from './batch.ts';
import { finishedProjects } from './finished-projects.ts';
import { shard } from './shard.ts';
import type { Solution } from './solution.ts';
import { endSimulations, verifySolution } from './verify-solution.ts';

const { values: args } = parseArgs({
  options: {
    session: { type: 'string' },
    lang: { type: 'string', default: 'mixed' },
    only: { type: 'string', default: '' },
    times: { type: 'string', default: '100' },
  },
});

type Program = Solution & { name: string };

let seed = shard();
let failed = 0;
for (const session of args.session ? [Number(args.session)] : await availableSessions()) {
  const stage = (await loadStages(session, 'project')).find(({ randomRuns }) => randomRuns);
  for (const language of stage ? parseLanguages(args.lang) : []) await tryPrograms(session, language, stage!);
}
await endSimulations();
process.exitCode = failed > 0 ? 1 : 0;

async function tryPrograms(session: number, language: Language, stage: Check): Promise<void> {
  const all = await correctPrograms(session, language, stage);
  const programs = all.filter(({ name }) => name.includes(args.only));
  const seeds = stage.seeds! * Math.ceil(Number(args.times) / programs.length);
  await sideBySide(programs, async (program) => {
    seed += seeds;
    const how = { runtime: 'simulated', track: FROM_SCRATCH, seed } as const;
    const [result] = (await verifySolution({ ...program, ...how, checks: [{ ...stage, seeds }] })).results;
    if (result!.outcome.kind === 'passed') return;
    failed += 1;
    console.log(`FAILED session ${session} ${language} ${program.name}, with a seed from ${how.seed} on:`);
    console.log(`  ${outcomeWords(result!.outcome).join(' ')}`);
  });
  const runs = programs.length * seeds * stage.randomRuns!.runs[language];
  console.log(`session ${session} ${language}: ${runs} runs of ${programs.length} programs`);
}

async function correctPrograms(session: number, language: Language, stage: Check): Promise<Program[]> {
  const solution = { session, languages: [language] };
  // The runs can't judge a program that has its own version of one of these.
  const replaced = stage.randomRuns!.replaces.map((file) => exerciseFile(file, language));
  const variants = (await variantsOf(session))
    .filter((variant) => variant.language === language)
    .filter((variant) => byFile(variant).every(({ file }) => !replaced.includes(file)));
  const ours = { id: 'our-solution', session, language, file: exerciseFile('main', language), replace: [] };
  const projects = (await finishedProjects())
    .filter((project) => project.kind === 'correct' && project.language === language)
    .filter(({ lesson }) => lesson.project!.sessions.includes(session));
  return [
    ...[ours, ...variants].map((each) => ({ ...solution, name: each.id, alteration: withProjectSeam(each) })),
    ...projects.map((project) => ({ ...solution, name: project.name, project })),
  ];
}

/** Our Python for session 4 doesn't take the arguments that session 5 adds. A project does, from the start. */
function withProjectSeam(alteration: Of<Alteration>): Of<Alteration> {
  if (alteration.session !== 4 || alteration.language !== 'python') return alteration;
  const replace = [
    ['change: Change) -> int | None', 'change: Change, *_: object) -> int | None'],
    ['key: str) -> Held | None', 'key: str, *_: object) -> Held | None'],
  ] as const;
  return { ...alteration, elsewhere: { ...alteration.elsewhere, 'store/replicated/protocol.py': replace } };
}
