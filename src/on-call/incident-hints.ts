/** The hints for the phase that a learner is in. */

import { loadIncident } from '../course/incidents/incidents.ts';
import { courseLanguages } from '../course/lessons/languages.ts';
import { sessionProgress, updateProgress } from '../course/workspace/progress.ts';
import { requireIncident } from '../course/workspace/track.ts';
import { UserError } from '../machine/user-error.ts';
import type { FaultLines } from '../scenario/fault-lines.ts';
import type { SessionTarget } from '../session/session-target.ts';
import type { Engine } from '../verify/engine.ts';
import { readScenario } from './read-work.ts';
import { type Diagnosis, diagnose } from './verify-incident.ts';

export interface IncidentHints {
  /** Those that the learner has asked for so far, as Markdown. */
  text: string;
  hasMore: boolean;
}

/**
 * Plays the learner's scenario, so that the hints are about it as it is now, and records them in the progress.
 * @param target in an incident's folder
 * @param wanted `seen` adds a hint only if there hasn't been one in this phase
 * @throws the signal's reason
 */
export async function takeIncidentHints(
  target: SessionTarget,
  wanted: 'seen' | 'next',
  engine: Engine,
  signal: AbortSignal,
): Promise<IncidentHints> {
  const { phase, all } = await hintsOfPhase(target, engine, signal);
  let count = 0;
  await updateProgress(target.workspace, (progress) => {
    const { hints } = sessionProgress(progress, progress.session);
    const seen = hints[phase] ?? 0;
    count = Math.min(all.length, wanted === 'next' ? seen + 1 : Math.max(seen, 1));
    hints[phase] = count;
  });
  const label = (index: number) => (all.length > 1 ? `Hint ${index + 1} of ${all.length}` : 'Hint');
  const paragraphs = all.slice(0, count).map((hint, index) => `**${label(index)}.** ${hint}`);
  return { text: paragraphs.join('\n\n'), hasMore: count < all.length };
}

async function hintsOfPhase(
  { workspace: folder, track, languages }: SessionTarget,
  engine: Engine,
  signal: AbortSignal,
): Promise<{ phase: Diagnosis['phase']; all: readonly string[] }> {
  const incident = await loadIncident(requireIncident(track));
  const [language] = courseLanguages(languages);
  const scenario = await readScenario(folder, incident).catch((error: unknown) => {
    if (!(error instanceof UserError)) throw error;
  });
  // A scenario with a mistake reproduces nothing.
  const diagnosis = scenario && (await diagnose(engine, { folder, scenario, language }, { signal }));
  switch (diagnosis?.phase) {
    case 'narrow':
      return { phase: 'narrow', all: [spareFaultHint(diagnosis.spare)] };
    case 'fix':
      return { phase: 'fix', all: [incident.hints.fix] };
    default:
      return { phase: 'reproduce', all: incident.hints.reproduce };
  }
}

function spareFaultHint(fault: FaultLines): string {
  const lines = fault.map(({ number, text }) => `line ${number} (\`${text}\`)`).join(' and ');
  return `A client still sees the harm without ${lines}.`;
}
