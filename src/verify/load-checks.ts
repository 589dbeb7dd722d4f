import { join } from 'node:path';
import { placeOfExtension } from '../course/derive/extensions.ts';
import type { Lesson, SystemName } from '../course/lessons/lesson.ts';
import { hasLessonModule, importLessonModule, lessonModulesIn } from '../course/lessons/lesson-modules.ts';
import { loadLesson, sessionFolder } from '../course/lessons/sessions.ts';
import type { ProgramKind } from '../course/workspace/programs.ts';
import { lessonsPath } from '../machine/package-root.ts';
import type { Check } from './check.ts';
import { readSection } from './contract.ts';
import type { Predict } from './predictions/prediction.ts';

const ORDER = 'order';

/** How many stages every session begins with. */
const SHARED_STAGES = 2;

/**
 * The checks of a session that guided learners run, in the order given by `checks/order.ts`. Each is a file
 * `checks/<id>.ts`.
 * @param lessons the folder with the lessons
 * @throws UserError if there's no such session; Error if the files and the order don't match
 */
export async function loadChecks(session: number, lessons = lessonsPath()): Promise<Check[]> {
  return (await loadListed(session, lessons)).flatMap(({ check }) => (check.isOnlyStage ? [] : check));
}

/**
 * The stages of the from-scratch track: the two that every session begins with, and then the session's checks,
 * including those with `isOnlyStage`. The `chapter` of each is its section of the contract.
 * @param kind only a project gets random runs of its protocol
 * @throws like `loadChecks`
 */
export async function loadStages(session: number, kind: ProgramKind = 'empty'): Promise<Check[]> {
  const listed = (await loadListed(session, lessonsPath())).filter(
    ({ check }) => kind === 'project' || !check.randomRuns,
  );
  const shared = await importFrom<{ firstStages(like: Check): Listed[] }>(lessonsPath(), 'shared/stages');
  const all = [...shared.firstStages(listed[0]!.check), ...listed];
  const notes = kind === 'project' ? await loadProjectNotes(session) : {};
  const stages = all.map(async ({ check, section }, index) => {
    const note = notes[section];
    const place = { number: index + 1, of: all.length, program: kind };
    const chapter = `promises/${section}`;
    const stage = { ...place, ...(await readSection(chapter)), ...(note && { note }) };
    return { ...check, chapter, stage };
  });
  return Promise.all(stages);
}

/** A stage in `extension/stages.ts`. Its place in that list gives it its id and its section of the chapter. */
export type ExtensionStage = Omit<Check, 'id' | 'chapter'>;

/** @param lesson has an extension */
export async function loadExtensionStages(lesson: Lesson): Promise<Check[]> {
  const folder = join(lessonsPath(), sessionFolder(lesson.number), 'extension');
  const { stages } = await importFrom<{ stages: ExtensionStage[] }>(folder, 'stages');
  const checks = stages.map(async (check, index): Promise<Check> => {
    const id = `${lesson.extension!.id}-${index + 1}`;
    const section = placeOfExtension(lesson, id);
    // A learner who begins needs the whole task.
    const chapter = index === 0 ? placeOfExtension(lesson) : section;
    const place = { number: index + 1, of: stages.length, program: 'extension' } as const;
    return { ...check, id, chapter, stage: { ...place, ...(await readSection(section)) } };
  });
  return Promise.all(checks);
}

/** By system, and by section of the contract: a `Stage.note`, with TypeScript's names. */
export type ProjectNotes = Partial<Record<SystemName, Record<string, string>>>;

async function loadProjectNotes(session: number): Promise<Record<string, string>> {
  const { notes } = await importFrom<{ notes: ProjectNotes }>(lessonsPath(), 'shared/project-notes');
  return notes[(await loadLesson(session)).system] ?? {};
}

/**
 * The stages of a project's session. The last session ends with those of the earlier ones, because they all judge the
 * same files. Each of them gets an id like `session-8-bad-day`, and needs no live nodes this time.
 * @throws like `loadChecks`
 */
export async function loadProjectStages(session: number): Promise<Check[]> {
  const { project } = await loadLesson(session);
  const stages = await loadStages(session, 'project');
  if (project?.sessions.at(-1) !== session) return stages;
  for (const fromSession of project.sessions.slice(0, -1)) {
    for (const { live: _, ...check } of (await loadStages(fromSession, 'project')).slice(SHARED_STAGES)) {
      stages.push({
        ...check,
        id: repeatedId(fromSession, check.id),
        stage: { ...check.stage!, fromSession },
      });
    }
  }
  return stages;
}

/** The id that a stage has when a project's last session runs it again. */
export function repeatedId(session: number, id: string): string {
  return `session-${session}-${id}`;
}

/** A check, and its section of the contract, below `book/src/promises/`: `messaging.md#send`. */
interface Listed {
  check: Check;
  section: string;
}

async function loadListed(session: number, lessons: string): Promise<Listed[]> {
  await loadLesson(session, lessons);
  const folder = join(lessons, sessionFolder(session), 'checks');
  const { order } = await importFrom<{ order?: Record<string, string> }>(folder, ORDER);
  if (!order) throw new Error(`${join(folder, ORDER)}.ts doesn't export "order"`);
  const ids = Object.keys(order);
  const present = lessonModulesIn(folder).filter((name) => name !== ORDER && !name.startsWith('_'));
  const unlisted = present.filter((id) => !ids.includes(id));
  const missing = ids.filter((id) => !present.includes(id));
  if (unlisted.length > 0) throw new Error(`missing from the order in ${folder}: ${unlisted.join(', ')}`);
  if (missing.length > 0) throw new Error(`no file in ${folder} for: ${missing.join(', ')}`);
  return Promise.all(ids.map(async (id) => ({ check: await loadCheck(folder, id), section: order[id]! })));
}

/**
 * What `dsc chaos --predict` asks and measures in this session, from `predictions.ts` in the session's
 * folder.
 */
export async function loadPredictions(session: number, lessons = lessonsPath()): Promise<Predict> {
  const folder = join(lessons, sessionFolder(session));
  return (await importFrom<{ predictions: Predict }>(folder, 'predictions')).predictions;
}

/** By each function's TypeScript name: the runs in which its listed mutants broke a rule, most useful first. */
export type ImpactRuns = Record<string, { id: string; seed: number; size?: number }[]>;

/** Reads `impact-runs.ts` in the session's folder. Without one, the search for impact is only slower. */
export async function loadImpactRuns(session: number): Promise<ImpactRuns> {
  const folder = join(lessonsPath(), sessionFolder(session));
  if (!hasLessonModule(join(folder, 'impact-runs.ts'))) return {};
  return (await importFrom<{ impactRuns: ImpactRuns }>(folder, 'impact-runs')).impactRuns;
}

async function loadCheck(folder: string, id: string): Promise<Check> {
  const { check } = await importFrom<{ check?: Check }>(folder, id);
  if (check?.id === id) return check;
  const problem = check ? `has the id "${check.id}"` : 'doesn\'t export "check"';
  throw new Error(`${join(folder, id)}.ts ${problem}`);
}

function importFrom<T>(folder: string, name: string): Promise<T> {
  return importLessonModule(join(folder, `${name}.ts`));
}
