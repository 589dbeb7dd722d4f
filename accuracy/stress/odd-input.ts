/** Whatever a client sends is refused with a 4xx, or is the same on every replica after a failover. No node stops. */
import { ChatClient } from '../../lessons/chat/client.ts';
import type { CallOptions, CheckContext, NodeResponse } from '../../src/verify/check.ts';
import type { Attack } from './attack.ts';
import { oddJson, oddNames, SWELLING } from './odd-values.ts';
import { CHAT, expectEverywhere, QUEUE, RAFT, ROOM, STORES, type Store } from './systems.ts';

/** Sends a request, which must get a response other than a 5xx. */
type Send = (
  method: string,
  path: string,
  raw?: string,
  headers?: CallOptions['headers'],
) => Promise<NodeResponse>;

/** Sends odd requests to a store. `path` returns the path of a key (default: a new one), which is read in the end. */
type Requests = (context: CheckContext, send: Send, path: (key?: string) => string) => Promise<void>;

const MIXED = ['ts,py', 'py,ts'];

const FOR_STORES: Record<string, Requests> = {
  async 'odd keys and values'(context, send, path) {
    for (const key of await oddNames(context)) await send('PUT', path(key), '{"value":1}');
    for (const value of await oddJson(context)) await send('PUT', path(), `{"value":${value}}`);
  },
  async 'odd queries and headers'(context, send, path) {
    const key = path();
    for (const odd of await oddNames(context)) {
      await send('PUT', `${key}?ack=${odd}`, '{"value":1}');
      await send('PUT', key, '{"value":2}', { 'X-Client-Id': odd, 'X-Request-Id': '1' });
      await send('PUT', key, '{"value":3}', { 'X-Client-Id': 'a', 'X-Request-Id': odd });
      await send('GET', `${key}?consistency=${odd}&local=${odd}`);
      await send('GET', `${key}?consistency=session`, undefined, { 'X-Session-Token': odd });
    }
  },
  async 'values that swell'(_context, send, path) {
    for (const value of SWELLING) await send('PUT', path(), `{"value":${value}}`);
  },
};

const FOR_RAFT: Record<string, Requests> = {
  async 'odd expected values'(context, send, path) {
    for (const odd of await oddJson(context)) await send('PUT', path(), `{"value":1,"expected":${odd}}`);
  },
  async 'a number that JSON.stringify turns into null'(_context, send, path) {
    await send('PUT', path(), '{"value":1,"expected":1e999}');
  },
  async 'numbers that only Python can tell apart'(_context, send, path) {
    await send('PUT', path('number'), '{"value":9007199254740993}');
    await send('PUT', path('number'), '{"value":1,"expected":9007199254740992}');
  },
  async 'odd appends'(context, send, path) {
    for (const odd of await oddJson(context)) await send('POST', path(), `{"append":${odd}}`);
    for (const append of ['\ud83d', '\ude00']) await send('POST', path('emoji'), JSON.stringify({ append }));
    await send('PUT', path('emoji'), '{"value":1,"expected":"😀"}');
  },
  async 'odd commands'(context, send) {
    for (const odd of await oddJson(context)) {
      await send('POST', '/command', `{"key":${odd},"value":1}`);
      await send('POST', '/command', `{"key":"a","value":${odd}}`);
    }
  },
};

const oddRings: Requests = async (context, send, path) => {
  await send('PUT', path(), '{"value":1}');
  for (const odd of await oddJson(context)) {
    await send('PUT', '/_ring', `{"nodes":${odd}}`);
    await send('PUT', '/_ring', `{"nodes":["node1",${odd}]}`);
  }
  for (const key of await oddNames(context)) await send('GET', `/_owner/${key}`);
};

function onStore(system: Store, [name, requests]: [string, Requests]): Attack {
  return {
    system,
    name,
    patterns: MIXED,
    async run(context) {
      const client = await system.connect(context);
      const send = sender(context, client.node);
      const keys = new Set<string>();
      await requests(context, send, (key = context.unique('key')) => {
        keys.add(key);
        return system.prefix + key;
      });
      await client.write('last', 'word');
      await client.expectSameLeader?.();
      await context.elapse(1_000);
      const expected = new Map<string, unknown>([['last', 'word']]);
      for (const key of keys) {
        const { status, body } = await send('GET', system.prefix + key);
        if (status !== 400) expected.set(key, body.value);
      }
      await context.faults.kill(client.node);
      await context.elapse(2_000);
      await context.faults.restart(client.node);
      await context.elapse(3_000);
      for (const [key, value] of expected) await expectEverywhere(context, client, key, value);
    },
  };
}

