import { listWords, type Violation } from './display.ts';
import type { NodeState } from './probe.ts';

/**
 * A term has at most one leader (Election Safety, figure 3 of the Raft paper). That holds over all time, so it doesn't
 * matter that the nodes answered at different moments.
 */
export function twoLeaders(nodes: readonly NodeState[]): Violation[] {
  const leaders = nodes.filter(
    ({ role, term, status }) => role === 'leader' && term !== undefined && status === 'running',
  );
  const [first] = leaders.filter((one) => leaders.some((other) => other !== one && other.term === one.term));
  if (!first) return [];
  const names = leaders.filter(({ term }) => term === first.term).map(({ name }) => name);
  const text = `${listWords(names)} ${names.length === 2 ? 'both' : 'all'} lead in term ${first.term}.`;
  return [{ text, places: names.map((node) => ({ node })) }];
}
