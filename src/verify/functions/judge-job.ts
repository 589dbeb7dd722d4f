import { join } from 'node:path';
import { definitionLine, type Sources } from '../../course/derive/our-versions.ts';
import type { Language } from '../../course/lessons/languages.ts';
import { exerciseFile } from '../../course/lessons/languages.ts';
import type { Callable } from '../../simulator/index.ts';
import { LeftSimulation, realNow } from '../../simulator/index.ts';
import type { Hints } from '../check.ts';
import type { WrongFunction } from '../outcome.ts';
import { type Job, type JobResult, leftSimulation, type Setup } from '../pool/jobs.ts';
import type { ThreadPlatform } from '../pool/platform.ts';
import { helpWith } from '../report/help.ts';
import { diagnose } from './diagnose.ts';
import type { FunctionCheck } from './function-check.ts';
import { lookUpHint } from './hints.ts';
import { type Counterexample, judgeFunction } from './judge-function.ts';
import { formatName, sameName } from './names.ts';
import { rebuild } from './prepare-functions.ts';
import { PythonLibrary } from './python-library.ts';
import { type Library, NotCallable } from './scenario.ts';
import { TypeScriptLibrary } from './typescript-library.ts';

const LEFTOVER: Hints = [
  'Remove it. To stop there, run dsc verify --debug.',
  'Without --debug, dsc calls your function hundreds of times, and no one is there to type.',
];

/**
 * Judges one of the learner's functions, in each language that the nodes run.
 * @param functions those of the session
 */
export async function judgeFunctionJob(
  functions: readonly FunctionCheck[],
  job: Job,
  setup: Setup,
  python: Callable | undefined,
  platform: ThreadPlatform,
): Promise<JobResult> {
  const began = realNow();
  const check = functions.find(({ id }) => id === job.id)!;
  const { counter } = platform;
  counter[0] = 0;
  const hanging = new Map(job.endless?.map(({ event, place }) => [event, place]));
  const { own, reference } = setup.functions!;
  const judged = (how: Pick<JobResult, 'outcome' | 'unwritten' | 'unsimulated' | 'call'>): JobResult => {
    return { ...how, ms: realNow() - began, virtualMs: 0, events: [] };
  };
  try {
    for (const language of new Set(setup.languages)) {
      let library: Library | undefined;
      if (language === 'python') library = python && new PythonLibrary(python);
      else library = own && new TypeScriptLibrary(own, counter, hanging);
      if (!library) throw new NotCallable("the code can't be loaded");
      const judging = {
        ...job,
        inputs: job.inputs!,
        library,
        reference: new TypeScriptLibrary(reference),
        language,
      };
      const found = await judgeFunction(check, judging).finally(() => library.reset());
      if (!found) continue;
      const libraryWith = async (changed: Sources) =>
        language === 'python'
          ? new PythonLibrary(python!, changed)
          : new TypeScriptLibrary(await rebuild(setup, changed, platform), counter, hanging);
      let failure = explain(check, found, language, setup);
      if (found.outcome.leftover) failure.hints = LEFTOVER;
      else if (!found.unwritten)
        failure = await diagnose(failure, check, found, { ...judging, functions, libraryWith }, setup);
      const unwritten = found.unwritten ? [found.unwritten] : undefined;
      return judged({ outcome: failure, unwritten, call: { scenario: found.scenario, language } });
    }
    return judged({ outcome: { kind: 'kept', facts: [] } });
  } catch (error) {
    if (error instanceof LeftSimulation)
      return judged({ outcome: leftSimulation(error.by, true), unsimulated: error.by });
    if (!(error instanceof NotCallable)) throw error;
    const why = `dsc can't call ${check.id} separately: ${error.message}.`;
    const next = 'Keep each function in its file and under its name, as in the starter code.';
    return judged({ outcome: { kind: 'not-judged', reason: 'not-callable', why, next } });
  }
}

function explain(
  { id, file, hintTexts }: FunctionCheck,
  { expected, seen, hint, scenario, account, place, unwritten }: Counterexample,
  language: Language,
  { code, texts }: Setup,
): WrongFunction {
  const path = join(code[language], exerciseFile(file, language));
  const lines = (texts[language].get(exerciseFile(file, language)) ?? '').split('\n');
  const { name } = scenario.calls.find((call) => sameName(call.name, id)) ?? { name: id };
  const definition = `${path}:${definitionLine(lines, formatName(name, language)) || 1}`;
  return {
    kind: 'wrong-function',
    expected: unwritten ? `${id} is written` : expected,
    seen: unwritten ? `it throws "not implemented: ${unwritten}"` : seen,
    // In a mixed cluster, only the function's own language counts.
    ...(hint && { hints: helpWith({ hints: lookUpHint(hintTexts, hint) }, undefined, [language]) }),
    account,
    blame: { place: place ? `${join(code[language], place.file)}:${place.line}` : definition },
  };
}
