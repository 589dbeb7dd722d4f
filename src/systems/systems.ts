import type { SystemName } from '../course/lessons/lesson.ts';
import { SYSTEMS } from './all.ts';
import type { System } from './system.ts';

/** What matters in a system, according to its nodes. Plain JSON. */
export type SystemView = Parameters<(typeof SYSTEMS)[SystemName]['table']>[0];

/**
 * @param name see `Lesson.system`
 * @throws Error if the course has no such system
 */
export function systemNamed(name: string): System<SystemView> {
  if (!Object.hasOwn(SYSTEMS, name)) throw new Error(`There's no system named "${name}".`);
  return SYSTEMS[name as SystemName];
}

/** The system whose probe has made a view. */
export function systemOf({ kind }: SystemView): System<SystemView> {
  return Object.values<System<SystemView>>(SYSTEMS).find(({ views }) => views.includes(kind))!;
}

/** Whether a session's nodes elect a leader. */
export function hasLeaders(system: string, session: number): boolean {
  return systemNamed(system).roles(session).includes('leader');
}
