import type { ClusterEvent } from '../model/events.ts';

const STATES = ['cluster', 'nodes', 'faults', 'system'] as const;

/** The latest state of each type, and the events of the last `dsc verify`. A new client gets these first. */
export class Latest {
  #states = new Map<string, ClusterEvent>();
  #run: ClusterEvent[] = [];

  take(event: ClusterEvent): void {
    if (event.type === 'cluster') this.#states.clear();
    if ((STATES as readonly string[]).includes(event.type)) this.#states.set(event.type, event);
    if (event.type !== 'verify') return;
    if (event.event.type === 'started') this.#run = [];
    this.#run.push(event);
  }

  events(): ClusterEvent[] {
    const states = STATES.flatMap((type) => this.#states.get(type) ?? []);
    return [...states, ...this.#run];
  }
}
