import { expect, test, vi } from 'vitest';
import { Chat } from '../../../../../solutions/chat/chat.ts';
import type { Journal } from '../../../../../solutions/chat/journal.ts';
import { Servers } from '../../../../../solutions/chat/servers.ts';
import { readSettings } from '../../../../../solutions/chat/settings.ts';
import type { Socket } from '../../../../../solutions/chat/web-socket.ts';
import { readConfig } from '../../../../../solutions/shared/config.ts';
import { Trace } from '../../../../../solutions/shared/trace.ts';

/** If giving up on one reader triggered the next in the same call, the stack would overflow. */
const READERS = 1_500;

test('a server can give up on more than a thousand slow readers at once', async () => {
  const errors = vi.spyOn(console, 'error').mockImplementation(() => {});
  const env = { NODE_ID: 'chat1', CLUSTER_ID: 'test', HOST: 'localhost', PORT: '1', DATA_DIR: '/nowhere' };
  const config = readConfig({ ...env, TRACE: 'json' });
  const trace = new Trace(config);
  const servers = new Servers(config, trace, 1_000);
  const journal = {} as Journal;
  const chat = new Chat({ config, settings: readSettings(env), trace, servers, journal, records: [] });
  let bytes = 0;
  for (let n = 0; n < READERS; n++) {
    const socket: Socket = {
      userId: `reader${n}`,
      isOpen: true,
      bufferedBytes: () => bytes,
      send: () => {},
      sendAndWait: async () => {},
      close: () => {},
    };
    chat.onConnect(socket);
    await chat.onJoin(socket, 'r1', undefined);
  }
  bytes = 1e9;
  chat.send({ id: '1', roomId: 'r1', userId: 'alice', content: 'hi', timestamp: 1, sequenceNumber: 1 });
  await expect.poll(() => chat.presenceIn('r1')).toEqual([]);
  expect(errors).not.toHaveBeenCalled();
  errors.mockRestore();
});
