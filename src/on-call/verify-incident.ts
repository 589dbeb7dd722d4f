/**
 * Judges the work on an incident. No check runs until the learner has narrowed their scenario down, because a failing
 * check would give the bug away.
 */

import { dirname } from 'node:path';
import { hasChanges } from '../course/incidents/files.ts';
import { type LoadedIncident, loadIncident } from '../course/incidents/incidents.ts';
import { LAST_NIGHT } from '../course/incidents/night.ts';
import { PROVES_NOTHING } from '../course/incidents/texts.ts';
import { courseLanguages, type Language } from '../course/lessons/languages.ts';
import { requireIncident } from '../course/workspace/track.ts';
import { shortened } from '../machine/shortened.ts';
import type { FaultLines } from '../scenario/fault-lines.ts';
import type { Check } from '../verify/check.ts';
import type { Client, Engine, Plan, Verified } from '../verify/engine.ts';
import { type Outcome, withoutEvidence } from '../verify/outcome.ts';
import type { JobResult } from '../verify/pool/jobs.ts';
import { outcomeWords } from '../verify/report/wording.ts';
import { firstToExplain, type VerifyResult } from '../verify/result.ts';
import { judgeInOrder, resultOf } from '../verify/run.ts';
import {
  type IncidentPlan,
  type IncidentReport,
  type PlayedStep,
  YOUR_SCENARIO,
} from '../verify/scenario/scenario-plan.ts';
import { showsImpact } from '../verify/virtual/impact.ts';
import { NARROWED, OLD_SETTINGS, REPRODUCED } from './incident-checks.ts';
import { faultsOfPlan, Reproducer, type Reproduction } from './reproducer.ts';

/** A result has these until the recent changes arrive. `dsc hint` has the incident's own. */
const HINTS = {
  reproduce: ['What happened to the nodes and their messages last night, just before the harm?', ''],
  narrow: ['Delete one fault at a time. Does a client still see the harm?', ''],
} as const;

const reproducers = new WeakMap<Engine, Reproducer>();

/** The engine's `Reproducer`, created on first use. It shares the engine's threads, and is closed along with them. */
export function reproducerOf(engine: Engine): Reproducer {
  const known = reproducers.get(engine);
  if (known) return known;
  const reproducer = new Reproducer(engine.workers);
  engine.onClose(() => reproducer.close());
  reproducers.set(engine, reproducer);
  return reproducer;
}

/** What a learner's scenario has shown so far. */
export type Diagnosis =
  | { phase: 'reproduce' | 'fix'; reproduction: Reproduction }
  | { phase: 'narrow'; reproduction: Reproduction; spare: FaultLines };

/**
 * Finds the learner's phase by running their scenario on the incident's buggy code. Once the list of recent changes is
 * in their folder, the scenario can have unneeded faults.
 * @param folder the incident's folder
 * @throws the signal's reason
 */
export async function diagnose(
  engine: Engine,
  { folder, scenario, language }: { folder: string; scenario: IncidentPlan; language: Language },
  { signal, onEvent }: Client,
): Promise<Diagnosis> {
  const incident = await loadIncident(scenario.incident);
  const reproducer = reproducerOf(engine);
  onEvent?.({ type: 'step', text: "running your scenario on last night's code" });
  const reproduction = await reproducer.reproduce(scenario, incident, language, signal);
  if (reproduction.kind !== 'reproduced') return { phase: 'reproduce', reproduction };
  if (hasChanges(folder)) return { phase: 'fix', reproduction };
  onEvent?.({ type: 'step', text: 'reproduced; running it without each fault in turn' });
  const spare = await reproducer.findSpareFault(scenario, incident, language, signal);
  return spare ? { phase: 'narrow', reproduction, spare } : { phase: 'fix', reproduction };
}

/**
 * Like `Engine.verify`, but it needs no live nodes for a pass.
 * @param plan its checks are from `checksOfFix`
 */
