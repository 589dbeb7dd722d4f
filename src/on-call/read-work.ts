import { join } from 'node:path';
import { brokenDeployment, SETTINGS_FILE } from '../course/incidents/deployment.ts';
import { SCENARIO_FILE } from '../course/incidents/files.ts';
import type { LoadedIncident } from '../course/incidents/incidents.ts';
import { readText } from '../machine/files/files.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import { parseScenario } from '../scenario/scenario.ts';
import { parseEnvFile } from '../stack/compose/env-file.ts';
import { scenarioTargetOf } from '../verify/scenario/scenario-check.ts';
import type { IncidentPlan } from '../verify/scenario/scenario-plan.ts';
import { planFor } from './incident-checks.ts';

/** The learner's scenario, with their settings. @throws UserError that names the line with a mistake */
export async function readScenario(folder: string, incident: LoadedIncident): Promise<IncidentPlan> {
  const source = (await readText(join(folder, SCENARIO_FILE))) ?? '';
  const plan = await planFor(incident, source, await readSettings(folder, incident));
  parseScenario(source, scenarioTargetOf(incident.lesson, plan.nodes), SCENARIO_FILE);
  return plan;
}

/**
 * Reads the learner's settings. They can change only those that one of the incident's recent changes touched, because
 * any other could hide a bug in the code.
 * @throws UserError `fixed-setting`, or `env-invalid`
 */
export async function readSettings(
  folder: string,
  incident: LoadedIncident,
): Promise<Record<string, string>> {
  const settings = { ...(await brokenDeployment(incident, 'typescript')).settings };
  const open = incident.changes.flatMap((change) => Object.keys(change.settings ?? {}));
  const text = (await readText(join(folder, SETTINGS_FILE))) ?? '';
  for (const [name, { value, place }] of parseEnvFile(SETTINGS_FILE, text, {})) {
    if (value !== settings[name] && !open.includes(name)) {
      throw new UserError(`${place}: ${name} isn't yours to change.`, {
        code: 'fixed-setting',
        why: 'None of the recent changes has touched it.',
        fix: name in settings ? `Set it back to ${settings[name]}.` : 'Delete that line.',
        exitCode: ExitCode.usage,
      });
    }
    settings[name] = value;
  }
  return settings;
}
