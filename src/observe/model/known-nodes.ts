import type { StateChange } from '../../simulator/index.ts';
import { type LogEvent, traceEvent } from '../../systems/events.ts';
import { ROLES, type Role } from '../../systems/probe.ts';
import { parseTrace } from '../../systems/trace-line.ts';
import type { Cluster, NodesEvent } from './events.ts';
import type { NodeView } from './node-view.ts';

/** Something new about a node, and when it happened, epoch ms. */
export interface NodeChange {
  at: number;
  node: string;
  now: Partial<NodeView>;
}

/** What's known about the nodes, built up from changes in the order in which they happened. */
export class KnownNodes {
  readonly #absent: readonly NodeView[];
  #nodes: NodeView[];

  constructor({ services, languages }: Cluster) {
    this.#absent = services.map((name, index) => {
      const language = languages[index]!;
      return { name, url: '', language, status: 'absent', responds: false, more: [] };
    });
    this.#nodes = [...this.#absent];
  }

  get all(): readonly NodeView[] {
    return this.#nodes;
  }

  get(name: string): NodeView | undefined {
    return this.#nodes.find((node) => node.name === name);
  }

  change({ at, node, now }: NodeChange): NodesEvent {
    this.#nodes = this.#nodes.map((view, index) => {
      if (view.name !== node) return view;
      // A line with a role can be dated after the end of its process.
      if (view.status === 'exited' && !now.status) return view;
      // A new process doesn't know the role of the one before it.
      if (view.status === 'exited') return { ...this.#absent[index]!, ...now };
      // A role belongs to the term that came with it.
      const { term: _earlier, ...withoutTerm } = view;
      return { ...(now.role ? withoutTerm : view), ...now };
    });
    return { type: 'nodes', at, nodes: this.#nodes };
  }
}

/** A node has started, paused, resumed, or ended. */
export function statusChange({ at, node, status }: StateChange): NodeChange {
  return { at, node, now: { status, responds: status === 'running' } };
}

/** What a node says about its role in these lines. */
export function roleChanges(node: string, lines: readonly string[]): NodeChange[] {
  return lines.flatMap((line) => {
    const trace = parseTrace(line);
    return trace?.event === 'state' ? [{ at: trace.ts, node, now: roleIn(trace.more) }] : [];
  });
}

/** What the fields of a `state` trace, or of /health, say about the node's part in elections. */
export function roleIn({ role, term, leader }: Record<string, unknown>): Partial<NodeView> {
  return {
    ...(ROLES.includes(role as Role) && { role: role as Role }),
    ...(typeof term === 'number' && { term }),
    ...((typeof leader === 'string' || leader === null) && { leader }),
  };
}

/**
 * What a node printed, except for messages, which the proxy has recorded. Only traces have a time. Whatever
 * else a node prints gets the time of the trace before it.
 * @param at the time of the lines before the first trace, epoch ms
 */
export function logEvents(node: string, lines: readonly string[], at = 0): LogEvent[] {
  return lines.flatMap((text): LogEvent[] => {
    const trace = parseTrace(text);
    at = trace?.ts ?? at;
    if (!trace) return [{ type: 'log', at, node, text }];
    return trace.event === 'send' || trace.event === 'recv' ? [] : [traceEvent(node, trace)];
  });
}
