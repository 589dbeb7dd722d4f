/** How far the learner has gotten with the incidents. Each keeps its progress in its own folder. */

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { incidentIds } from '../course/incidents/incidents.ts';
import { readProgress } from '../course/workspace/progress.ts';
import type { SessionProgress } from '../course/workspace/progress-log.ts';
import { DEFAULT_FOLDER, findWorkspace, isWorkspace, ON_CALL_FOLDER } from '../course/workspace/workspace.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import { readProgressWithRuns } from '../session/saved-results.ts';

/** An incident that the learner has started. Its `hints` have an entry for each phase. */
export interface IncidentProgress extends SessionProgress {
  /** `session-4`, or `finale`. */
  id: string;
  /** The session whose code it runs on. */
  session: number;
}

/**
 * Where the incidents' folders are, or would be: in the course folder, or if there's none, in the current one. If the
 * course folder was made after the first of them, they stay beside it.
 */
export async function onCallFolder(cwd: string): Promise<string> {
  const workspace = await findWorkspace(cwd);
  if (!workspace) return basename(cwd) === ON_CALL_FOLDER ? cwd : join(cwd, ON_CALL_FOLDER);
  if ((await readProgress(workspace)).incident) return dirname(workspace);
  const inside = join(workspace, ON_CALL_FOLDER);
  if (existsSync(inside) || basename(workspace) !== DEFAULT_FOLDER) return inside;
  const beside = join(dirname(workspace), ON_CALL_FOLDER);
  return (await incidentIds()).some((id) => isWorkspace(join(beside, id))) ? beside : inside;
}

/** The incidents that the learner has started, in the order of the course. Leaves out those that can't be read. */
export async function startedIncidents(cwd: string): Promise<IncidentProgress[]> {
  const parent = await onCallFolder(cwd);
  if (!existsSync(parent)) return [];
  const ids = await incidentIds();
  const found = await Promise.all(ids.map((id) => readIncident(join(parent, id), id).catch(rethrowIfBug)));
  return found.filter((incident) => incident !== undefined);
}

/** The ids of the incidents that the learner has solved, in the order of the course. */
export async function solvedIncidents(cwd: string): Promise<string[]> {
  const started = await startedIncidents(cwd);
  return started.filter(({ passedAt }) => passedAt).map(({ id }) => id);
}

/**
 * @returns undefined if the incident hasn't been started in this folder
 * @throws UserError like `readProgress`
 */
async function readIncident(folder: string, id: string): Promise<IncidentProgress | undefined> {
  const { session, sessions } = await readProgressWithRuns(folder);
  const own = sessions[session];
  return own && { id, session, ...own };
}
