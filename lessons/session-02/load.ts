import type { CheckContext, NodeClient } from '../../src/verify/authoring.ts';
import { type RunningClients, startClients } from '../shared/clients.ts';

/** Clients that post tasks until they are stopped. */
export interface Load extends RunningClients {
  /** Every task that got a 201, with its data. */
  readonly accepted: ReadonlyMap<string, unknown>;
}

/**
 * Starts posting. A missing response isn't a failure here: the task may or may not exist.
 *
 * @param makeData returns the data of a task
 * @param pauseMs the time between two tasks of a client
 */
export function startLoad(
  context: CheckContext,
  broker: NodeClient,
  clients: number,
  makeData: (id: string) => unknown,
  pauseMs = 0,
): Load {
  const accepted = new Map<string, unknown>();
  async function post(): Promise<boolean> {
    const id = context.unique('load');
    const data = makeData(id);
    const { response } = await broker.try('POST', '/task', { id, data });
    if (!response) return false;
    context.expectStatus(response, 201, `POST /task of the new task ${id}`);
    accepted.set(id, data);
    return true;
  }
  return { accepted, ...startClients(context, clients, 'tasks are accepted', post, pauseMs) };
}
