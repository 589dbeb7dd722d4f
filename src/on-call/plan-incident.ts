import { deliverChanges } from '../course/incidents/files.ts';
import { loadIncident } from '../course/incidents/incidents.ts';
import { courseLanguages } from '../course/lessons/languages.ts';
import { requireIncident } from '../course/workspace/track.ts';
import type { SessionPlan } from '../session/plan.ts';
import type { SessionTarget } from '../session/session-target.ts';
import type { Client, Engine, Verified } from '../verify/engine.ts';
import { type IncidentPlan, ON_CALL_SEED } from '../verify/scenario/scenario-plan.ts';
import { checksOfFix, planFor } from './incident-checks.ts';
import { readScenario, readSettings } from './read-work.ts';
import { verifyIncident } from './verify-incident.ts';

/** The plan for an incident's folder. It has no options. @throws UserError if the scenario or a setting makes no sense */
export async function planIncident(target: SessionTarget): Promise<SessionPlan> {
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
    phases: 'virtual',
    verify: verifyAndDeliver,
  };
}

/** The plan for any scenario in an incident's folder, with the learner's settings. @throws UserError like `readSettings` */
export async function planScenario(
  { workspace, track }: SessionTarget,
  source: string,
): Promise<IncidentPlan> {
  const incident = await loadIncident(requireIncident(track));
  return planFor(incident, source, await readSettings(workspace, incident));
}

/** Delivers the recent changes as soon as the scenario is narrowed down. */
async function verifyAndDeliver(engine: Engine, plan: SessionPlan, client: Client): Promise<Verified> {
  const verified = await verifyIncident(engine, plan, client);
  const { incident } = verified.result;
  if (incident?.phase === 'fix' || incident?.phase === 'solved')
    await deliverChanges(incident.folder, incident.id, courseLanguages(plan.target.languages)[0]);
  return verified;
}
