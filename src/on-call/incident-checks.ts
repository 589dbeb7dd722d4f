import { isDeepStrictEqual } from 'node:util';
import { brokenDeployment } from '../course/incidents/deployment.ts';
import type { Variation } from '../course/incidents/incident.ts';
import type { LoadedIncident } from '../course/incidents/incidents.ts';
import { LAST_NIGHT, nightScenario } from '../course/incidents/night.ts';
import type { Check } from '../verify/check.ts';
import { loadChecks } from '../verify/load-checks.ts';
import { scenarioCheck, usualNodes } from '../verify/scenario/scenario-check.ts';
import { type IncidentPlan, type ScenarioPlan, YOUR_SCENARIO } from '../verify/scenario/scenario-plan.ts';

/** An incident's first check, which is judged before any other one runs. */
export const REPRODUCED = { id: 'reproduced', property: 'Your scenario should reproduce the incident' };

/** An incident's second check. It's only an intermediate step, so it isn't graded. */
export const NARROWED = { id: 'narrowed', property: 'Your scenario should need each of its faults' };

export const OUR_SCENARIO = 'our-scenario';
export const OLD_SETTINGS = 'old-settings';

const OURS_IS_HARMLESS = 'Our scenario should do no harm';

/** The plan for a learner's scenario on an incident's cluster. */
export async function planFor(
  incident: LoadedIncident,
  source: string,
  settings: ScenarioPlan['settings'] = {},
): Promise<IncidentPlan> {
  return {
    id: YOUR_SCENARIO,
    property: 'Your scenario should do no harm',
    source,
    session: incident.lesson.number,
    nodes: incident.nodes ?? (await usualNodes(incident.lesson)),
    settings,
    incident: incident.id,
  };
}

/**
 * What a fix has to pass: the learner's scenario, ours, the stated needs, last night, and the session's checks.
 * @param which `needed` leaves out a run that the learner's settings make a mere repeat. With `all`, the list is the same
 * for every learner, as a grader needs it.
 */
export async function checksOfFix(
  incident: LoadedIncident,
  theirs: ScenarioPlan,
  which: 'needed' | 'all' = 'needed',
): Promise<Check[]> {
  const checkOf = (
    id: string,
    property: string,
    { scenario, ...rest }: Variation,
    settings = theirs.settings,
  ) => scenarioCheck({ ...theirs, ...rest, id, property, source: scenario.join('\n'), settings });
  const { scenario, variations, choice } = incident;
  const checks = [await scenarioCheck(theirs), await checkOf(OUR_SCENARIO, OURS_IS_HARMLESS, { scenario })];
  for (const need of choice?.needs ?? []) {
    checks.push(await checkOf(need.id, need.property, { scenario: need.scenario }));
  }
  for (const [index, variation] of variations.entries()) {
    const check = await checkOf(`${OUR_SCENARIO}-${index + 2}`, OURS_IS_HARMLESS, variation);
    // A poor choice of timeouts fails only with some seeds.
    checks.push(isAboutSettings(incident) ? check : { ...check, seeds: 1 });
  }
  const night = await checkOf(LAST_NIGHT, 'What worked last night should still work', {
    scenario: [nightScenario(incident)],
  });
  checks.push({ ...night, seeds: 1 });
  // A setting can keep every scenario from reaching a bug in the code.
  const { settings } = await brokenDeployment(incident, 'typescript');
  const isRepeat = isDeepStrictEqual(settings, theirs.settings);
  if (!isAboutSettings(incident) && (which === 'all' || !isRepeat)) {
    const property = "Our scenario should do no harm with last night's settings";
    checks.push(await checkOf(OLD_SETTINGS, property, { scenario }, settings));
  }
  return [...checks, ...(await loadChecks(incident.lesson.number))];
}

/** Whether the cause is a setting rather than code. */
function isAboutSettings({ changes }: LoadedIncident): boolean {
  return changes.some(({ isCause, settings }) => isCause && settings);
}
