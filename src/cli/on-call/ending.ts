import { dirname } from 'node:path';
import { loadIncident } from '../../course/incidents/incidents.ts';
import type { SystemName } from '../../course/lessons/lesson.ts';
import { loadLessons } from '../../course/lessons/sessions.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { onCallFolder, solvedIncidents } from '../../on-call/incident-progress.ts';
import { type Page, paragraph } from '../output/paragraph.ts';
import { stacked } from '../output/rows.ts';

const BUILT: Readonly<Record<SystemName, string>> = {
  messaging: 'messages that are handled once, however often they have to be sent',
  workqueue: 'a work queue that outlives its workers and its broker',
  store: 'a replicated store with four levels of consistency',
  chat: 'a chat in which everyone sees the same order',
  consensus: 'Raft, and a linearizable store on top of it',
};

/** Lists the systems whose sessions the learner has all passed, and the incidents that they've solved. */
export async function endingLines(cwd: string, { paint, width }: Page): Promise<string[]> {
  const parent = dirname(await onCallFolder(cwd));
  const { sessions } = await readProgress((await findWorkspace(parent)) ?? parent);
  const bySystem = [...Map.groupBy(await loadLessons(), ({ system }) => system)];
  const built = bySystem.filter(([, lessons]) => lessons.every(({ number }) => sessions[number]?.passedAt));
  const solved = await Promise.all((await solvedIncidents(cwd)).map(loadIncident));
  const list = (title: string, items: string[]) =>
    items.length > 0
      ? [paint.bold(title), ...items.map((item) => paragraph(`  ${paint.green('✔')} `, item, width))]
      : [];
  const systems = built.map(([system]) => BUILT[system]);
  const tickets = solved.map(({ title }) => `"${title}"`);
  return stacked(list('What you built', systems), list('What you survived on call', tickets));
}
