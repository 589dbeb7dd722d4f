import type { Sources } from '../../course/derive/our-versions.ts';
import type { PythonProgram } from '../../simulator/index.ts';
import { LeftSimulation, realNow } from '../../simulator/index.ts';
import { INPUTS, type Job, type JobResult, leftSimulation, type Setup } from '../pool/jobs.ts';
import { rebuild } from './calling/prepare-functions.ts';
import { PythonLibrary } from './calling/python-library.ts';
import { TypeScriptLibrary } from './calling/typescript-library.ts';
import { findCounterexample, hasExample } from './explaining/counterexample.ts';
import { explainCounterexample } from './explaining/explain-counterexample.ts';
import type { FunctionCheck } from './function-check.ts';
import { type Library, NotCallable } from './test-case.ts';

/**
 * Judges one of the learner's functions, in each language that the nodes run.
 * @param functions all of the session's functions; `job.id` names the one to judge
 * @param counter gets the progress of the test cases, so that the main thread knows which call hangs
 */
export async function judgeFunctionJob(
  functions: readonly FunctionCheck[],
  job: Job,
  setup: Setup,
  python: PythonProgram | undefined,
  counter: Int32Array<ArrayBuffer>,
): Promise<JobResult> {
  const began = realNow();
  const check = functions.find(({ id }) => id === job.id)!;
  counter[0] = 0;
  const hanging = new Map(job.endless?.map((hang) => [hang.event, hang]));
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
        inputs: job.inputs ?? INPUTS,
        library,
        reference: new TypeScriptLibrary(reference),
        language,
      };
      const found = await findCounterexample(check, judging).finally(() => library.reset());
      if (!found) continue;
      if (!hasExample(found)) {
        const unwritten = found.unwritten ? [found.unwritten] : undefined;
        return judged({ ...explainCounterexample(check, found, language, setup), unwritten });
      }
      const libraryWith = async (changed: Sources) =>
        language === 'python'
          ? new PythonLibrary(python!, changed)
          : new TypeScriptLibrary(await rebuild(setup, changed), counter, hanging);
      // Only a failure needs the parsers, which take a moment to load.
      const { diagnose } = await import('./explaining/diagnose.ts');
      return judged(await diagnose(check, found, { ...judging, functions, libraryWith }, setup));
    }
    return judged({ outcome: { kind: 'passed', facts: [] } });
  } catch (error) {
    if (error instanceof LeftSimulation)
      return judged({ outcome: leftSimulation(error.by, true), unsimulated: error.by });
    if (!(error instanceof NotCallable)) throw error;
    const why = `dsc can't call ${check.id} separately: ${error.message}.`;
    const next =
      "Keep the starter code's files, names, and parameters, and use the helpers that the task names. Give any new parameter or field a default value.";
    return judged({ outcome: { kind: 'not-judged', reason: 'not-callable', why, next } });
  }
}
