import { loadIncident } from '../../course/incidents/incidents.ts';
import { requireIncident } from '../../course/workspace/track.ts';
import { checksOfFix } from '../../verify/on-call/incident-checks.ts';
import { readScenario } from '../../verify/on-call/read-work.ts';
import { ON_CALL_SEED } from '../../verify/on-call/reproducer.ts';
import type { SessionTarget } from '../session-target.ts';

/** The plan for an incident's folder. It has no options. @throws UserError if the scenario or a setting makes no sense */
export async function planIncident(target: SessionTarget) {
  const incident = await loadIncident(requireIncident(target.track));
  const checks = await checksOfFix(incident, await readScenario(target.workspace, incident));
  return {
    target,
    solution: false,
    functions: [],
    checks,
    whole: true,
    all: false,
    seed: ON_CALL_SEED,
    runtime: undefined,
    phases: 'virtual' as const,
  };
}
