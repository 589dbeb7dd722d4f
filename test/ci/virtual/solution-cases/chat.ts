import assert from 'node:assert/strict';
import { ChatClient } from '../../../../lessons/chat/client.ts';
import { ROOM_BY_SEQUENCER, SERVERS } from '../../../../lessons/chat/servers.ts';
import { longTimeouts, shortPublishTimeout } from '../../../../lessons/chat/settings.ts';
import { type BadRequest, expectRefused } from '../../../../lessons/shared/bad-requests.ts';
import type { UncheckedJson } from '../../../../src/machine/json.ts';
import type { CheckContext } from '../../../../src/verify/check.ts';
import type { Case, CaseGroup } from './case.ts';

/** Enough virtual time for the servers to tell each other and their clients about a change, ms. */
const SETTLED_MS = 2 * Number(longTimeouts.HEARTBEAT_MS);

const BAD_FRAMES: [frame: string | object, code: string][] = [
  [`{"type":"join","roomId":${'['.repeat(20_000)}${']'.repeat(20_000)}}`, 'bad_frame'],
  ['no JSON', 'bad_frame'],
  ['null', 'bad_frame'],
  [{ type: 'dance' }, 'unknown_type'],
  [{}, 'unknown_type'],
  [{ type: 'join' }, 'bad_room'],
  [{ type: 'join', roomId: '' }, 'bad_room'],
  [{ type: 'join', roomId: 7 }, 'bad_room'],
  [{ type: 'join', roomId: 'r'.repeat(129) }, 'bad_room'],
  [{ type: 'join', roomId: '\ud800' }, 'bad_room'],
  [{ type: 'join', roomId: 'a', after: -1 }, 'bad_frame'],
  [{ type: 'join', roomId: 'a', after: '1' }, 'bad_frame'],
  [{ type: 'leave', roomId: 'a' }, 'not_joined'],
  [{ type: 'message', roomId: 'a', content: 'x', clientMessageId: '1' }, 'not_joined'],
  [{ type: 'message', roomId: 'a', content: '', clientMessageId: '1' }, 'bad_frame'],
  [{ type: 'message', roomId: 'a', content: 'x' }, 'bad_frame'],
  [{ type: 'message', roomId: 'a', content: { a: 1 }, clientMessageId: '1' }, 'bad_frame'],
];

const DRAFT = { roomId: ROOM_BY_SEQUENCER.chat1, userId: 'a', content: 'c', clientMessageId: '1' };
const SUBSCRIPTION = { roomId: ROOM_BY_SEQUENCER.chat1, server: 'chat2', after: 0 };

/** For chat1. */
const BAD_REQUESTS: BadRequest[] = [
  ['POST', '/_publish', { ...DRAFT, roomId: ROOM_BY_SEQUENCER.chat2 }, 400, 'wrong_node'],
  ['POST', '/_publish', { ...DRAFT, content: 1 }, 400, 'bad_request'],
  ['POST', '/_publish', { ...DRAFT, userId: '' }, 400, 'bad_request'],
  ['POST', '/_subscribe', { ...SUBSCRIPTION, server: 'chat3' }, 400, 'bad_request'],
  ['POST', '/_subscribe', { ...SUBSCRIPTION, after: -1 }, 400, 'bad_request'],
  ['POST', '/_subscribe', { ...SUBSCRIPTION, roomId: ROOM_BY_SEQUENCER.chat2 }, 400, 'wrong_node'],
  ['POST', '/_deliver', { messages: [1] }, 400, 'bad_request'],
  ['POST', '/_deliver', {}, 400, 'bad_request'],
  ['POST', '/_presence', { server: 'chat2', version: 1, presence: [{}] }, 400, 'bad_request'],
  ['POST', '/_presence', [], 400, 'bad_request'],
  ['GET', `/rooms/${ROOM_BY_SEQUENCER.chat1}/messages?after=x`, undefined, 400],
  ['GET', `/rooms/${'r'.repeat(129)}/messages`, undefined, 400],
];

async function bodyOf(context: CheckContext, server: string, path: string): Promise<UncheckedJson> {
  return (await context.node(server).call('GET', path)).body;
}

/** Sends a frame that must get an error with this code, and returns that error. */
function errorFor(client: ChatClient, frame: string | object, code: string): Promise<UncheckedJson> {
  const text = typeof frame === 'string' ? frame : JSON.stringify(frame);
  const what = text.slice(0, 80);
  return client.expectError(code, what, () => client.socket.sendRaw(text, what));
}

