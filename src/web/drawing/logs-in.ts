import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import { chatDetailsOf } from '../../systems/systems.ts';
import { logsHtml } from './log.ts';
import { roomHtml } from './room.ts';

/**
 * What each node has in its log, as lists in HTML by name. In a chat, that's the room's messages, which people have,
 * too. Undefined if the system isn't about logs.
 * @param width how much room there is, px
 */
export function logsIn({ view, nodes }: ClusterModel, width?: number): Map<string, string> | undefined {
  if (view?.kind === 'raft') return logsHtml(view, nodes, width);
  const details = chatDetailsOf(view);
  return details && roomHtml(details, width);
}
