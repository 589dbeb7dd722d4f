/** Turns a scenario into an ordinary check, so that it runs wherever checks do. */
import { loadIncident } from '../../course/incidents/incidents.ts';
import { findUnserved, LAST_NIGHT } from '../../course/incidents/night.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLesson } from '../../course/lessons/sessions.ts';
import { composeFile } from '../../course/workspace/compose-folder.ts';
import { ON_CALL_PAGE } from '../../course/workspace/track.ts';
import { packagePath } from '../../machine/package-root.ts';
import { peopleOf, preparePeople } from '../../scenario/chat-person.ts';
import { parseScenario, type ScenarioTarget } from '../../scenario/scenario.ts';
import { readCompose } from '../../stack/compose/read-compose.ts';
import { CLIENT } from '../../systems/events.ts';
import type { Check } from '../check.ts';
import { lookAt } from '../report/steps.ts';
import { ContextDriver } from './context-driver.ts';
import { Play } from './play.ts';
import { type PlayedStep, SCENARIO_SEEDS, type ScenarioPlan } from './scenario-plan.ts';

/** The services of a session's Compose file that start by default. */
export async function usualNodes(lesson: Lesson): Promise<string[]> {
  const { services } = await readCompose(composeFile(packagePath(), lesson), { environment: {} });
  return services.map(({ name }) => name);
}

export function scenarioTargetOf(lesson: Lesson, nodes: readonly string[], isLive = false): ScenarioTarget {
  return { nodes, people: Object.keys(peopleOf(lesson, nodes)), hasElections: !lesson.withoutLeader, isLive };
}

/**
 * @param played each step of a run is appended to this array
 * @throws UserError `bad-scenario`
 */
export async function scenarioCheck(plan: ScenarioPlan, played: PlayedStep[] = []): Promise<Check> {
  const { id, property, nodes, settings } = plan;
  const lesson = await loadLesson(plan.session);
  const incident = plan.incident === undefined ? undefined : await loadIncident(plan.incident);
  const need = incident?.choice?.needs.find((each) => each.id === id);
  const night = id === LAST_NIGHT ? incident : undefined;
  const { impact = () => undefined } = night ? {} : (need ?? incident ?? {});
  // A pause in dsc itself can look like a delay, and most of an incident's `needs` are about delays.
  const conclusive = !need && !incident?.impactIsDelay;
  const scenarioTarget = scenarioTargetOf(lesson, nodes);
  const lines = parseScenario(plan.source, scenarioTarget);
  const gather = preparePeople(peopleOf(lesson, nodes));
  return {
    id,
    property,
    hints: [
      'Which response is the first wrong one, and what did its node know at that moment?',
      'Compare the responses with what the ticket says.',
    ],
    chapter: ON_CALL_PAGE,
    services: nodes,
    settings,
    seeds: SCENARIO_SEEDS,
    scenario: plan,
    async run(context) {
      const people = gather(context);
      const play = new Play(context, new ContextDriver(context, people), impact, played);
      try {
        const seen = await play.run(lines, scenarioTarget.hasElections, plan.bulk);
        if (night) play.impact = findUnserved(seen, night);
      } finally {
        for (const person of people.values()) person.close();
      }
      const { impact: seen } = play;
      if (!seen) return;
      // An impact is found in all that clients have seen, rather than in a single response.
      const shownBy = [play.lookAtImpact ?? lookAt(CLIENT, seen)] as const;
      context.broken({ expected: property, seen, impact: seen, shownBy, conclusive });
    },
  };
}