/** @param server where the user's first connection is; the second one is at chat1 */
function announcesOnce(server: string): Case {
  return {
    name: 'announces a user with two connections only once',
    settings: longTimeouts,
    async run(context) {
      const room = ROOM_BY_SEQUENCER.chat1;
      const watcher = await ChatClient.enter(context, 'chat1', 'watcher', room);
      const first = await ChatClient.connect(context, server, 'mia');
      assert.partialDeepStrictEqual((await first.join(room)).presence, [{ userId: 'mia', roomId: room }]);
      await watcher.sees('mia', room, 'online', 'she joined');
      const second = await ChatClient.enter(context, 'chat1', 'mia', room);
      first.socket.close();
      await context.elapse(SETTLED_MS);
      assert.deepEqual(watcher.view(room).statusesOf('mia'), ['online']);
      second.socket.close();
      await context.elapse(SETTLED_MS);
      assert.deepEqual(watcher.view(room).statusesOf('mia'), ['online', 'offline']);
    },
  };
}

const oneServer: Case[] = [
  announcesOnce('chat1'),
  {
    name: 'lists its rooms by name, and forgets those that are empty',
    settings: longTimeouts,
    async run(context) {
      const clients = [
        await ChatClient.enter(context, 'chat1', 'alice', 'general'),
        await ChatClient.enter(context, 'chat1', 'bob', 'general'),
        await ChatClient.enter(context, 'chat1', 'carol', 'elsewhere'),
      ];
      assert.deepEqual(await bodyOf(context, 'chat1', '/rooms'), [
        { roomId: 'elsewhere', users: 1 },
        { roomId: 'general', users: 2 },
      ]);
      for (const client of clients) client.socket.cut();
      await context.elapse(SETTLED_MS);
      assert.deepEqual(await bodyOf(context, 'chat1', '/rooms'), []);
    },
  },
  {
    name: "closes the connection of a client that doesn't read with 4002",
    settings: longTimeouts,
    async run(context) {
      const writer = await ChatClient.enter(context, 'chat1', 'writer', 'busy');
      const slow = await ChatClient.enter(context, 'chat1', 'slow', 'busy');
      slow.socket.pauseReading();
      for (let sent = 0; !writer.view('busy').statusesOf('slow').includes('offline'); sent++) {
        assert.ok(sent < 500, 'the server never gave up on the slow reader');
        await writer.say('busy', 'x'.repeat(60_000));
      }
      slow.socket.resumeReading();
      await slow.expectClosed(4002, 'the slow reader is told why it was dropped');
    },
  },
  {
    name: "says in a sentence what's wrong with a frame",
    settings: longTimeouts,
    async run(context) {
      const eve = await ChatClient.connect(context, 'chat1', 'eve');
      for (const [frame, code] of BAD_FRAMES) {
        assert.match((await errorFor(eve, frame, code)).message, /^.{8,}\.$/);
      }
      const sendBinary = () => eve.socket.sendRaw(Buffer.from('{"type":"ping"}'), 'a binary ping');
      const { message } = await eve.expectError('bad_frame', 'a binary ping', sendBinary);
      assert.equal(message, 'A frame must be text, not binary.');
    },
  },
  {
    name: 'responds to plain HTTP, and serves its page with a strict policy',
    settings: longTimeouts,
    async run(context) {
      await expectRefused(context, 'chat1', ['GET', '/nothing', undefined, 404]);
      await expectRefused(context, 'chat1', ['GET', '/ws', undefined, 426]);
      const { headers } = await context.node('chat1').call('GET', '/');
      assert.equal(headers['content-type'], 'text/html; charset=utf-8');
      assert.match(headers['content-security-policy']!, /default-src 'none'/);
    },
  },
  {
    name: 'exits with 0 while a client is connected',
    settings: longTimeouts,
    async run(context) {
      await ChatClient.enter(context, 'chat1', 'alice', 'general');
      assert.equal((await context.terminate('chat1')).exitCode, 0);
    },
  },
];

