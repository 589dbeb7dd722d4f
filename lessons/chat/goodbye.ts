import type { CheckContext } from '../../src/verify/authoring.ts';
import { expectPoliteEnd } from '../shared/polite-end.ts';
import type { ChatClient } from './client.ts';

/** Expects the server to exit soon after a SIGTERM, and to say goodbye to these clients. */
export async function expectGoodbye(
  context: CheckContext,
  server: string,
  clients: readonly ChatClient[],
): Promise<void> {
  const ms = await expectPoliteEnd(context, server);
  for (const client of clients) {
    await client.expectClosed(1001, `${client.who} is told with 1001 that the server is stopping`);
  }
  context.fact(`exited ${ms} ms after the SIGTERM`);
}
