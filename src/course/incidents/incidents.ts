import { lessonsPath } from '../../machine/package-root.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { importLessonModule } from '../lessons/lesson-modules.ts';
import { availableSessions, loadLesson, parseSession, sessionFolder } from '../lessons/sessions.ts';
import type { Incident } from './incident.ts';

/** The id of the incident that ends the course. It runs on the last session's code. */
export const FINALE = 'finale';

export interface LoadedIncident extends Incident {
  /** `session-4`, or `finale`. It's also the name of its folder. */
  id: string;
  lesson: Lesson;
}

/** In the order of the course. */
export async function incidentIds(): Promise<string[]> {
  return [...(await availableSessions()).map((session) => `session-${session}`), FINALE];
}

/**
 * @param typed a session in any spelling, or `finale`
 * @throws UserError if there's no such session
 */
export async function loadIncident(typed: string): Promise<LoadedIncident> {
  const session = typed === FINALE ? (await availableSessions()).at(-1)! : parseSession(typed);
  const known = { id: typed === FINALE ? FINALE : `session-${session}`, lesson: await loadLesson(session) };
  const { incident } = await importLessonModule<{ incident: Incident }>(incidentModule(known));
  return { ...incident, ...known };
}

/** The absolute path of the module with an incident's data. */
export function incidentModule({ id, lesson }: Pick<LoadedIncident, 'id' | 'lesson'>): string {
  return lessonsPath(sessionFolder(lesson.number), id === FINALE ? `${FINALE}.ts` : 'incident.ts');
}
