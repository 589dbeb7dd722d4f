import { type AnyLanguage, languageOf } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import type { Recording } from '../../simulator/index.ts';
import { messageEvent } from '../../systems/events.ts';
import { MessageReader } from '../../systems/message-reader.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import type { Cluster, ClusterEvent } from '../model/events.ts';
import { KnownNodes, logEvents, roleChanges, statusChange } from '../model/known-nodes.ts';

/** A check's run in virtual time. */
export interface SimulatedRun {
  lesson: Lesson;
  languages: readonly AnyLanguage[];
  services: readonly string[];
  /** The faults and notes of the check. */
  events: readonly VerifyEvent[];
  recording: Recording;
}

/**
 * Reports what simulated nodes did, as events like those of live nodes, in the order in which they happened.
 */
export function eventsOf({ lesson, languages, services, events, recording }: SimulatedRun): ClusterEvent[] {
  const involved = new Set([
    ...recording.states.map(({ node }) => node),
    ...recording.messages.flatMap(({ from, to }) => [from, to]),
  ]);
  const cluster: Cluster = {
    session: lesson.number,
    title: lesson.title,
    system: lesson.system,
    runtime: 'simulated',
    project: 'simulated',
    services: services.filter((name) => involved.has(name)),
    languages: services.flatMap((name, index) => (involved.has(name) ? [languageOf(languages, index)] : [])),
    proxied: true,
  };
  const messageReader = new MessageReader(lesson.system, lesson.number);
  const happened: ClusterEvent[] = [
    ...recording.messages.map((message) => messageEvent(message, messageReader)),
    ...Object.entries(recording.output).flatMap(([node, lines]) => logEvents(node, lines)),
    ...events.filter((event) => event.type === 'note'),
    ...nodesEvents(cluster, recording),
  ];
  happened.sort((one, other) => one.at - other.at);
  return [{ type: 'cluster', at: happened[0]?.at ?? 0, cluster }, ...happened];
}

/** Reports all nodes whenever the state or role of one has changed. */
function nodesEvents(cluster: Cluster, { states, output }: Recording): ClusterEvent[] {
  const nodes = new KnownNodes(cluster);
  const roles = Object.entries(output).flatMap(([node, lines]) => roleChanges(node, lines));
  const changes = [...states.map(statusChange), ...roles].sort((one, other) => one.at - other.at);
  return changes.map((change) => nodes.change(change));
}