const oddTasks: Attack = {
  system: QUEUE,
  name: 'odd tasks',
  patterns: MIXED,
  async run(context) {
    const send = sender(context, 'broker');
    for (const odd of await oddJson(context)) {
      await send('POST', '/task', `{"id":${odd},"data":1}`);
      await send('POST', '/task', `{"data":${odd}}`);
      await send('POST', '/task', `{"data":{"op":${odd},"ms":${odd},"times":${odd}}}`);
    }
    for (const data of SWELLING) await send('POST', '/task', `{"data":${data}}`);
    for (const odd of await oddNames(context)) {
      for (const path of ['/task/', '/tasks?limit=', '/tasks?status=']) await send('GET', path + odd);
    }
    await context.faults.restart('broker');
    await context.elapse(10_000);
    const { completed: _, ...unfinished } = (await send('GET', '/stats')).body;
    context.expectEqual(unfinished, { pending: 0, processing: 0, failed: 0 }, 'the unfinished tasks');
    for (const node of context.services) await sender(context, node)('GET', '/health');
  },
};

const oddReports: Attack = {
  system: { ...QUEUE, services: ['broker'] },
  name: 'odd leases and reports',
  async run(context) {
    const send = sender(context, 'broker');
    for (const odd of await oddJson(context)) {
      for (const action of ['complete', 'fail']) {
        for (let n = 0; n < 3; n++) await send('POST', '/task', '{"data":1}');
        await send('POST', '/lease', `{"worker":${odd}}`);
        await send('POST', '/lease', `{"worker":"a","waitMs":${odd}}`);
        const { task, leaseId } = (await send('POST', '/lease', '{"worker":"a"}')).body;
        await send('POST', `/task/${task.id}/${action}`, `{"leaseId":${odd},"error":"a"}`);
        await send(
          'POST',
          `/task/${task.id}/${action}`,
          `{"leaseId":"${leaseId}","result":${odd},"error":${odd}}`,
        );
      }
    }
    const completed = async () => (await send('GET', '/tasks?status=completed')).body;
    const before = await completed();
    await context.faults.restart('broker');
    context.expectEqual(await completed(), before, 'the completed tasks after a restart');
  },
};

const oddFrames: Attack = {
  system: CHAT,
  name: 'odd users and frames',
  patterns: MIXED,
  async run(context) {
    for (const user of await oddNames(context)) {
      const socket = await context.tryConnect('chat2', `/ws?userId=${user}`, context.unique('user'));
      socket?.send({ type: 'join', roomId: ROOM });
      socket?.send({ type: 'message', roomId: ROOM, content: 'a', clientMessageId: '1' });
    }
    const { socket } = await ChatClient.enter(context, 'chat2', 'mallory', ROOM);
    for (const [n, odd] of (await oddJson(context)).entries()) {
      const frames = [
        `{"type":${odd}}`,
        `{"type":"join","roomId":${odd}}`,
        `{"type":"message","roomId":${odd},"content":"a","clientMessageId":"a"}`,
        `{"type":"leave","roomId":${odd}}`,
        `{"type":"join","roomId":"${ROOM}","after":${odd}}`,
        `{"type":"message","roomId":"${ROOM}","content":${odd},"clientMessageId":"${n}"}`,
        `{"type":"message","roomId":"${ROOM}","content":"a","clientMessageId":${odd}}`,
      ];
      for (const frame of frames) socket.sendRaw(frame, 'an odd frame');
      await context.elapse(100);
    }
    const failure = socket.frames.find(({ body }) => ['internal', 'room_unavailable'].includes(body.code));
    context.expectEqual(failure?.body ?? socket.ended, undefined, "a failure that isn't the client's");
    const historyAt = async (server: string) =>
      (await sender(context, server)('GET', `/rooms/${ROOM}/messages`)).body;
    const before = await historyAt('chat2');
    await context.faults.restart('chat1');
    context.expectEqual(await historyAt('chat1'), before, "the sequencer's history after a restart");
  },
};

const unreadErrors: Attack = {
  system: CHAT,
  name: 'a client in no room never reads its errors',
  async run(context) {
    const { socket } = await ChatClient.connect(context, 'chat1', 'mallory');
    socket.pauseReading();
    // The error repeats the id.
    const frame = { type: 'message', roomId: ROOM, content: 'a', clientMessageId: 'x'.repeat(60_000) };
    for (let n = 0; n < 200; n++) socket.send(frame);
    await context.elapse(1_000);
    socket.resumeReading();
    await context.eventually('chat1 gives up on the client', () => socket.ended);
  },
};

export const ODD_INPUT: Attack[] = [
  onStore(STORES[0]!, ['odd rings', oddRings]),
  oddTasks,
  oddReports,
  ...STORES.flatMap((store) => Object.entries(FOR_STORES).map((each) => onStore(store, each))),
  ...Object.entries(FOR_RAFT).map((each) => onStore(RAFT, each)),
  oddFrames,
  unreadErrors,
];

function sender(context: CheckContext, node: string): Send {
  return async (method, path, raw, headers = {}) => {
    const response = await context.node(node).call(method, path, undefined, { headers, ...(raw && { raw }) });
    context.expect(response.status < 500, () => ({
      expected: `no 5xx for ${method} ${path} ${raw ?? JSON.stringify(headers)}`,
      seen: `${response.status} ${JSON.stringify(response.body)}`,
    }));
    return response;
  };
}
