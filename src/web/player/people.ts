import type { SimulatedService } from '../../simulator/runtime.ts';

/** The room that everyone in a figure's chat is in. */
const ROOM = 'garden';

/**
 * The people in a chat, as services that are started like the nodes.
 * @param people the node that each of them is connected to
 */
export function peopleIn(
  people: Readonly<Record<string, string>>,
  nodes: readonly SimulatedService[],
): SimulatedService[] {
  return Object.entries(people).map(([name, server]) => {
    const { PORT, HEARTBEAT_MS = '' } = nodes.find((node) => node.name === server)!.environment;
    const environment = { SERVER: `http://${server}:${PORT}`, HEARTBEAT_MS };
    return { name, command: ['person', name, ROOM], environment };
  });
}
