import { pathToFileURL } from 'node:url';
import { packagePath } from '../../machine/package-root.ts';
import type { Stack } from '../../stack/stack.ts';
import type { ChatClient } from './prediction.ts';

const DEFAULT_HEARTBEAT_MS = 3000;

/** The client from the chat's own web page, which also runs in Node. It hasn't connected yet. */
export async function chatClient(
  stack: Stack,
  { node, userId, roomId }: { node: string; userId: string; roomId: string },
): Promise<ChatClient> {
  const { host } = new URL(await stack.ownUrl(node));
  const service = stack.model.services.find(({ name }) => name === node);
  const heartbeatMs = Number(service?.environment.HEARTBEAT_MS) || DEFAULT_HEARTBEAT_MS;
  const file = pathToFileURL(packagePath('solutions', 'chat', 'page', 'chat-client.js'));
  const module = await import(file.href);
  return new module.ChatClient({ server: host, userId, roomId, heartbeatMs });
}
