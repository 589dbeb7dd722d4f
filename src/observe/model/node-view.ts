import type { NodeState } from '../../systems/probe.ts';

/** What an observer can see of a node. */
export interface NodeView extends NodeState {
  url: string;
  language: string;
  /** Set if it's not the learner's node, but a check that responds in its place. */
  isPlayed?: true;
  /** For `exited`; null if it was killed by a signal. */
  exitCode?: number | null;
  isOutOfMemory?: true;
  /** From /health; absent if it doesn't say. */
  leader?: string | null;
  /** The other fields of /health in words: `commitIndex 12`. */
  more: string[];
}

/** Fields of /health that have their own place on a screen, or change all the time. */
const SHOWN_ELSEWHERE = new Set(['id', 'status', 'uptimeMs', 'role', 'term', 'leader']);

/** The value of `NodeView.more`. A field that's empty is left out. */
export function moreIn(health: Record<string, unknown>): string[] {
  return Object.entries(health).flatMap(([name, value]) => {
    if (isUnusable(name, value)) return `${name} ${JSON.stringify(value)}`;
    const words = SHOWN_ELSEWHERE.has(name) ? '' : valueWords(value);
    return words === '' ? [] : `${name} ${words}`;
  });
}

/** Whether a field can't take its usual place on a screen, because of its type. */
function isUnusable(name: string, value: unknown): boolean {
  if (name === 'term') return typeof value !== 'number';
  return name === 'leader' && typeof value !== 'string' && value !== null;
}

/** `12`, or for an object, `garden (chat2), attic (chat1)`. */
function valueWords(value: unknown): string {
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return value.map(valueWords).join(', ');
  return Object.entries(value ?? {})
    .map(([name, inner]) => `${name} (${valueWords(inner)})`)
    .join(', ');
}

/** `follows node2`, or `knows no leader`. Empty if the node doesn't say, or is the leader itself. */
export function leaderWords({ role, leader }: Pick<NodeView, 'role' | 'leader'>): string[] {
  if (leader === undefined || role === 'leader') return [];
  return [leader === null ? 'knows no leader' : `follows ${leader}`];
}
