/** Derives an incident's code from the session's solution. */
import { createPatch, OMIT_HEADERS } from 'diff';
import { solutionOf } from '../derive/derive-tree.ts';
import type { Sources } from '../derive/our-versions.ts';
import type { Language } from '../lessons/languages.ts';
import type { Edit, Edits } from './incident.ts';
import type { LoadedIncident } from './incidents.ts';

/** The file in an incident's folder that has its settings. */
export const SETTINGS_FILE = 'settings.env';

/** What a cluster runs. */
export interface Deployment {
  language: Language;
  code: Sources;
  settings: Readonly<Record<string, string>>;
}

/** What ran last night. */
export function brokenDeployment(incident: LoadedIncident, language: Language): Promise<Deployment> {
  return deploymentWith(incident.changes, incident, language);
}

/** The same with our fix. The harmless changes stay. */
export function fixedDeployment(incident: LoadedIncident, language: Language): Promise<Deployment> {
  const { changes, choice } = incident;
  const edits = choice ? [...changes, choice.ours] : changes.filter(({ isCause }) => !isCause);
  return deploymentWith(edits, incident, language);
}

/** The text that an edit replaces isn't in the code exactly once. */
export class EditMismatch extends Error {
  readonly edit: Edit;

  constructor(incidentId: string, edit: Edit) {
    const [file, text] = edit;
    super(`${incidentId}: this isn't in ${file} exactly once: ${text}`);
    this.edit = edit;
  }
}

/** @throws EditMismatch */
export async function deploymentWith(
  edits: readonly Edits[],
  incident: LoadedIncident,
  language: Language,
): Promise<Deployment> {
  const code = new Map(await solutionOf(language, incident.lesson.number));
  const settings = { ...incident.settings };
  for (const each of [incident.before ?? {}, ...edits]) {
    Object.assign(settings, each.settings);
    for (const [file, text, by] of each[language] ?? []) {
      const parts = code.get(file)?.split(text) ?? [];
      if (parts.length !== 2) throw new EditMismatch(incident.id, [file, text, by]);
      code.set(file, parts.join(by));
    }
  }
  return { language, code, settings };
}

/** A deployment's files, by their paths in an incident's folder. */
export function filesOfDeployment({ language, code, settings }: Deployment): Map<string, string> {
  const files = new Map([...code].map(([path, text]) => [`${language}/${path}`, text]));
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  return lines.length > 0 ? files.set(SETTINGS_FILE, lines.join('')) : files;
}

/** The recent changes as Markdown, each with its reason and its diff, and the needs that a fix has to meet. */
export async function describeChanges(incident: LoadedIncident, language: Language): Promise<string> {
  const filesAfter = async (count: number) =>
    filesOfDeployment(await deploymentWith(incident.changes.slice(0, count), incident, language));
  const blocks: string[] = [];
  for (const [index, { title, reason }] of incident.changes.entries()) {
    blocks.push(`**Change ${index + 1}: ${title}.** ${reason}`);
    const before = await filesAfter(index);
    for (const [path, text] of await filesAfter(index + 1)) {
      if (text === before.get(path)) continue;
      const hunks = createPatch(path, before.get(path) ?? '', text, '', '', {
        context: 3,
        headerOptions: OMIT_HEADERS,
      });
      blocks.push(`\`\`\`diff\n# ${path}\n${hunks}\`\`\``);
    }
  }
  const needs = incident.choice?.needs.map(({ property }) => `- ${property}.`).join('\n');
  if (needs) blocks.push('**Your fix also has to meet these needs:**', needs);
  return blocks.join('\n\n');
}
