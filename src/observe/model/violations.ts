import { timeOfDay } from '../../machine/time-of-day.ts';
import { disputedAmong } from '../../systems/claims.ts';
import { SIGNS, type Violation } from '../../systems/display.ts';
import { systemNamed } from '../../systems/systems.ts';
import type { ClusterModel } from './cluster-model.ts';
import { claimsIn } from './safety-record.ts';

/** The part of a model that says which rules are broken. */
export type Evidence = Pick<ClusterModel, 'nodes' | 'view' | 'safetyViolations'> & {
  cluster: { system: string } | null | undefined;
};

/**
 * The rules that are proved to be broken. Every screen asks this function. A safety violation keeps its sentence after
 * the nodes agree again, but its places are marked only while their latest answers differ.
 */
export function violationsIn({ cluster, nodes, view, safetyViolations }: Evidence): Violation[] {
  if (!cluster) return [];
  const { safety, violations } = systemNamed(cluster.system);
  const lasting = safetyViolations.map(({ rule, text, at }) => {
    const claims = claimsIn(cluster.system, { nodes, view }).filter((claim) => claim.rule === rule);
    return {
      text,
      at,
      chapter: safety!.chapters[rule],
      places: disputedAmong(claims).map(({ place }) => place),
    };
  });
  return [...lasting, ...((view && violations?.(view)) ?? [])];
}

/** Turns epoch ms into a time as a screen shows it: `12:00:03`, or `344 ms`. */
export type TimeWords = (at: number) => string;

/**
 * `✖ Broken rule, seen at 12:00:03: node1 and node3 both led in term 4.`
 * @param timeWords the clock of a replay or a figure. Without it, the mark is about live nodes, and says how to clear it.
 */
export function violationWords({ text, at }: Violation, timeWords?: TimeWords): string {
  const when = at === undefined ? '' : `, seen at ${(timeWords ?? timeOfDay)(at)}`;
  const remedy = timeWords ? '' : ' To clear it, run dsc chaos restart all --wipe.';
  return `${SIGNS.violation} Broken rule${when}: ${text}${remedy}`;
}