export async function verifyIncident(engine: Engine, plan: Plan, client: Client): Promise<Verified> {
  const { target, checks } = plan;
  const theirs = checks[0]!;
  const scenario = { ...theirs.scenario!, incident: requireIncident(target.track) };
  const incident = await loadIncident(scenario.incident);
  const [language] = courseLanguages(target.languages);
  const folder = dirname(target.code[language]);
  const { phase, reproduction } = await diagnose(engine, { folder, scenario, language }, client);
  const reproduced = { ...theirs, ...REPRODUCED, hints: HINTS.reproduce };
  const verdict = describeReproduction(reproduction, incident);
  const success: Outcome = { kind: 'passed', facts: [verdict] };

  if (phase !== 'fix') {
    const isNarrowing = phase === 'narrow';
    const text = isNarrowing ? `${verdict}\n\n${askToNarrow(faultsOfPlan(scenario, incident))}` : verdict;
    const failure = withoutEvidence(isNarrowing ? NARROWED.property : incident.goal, text);
    const judge = async ({ id }: Check) => ({
      outcome: isNarrowing && id === REPRODUCED.id ? success : failure,
    });
    const result = await judgeInOrder(
      [reproduced, { ...theirs, ...NARROWED, hints: HINTS.narrow }, ...checks],
      { runtime: 'simulated', judge },
      { ...plan, ...target, all: false, signal: client.signal, onEvent() {} },
    );
    result.incident = { id: incident.id, folder, phase, played: reproduction.run.played ?? [], text };
    return { result, failed: undefined };
  }

  const verified = await engine.verify({ ...plan, phases: 'virtual' }, client);
  const { result, failed } = verified;
  const passed = result.verdict === 'pass';
  const first = resultOf(reproduced, success, target.languages);
  const report: IncidentReport = {
    id: incident.id,
    folder,
    phase: passed ? 'solved' : 'fix',
    ...describeFix(result, failed, incident),
  };
  return {
    ...verified,
    result: { ...result, results: [first, ...result.results], passed, needLive: [], incident: report },
  };
}

/** Deliberately doesn't say which fault is unneeded. */
function askToNarrow(faults: readonly FaultLines[]): string {
  return `Now narrow it down: at least one of your ${faults.length} faults isn't needed. Which ones matter? Delete the others, and you get the recent changes.`;
}

/** The verdict on a scenario, in a few sentences. */
export function describeReproduction({ kind, run }: Reproduction, { goal }: LoadedIncident): string {
  const impact = 'seen' in run.outcome ? shortened(run.outcome.seen) : '';
  switch (kind) {
    case 'reproduced':
      return `Reproduced: ${impact}.`;
    case 'harmless': {
      const problem = run.played?.find((step) => step.problem)?.problem;
      const reminder = isEndUnseen(run.played ?? []) ? ' No client has looked since your last step.' : '';
      return `Not reproduced yet. ${problem ?? `It counts once ${goal}.${reminder}`}`;
    }
    case 'unfair':
      return `This run is with correct code, and even there, ${impact}. ${PROVES_NOTHING}`;
    case 'too-long':
      return "Your scenario didn't end within a minute of virtual time. Remove the calls and waits that get no response.";
    case 'unfinished':
      return `Your scenario couldn't be played to its end. ${outcomeWords(run.outcome).join(' ')}`;
  }
}

/** Whether a scenario's last step is one that no client could have noticed. People in a chat always watch. */
function isEndUnseen(played: readonly PlayedStep[]): boolean {
  const last = played.at(-1);
  if (!last || last.line === 0 || last.isByClient || Object.keys(last.screens).length > 0) return false;
  return !played.some(({ endedAt = 0 }) => endedAt >= last.at);
}

function describeFix(
  { results }: VerifyResult,
  failed: JobResult | undefined,
  { choice }: LoadedIncident,
): Pick<IncidentReport, 'played' | 'text'> {
  const first = firstToExplain(results);
  if (!failed?.played || !showsImpact(failed) || first?.outcome.kind !== 'broken')
    return { played: [], text: '' };
  const { played } = failed;
  const { seen, error } = first.outcome;
  if (error) return { played, text: 'With your fix, a node runs into an error.' };
  if (first.id === YOUR_SCENARIO) {
    const text = `Reproduced: ${seen}. Correct code survives these steps, and the code in the folder doesn't yet. Check your theory against the recent changes, and fix the cause.`;
    return { played, text };
  }
  if (first.id === OLD_SETTINGS) {
    const text = `Your settings only hide the bug. This run is with your code and last night's settings, and ${seen}.`;
    return { played, text };
  }
  if (first.id === LAST_NIGHT) {
    const text = `With your fix, ${seen}. That worked last night, so it has to keep working.`;
    return { played, text };
  }
  const isNeed = choice?.needs.some(({ id }) => id === first.id);
  const need = isNeed ? ` One of the needs is: "${first.property}."` : '';
  return { played, text: `Your scenario passes, but in this one of ours, ${seen}.${need}` };
}
