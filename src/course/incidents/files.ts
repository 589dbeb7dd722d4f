import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { wrapAnsi } from 'fast-wrap-ansi';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { brokenDeployment, describeChanges, filesOfDeployment } from '../incidents/deployment.ts';
import { loadIncident } from '../incidents/incidents.ts';
import { POSTMORTEM_PROMPTS, ticketText } from '../incidents/texts.ts';
import type { Language } from '../lessons/languages.ts';
import type { GivenFile } from '../workspace/write-files.ts';

export const SCENARIO_FILE = 'scenario.txt';
export const POSTMORTEM_FILE = 'postmortem.md';

export const CHANGES_FILE = 'changes.md';

/** What monitoring has recorded. */
export const LAST_NIGHT_FILE = 'last-night.txt';

const WHAT_IS_HERE = `## What to do

1. Find the customer's requests in \`${LAST_NIGHT_FILE}\`, and compare them with similar ones that went well.
2. Run \`npx dsc\` here, and edit \`${SCENARIO_FILE}\` until a client sees the harm. Every save runs it.
3. Narrow it down, until it needs each of its faults. Then the recent changes arrive, in \`${CHANGES_FILE}\`.
4. Fix the cause. Your scenario, several of ours, and the session's checks all have to pass.
5. Write \`${POSTMORTEM_FILE}\`.

You can read the code at any time. \`npx dsc hint\` helps with the step that you're at, and \`npx dsc solution\` shows
the answer. \`npx dsc scenario --help\` lists what a scenario can do. \`npx dsc start\` runs this cluster live, for
\`top\`, \`logs\`, and \`chaos\`.
`;

/** Whether the recent changes have arrived in an incident's folder. */
export function hasChanges(folder: string): boolean {
  return existsSync(join(folder, CHANGES_FILE));
}

/** Gives them to a learner who has narrowed a scenario down, or has given up. An existing file stays as it is. */
export async function deliverChanges(folder: string, id: string, language: Language): Promise<void> {
  if (hasChanges(folder)) return;
  const changes = await describeChanges(await loadIncident(id), language);
  await atomicWrite(join(folder, CHANGES_FILE), `# Recent changes\n\n${changes}\n`);
}

/** The colleague's code, the ticket, and the files to fill in. Whatever the learner has changed in them stays. */
export async function incidentFiles(id: string, language: Language): Promise<GivenFile[]> {
  const incident = await loadIncident(id);
  const { title, goal, examples } = incident;
  const task = `Add faults and requests, so that ${goal.replaceAll('`', '')}. For all steps: npx dsc scenario --help`;
  const files = filesOfDeployment(await brokenDeployment(incident, language))
    .set('README.md', `# ${title}\n\n${ticketText(incident)}\n\n${WHAT_IS_HERE}`)
    .set(
      SCENARIO_FILE,
      `${wrapAnsi(task, 78).replace(/^/gm, '# ')}\n\n${Object.values(examples).join('\n')}\n`,
    )
    .set(
      POSTMORTEM_FILE,
      `# Postmortem: ${title}\n${POSTMORTEM_PROMPTS.map((prompt) => `\n## ${prompt}\n\n`).join('')}`,
    );
  return [...files].map(([path, content]) => ({ path, content, role: { kind: 'optional' } }));
}
