import type { ClusterRun } from '../../observe/playback/cluster-run.ts';
import { judgeScenario, type Trial } from '../../observe/playback/incident-judge.ts';
import { IncidentForm } from './incident-form.tsx';
import { IncidentVerdict } from './incident-verdict.tsx';
import { scenarioOf } from './reader-scenario.ts';
import { savedSteps, saveSteps } from './saved-steps.ts';
import { takeSteps } from './typed-steps.ts';

export type PageIncident = ReturnType<typeof pageIncident>;

/**
 * What an incident adds to a figure. It comes with the incident's own script, so that other pages don't load it. The
 * Preact that renders it is in another script, so nothing here can use hooks.
 */
export function pageIncident(id: string, trial: Trial) {
  const judge = (scenario: string, signal: AbortSignal) => judgeScenario(trial, scenario, signal);
  return {
    id,
    Form: IncidentForm,
    verdict: new IncidentVerdict(id, judge),
    scenarioOf,
    savedSteps,
    saveSteps,
    judge,
    impact: trial.impact,
    take: (steps: string, run: ClusterRun) => takeSteps(trial.target, steps, run),
  };
}
