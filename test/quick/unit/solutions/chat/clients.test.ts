import { expect, test, vi } from 'vitest';
import { Clients } from '../../../../../solutions/chat/clients.ts';
import type { Socket } from '../../../../../solutions/chat/connection.ts';
import { readSettings } from '../../../../../solutions/chat/settings.ts';
import { readConfig } from '../../../../../solutions/shared/config.ts';
import { Trace } from '../../../../../solutions/shared/trace.ts';

/** If giving up on one reader triggered the next in the same call, the stack would overflow. */
const READERS = 1_500;

test('a server can give up on more than a thousand slow readers at once', async () => {
  const errors = vi.spyOn(console, 'error').mockImplementation(() => {});
  const env = { NODE_ID: 'chat1', CLUSTER_ID: 'test', HOST: 'localhost', PORT: '1', DATA_DIR: '/nowhere' };
  const config = readConfig({ ...env, TRACE: 'json' });
  const clients = new Clients(config, readSettings(env), new Trace(config));
  clients.topics = { read: async () => ({ messages: [], sequenceNumber: 0 }) } as any;
  let bytes = 0;
  const socket: Socket = {
    bufferedBytes: () => bytes,
    send: () => {},
    sendAndWait: async () => {},
    close: () => {},
  };
  for (let n = 0; n < READERS; n++) {
    const listener = clients.accept(`reader${n}`, socket)!;
    await listener.onFrame(Buffer.from('{"type":"join","roomId":"r1"}'), false);
  }
  bytes = 1e9;
  clients.tell({ id: '1', roomId: 'r1', userId: 'alice', content: 'hi', timestamp: 1, sequenceNumber: 1 });
  await expect.poll(() => clients.rooms.membersOf('r1')).toEqual([]);
  expect(errors).not.toHaveBeenCalled();
  errors.mockRestore();
});
