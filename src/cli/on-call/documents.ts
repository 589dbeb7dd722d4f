/** Renders the texts that a learner can read during an incident, such as the ticket, the hints, and the answer. */

import { join } from 'node:path';
import { describeChanges } from '../../course/incidents/deployment.ts';
import { deliverChanges, hasChanges, LAST_NIGHT_FILE } from '../../course/incidents/files.ts';
import { loadIncident } from '../../course/incidents/incidents.ts';
import { answerText, ticketText } from '../../course/incidents/texts.ts';
import { courseLanguages } from '../../course/lessons/languages.ts';
import { requireIncident } from '../../course/workspace/track.ts';
import { readText } from '../../machine/files/files.ts';
import type { IncidentHints } from '../../on-call/incident-hints.ts';
import { STEP_NOTES, STEPS } from '../../scenario/usage.ts';
import type { SessionTarget } from '../../session/session-target.ts';
import { renderMarkdown } from '../output/markdown.ts';
import { type Page, paragraph } from '../output/paragraph.ts';
import { renderTable } from '../output/table.ts';
import { endingLines } from './ending.ts';

export type IncidentDocument =
  | { about: 'ticket' | 'changes' | 'last-night' | 'steps' | 'answer' | 'ending' }
  | { about: 'hints'; hints?: IncidentHints };

/** The time and the name at the beginning of a line of the timeline take this many columns. */
const TIMELINE_INDENT = 17;

const CHANGES_COME_LATER = `The recent changes arrive once your scenario reproduces the incident, and needs each of its
faults. Then you'll have a theory to check them against. You can read the code already.`;

/**
 * Showing the answer also writes the list of recent changes (`changes.md`) to the incident's folder.
 * @param target must be in an incident's folder
 */
export async function documentLines(
  document: IncidentDocument,
  target: SessionTarget,
  page: Page,
): Promise<string[]> {
  const incident = await loadIncident(requireIncident(target.track));
  const render = (markdown: string) => [renderMarkdown(markdown, page)];
  const [language] = courseLanguages(target.languages);
  switch (document.about) {
    case 'ticket':
      return render(`**"${incident.title}"**\n\n${ticketText(incident)}`);
    case 'changes':
      return render(
        hasChanges(target.workspace) ? await describeChanges(incident, language) : CHANGES_COME_LATER,
      );
    case 'hints':
      return document.hints ? render(document.hints.text) : [];
    case 'answer':
      await deliverChanges(target.workspace, incident.id, language);
      return render(answerText(incident));
    case 'ending':
      return endingLines(target.workspace, page);
    case 'steps':
      return [...renderTable(STEPS.map((step) => [...step])), '', paragraph('', STEP_NOTES, page.width)];
    case 'last-night': {
      const timeline = await readText(join(target.workspace, LAST_NIGHT_FILE));
      if (!timeline) return render(`${LAST_NIGHT_FILE} is missing. To get it back: \`npx dsc oncall\``);
      const wrapped = (line: string) =>
        paragraph(line.slice(0, TIMELINE_INDENT), line.slice(TIMELINE_INDENT), page.width);
      return timeline.trimEnd().split('\n').map(wrapped);
    }
  }
}
