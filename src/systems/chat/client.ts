import { packageUrl } from '../../machine/package-root.ts';
import type { Stack } from '../../stack/stack.ts';

const DEFAULT_HEARTBEAT_MS = 3000;

/** `solutions/chat/page/chat-client.js`, which documents its events. */
export interface ChatClient extends EventTarget {
  start(): void;
  stop(): void;
  send(content: string): void;
  readonly isSettled: boolean;
}

/**
 * The client from the chat's own web page, for use in Node. Once it's started, it joins the room, and reconnects if
 * the connection breaks.
 */
export async function chatClient(
  stack: Pick<Stack, 'ownUrl' | 'model'>,
  { node, userId, roomId }: { node: string; userId: string; roomId: string },
): Promise<ChatClient> {
  const { host } = new URL(await stack.ownUrl(node));
  const service = stack.model.services.find(({ name }) => name === node);
  const heartbeatMs = Number(service?.environment.HEARTBEAT_MS) || DEFAULT_HEARTBEAT_MS;
  const module = await import(packageUrl('solutions/chat/page/chat-client.js'));
  return new module.ChatClient({ server: host, userId, roomId, heartbeatMs });
}