const twoServers: Case[] = [
  announcesOnce('chat2'),
  {
    name: 'describes a room in the same way at both servers',
    settings: longTimeouts,
    async run(context) {
      const roomId = ROOM_BY_SEQUENCER.chat2;
      await ChatClient.enter(context, 'chat1', 'alice', roomId);
      const bob = await ChatClient.enter(context, 'chat2', 'bob', roomId);
      await bob.sayMany(roomId, 51);
      await context.elapse(SETTLED_MS);
      for (const server of SERVERS) {
        const listed = { roomId, users: 2, sequenceNumber: 51, sequencer: 'chat2' };
        assert.deepEqual(await bodyOf(context, server, '/rooms'), [listed]);
        assert.equal((await bodyOf(context, server, '/health')).rooms[roomId], 'chat2');
        assert.equal((await bodyOf(context, server, `/rooms/${roomId}/messages`)).length, 50);
        const early = await ChatClient.connect(context, server, 'bob');
        assert.equal((await early.join(roomId, 99_999)).sequenceNumber, 51);
      }
    },
  },
  {
    name: 'says that a room is unavailable while its sequencer is dead',
    settings: shortPublishTimeout,
    async run(context) {
      const roomId = ROOM_BY_SEQUENCER.chat1;
      const far = await ChatClient.enter(context, 'chat2', 'far', roomId);
      await far.sayMany(roomId, 5);
      await context.faults.kill('chat1');
      const message = { type: 'message', roomId, content: 'meanwhile', clientMessageId: 'm' };
      const error = await errorFor(far, message, 'room_unavailable');
      assert.deepEqual([error.roomId, typeof error.retryAfterMs], [roomId, 'number']);
      await errorFor(far, { type: 'join', roomId, after: 3 }, 'room_unavailable');
      const history: BadRequest = ['GET', `/rooms/${roomId}/messages`, undefined, 503, 'room_unavailable'];
      assert.equal((await expectRefused(context, 'chat2', history)).headers['retry-after'], '1');
      // The join that failed didn't take the client out of the room.
      await context.faults.restart('chat1');
      assert.equal((await far.say(roomId, 'meanwhile', 'm')).sequenceNumber, 6);
      await far.upTo(roomId, 6);
    },
  },
  {
    name: 'shows a message once if the response to its delivery is lost',
    settings: shortPublishTimeout,
    async run(context) {
      const room = ROOM_BY_SEQUENCER.chat1;
      const near = await ChatClient.enter(context, 'chat1', 'near', room);
      const far = await ChatClient.enter(context, 'chat2', 'far', room);
      const delivery = { from: 'chat1', to: 'chat2', path: '/_deliver' };
      const interceptor = await context.proxy.intercept({ ...delivery, action: 'lose-response', times: 1 });
      await near.sayMany(room, 3);
      await context.elapse(SETTLED_MS);
      assert.equal((await interceptor.caught()).length, 1);
      assert.equal((await far.upTo(room, 3)).length, 3);
    },
  },
  {
    name: 'ignores a message that was cut off in the middle',
    settings: longTimeouts,
    async run(context) {
      const roomId = ROOM_BY_SEQUENCER.chat1;
      const bob = await ChatClient.enter(context, 'chat1', 'bob', roomId);
      const alice = await ChatClient.enter(context, 'chat2', 'alice', roomId);
      await bob.sees('alice', roomId, 'online', 'she joined');
      alice.socket.cutInMidFrame({ type: 'message', roomId, content: 'half', clientMessageId: '1' });
      await bob.sees('alice', roomId, 'offline', 'her connection broke');
      const back = await ChatClient.enter(context, 'chat2', 'alice', roomId);
      assert.equal((await back.say(roomId, 'whole')).sequenceNumber, 1);
      await bob.upTo(roomId, 1);
    },
  },
  {
    name: 'refuses invalid requests',
    settings: longTimeouts,
    async run(context) {
      for (const request of BAD_REQUESTS) await expectRefused(context, 'chat1', request);
    },
  },
];

const JOIN = { type: 'join', roomId: 'general' };

const firstStarter: Case = {
  name: "accepts clients, and says what's missing",
  settings: longTimeouts,
  async run(context) {
    const health = { id: 'chat1', status: 'ok', connections: 0 };
    const alice = await ChatClient.connect(context, 'chat1', 'alice', { silent: true });
    assert.equal((await errorFor(alice, JOIN, 'internal')).message, 'not implemented: join-leave');
    assert.equal((await errorFor(alice, { type: 'ping' }, 'internal')).message, 'not implemented: heartbeat');
    await errorFor(alice, { type: 'dance' }, 'unknown_type');
    alice.socket.close();
    await context.elapse(SETTLED_MS);
    assert.partialDeepStrictEqual(await bodyOf(context, 'chat1', '/health'), health);
  },
};

const secondStarter: Case = {
  name: "accepts clients, and says what's missing",
  settings: longTimeouts,
  async run(context) {
    const alice = await ChatClient.connect(context, 'chat1', 'alice', { silent: true });
    assert.equal((await errorFor(alice, JOIN, 'internal')).message, 'not implemented: catch-up');
    const { status, body } = await context.node('chat1').call('POST', '/_publish', DRAFT);
    assert.deepEqual([status, body.message], [500, 'not implemented: sequence']);
    assert.equal((await bodyOf(context, 'chat2', '/health')).status, 'ok');
  },
};

const six = { session: 6, services: ['chat1'] };
const seven = { session: 7, services: SERVERS };

export const chatGroups: CaseGroup[] = [
  { ...six, kind: 'snapshot', title: 'the chat of session 6', cases: oneServer },
  { ...six, kind: 'starter', title: 'the starter of session 6', cases: [firstStarter] },
  { ...seven, kind: 'snapshot', title: 'the chat of session 7', cases: twoServers },
  { ...seven, kind: 'starter', title: 'the starter of session 7', cases: [secondStarter] },
];
