import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../../src/machine/wait.ts';
import { proxyClient } from '../../../src/stack/proxy/client.ts';
import type { Interceptor, ProxyMessage } from '../../../src/stack/proxy/protocol.ts';
import {
  call,
  freePorts,
  type Handler,
  type RunningProxy,
  spawnProxy,
  startNode,
  startProxy,
} from '../../support/proxy.ts';

const WITHIN = { withinMs: 60_000 };
/** How long a message is delayed if a test has to do something while it's on its way. */
const ON_ITS_WAY_MS = 2_000;

/** Sends a request from node1 to node2 through the proxy. */
async function pair(handler?: Handler) {
  const node2 = await startNode(handler);
  const proxy = await startProxy({ 'node1>node2': node2.url });
  const send = (body = '{"n":1}', path = '/message') => call(proxy.url('node1', 'node2') + path, { body });
  return { node2, proxy, send };
}

/** Waits until the first message has this outcome. */
function outcome(proxy: RunningProxy, wanted: ProxyMessage['outcome']): Promise<ProxyMessage> {
  return until(async () => (await proxy.client.messages(0)).find((message) => message.outcome === wanted), {
    ...WITHIN,
    what: `a message with outcome ${wanted}`,
  });
}

function intercept(action: Interceptor['action'], more: Partial<Interceptor> = {}): Interceptor {
  return { from: 'node1', to: 'node2', times: 1, action, ...more };
}

/** A gate that makes a node's handler wait. */
function gate() {
  let open = () => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { open, opened };
}

test('method, path, query, headers, and body are forwarded unchanged in both directions', async () => {
  const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte));
  const { node2, proxy } = await pair(() => ({ status: 418, headers: { 'X-Back': 'b' }, body: bytes }));
  const url = `${proxy.url('node1', 'node2')}/a%20b//%2Fc;d?x=1&x=2&y=%C3%A4`;
  const { response } = call(url, {
    method: 'PUT',
    body: bytes,
    headers: { 'X-Mixed-Case': 'kept', Connection: 'close, X-Hop', 'X-Hop': 'dropped' },
  });
  const { status, headers, body } = await response;
  expect({ status, back: headers['x-back'], body }).toEqual({ status: 418, back: 'b', body: bytes });
  const [received] = node2.received;
  expect(received).toMatchObject({ method: 'PUT', path: '/a%20b//%2Fc;d?x=1&x=2&y=%C3%A4', body: bytes });
  expect(received!.rawHeaders).toContain('X-Mixed-Case');
  expect(received!.headers.host).toBe(`127.0.0.1:${node2.port}`);
  expect(received!.headers['x-hop']).toBeUndefined();
});

test('responses to HEAD, without a body, and in chunks are forwarded correctly', async () => {
  const { proxy } = await pair(({ path }) =>
    path === '/none' ? { status: 204 } : { headers: { 'Transfer-Encoding': 'chunked' }, body: 'in pieces' },
  );
  const url = proxy.url('node1', 'node2');
  expect(await call(`${url}/none`, { method: 'DELETE' }).response).toMatchObject({ status: 204 });
  expect((await call(`${url}/pieces`, { method: 'GET' }).response).body.toString()).toBe('in pieces');
  expect(await call(`${url}/pieces`, { method: 'HEAD' }).response).toMatchObject({
    status: 200,
    body: Buffer.alloc(0),
  });
});

test('a body of 3 MiB is forwarded, and one over 8 MiB is refused with 413', async () => {
  const { node2, send } = await pair(({ body }) => ({ body: String(body.length) }));
  const large = 3 * 1024 * 1024;
  expect((await send('x'.repeat(large)).response).body.toString()).toBe(String(large));
  const refused = await send('x'.repeat(9 * 1024 * 1024)).response.catch((error) => error.code);
  // The refusal can arrive before the upload ends, and then the caller sees a broken connection instead.
  expect([413, 'EPIPE', 'ECONNRESET']).toContain(refused.status ?? refused);
  expect(node2.received).toHaveLength(1);
});

test('the record has the request, the response, and the time of each step', async () => {
  const { proxy, send } = await pair(() => ({ status: 201, body: '{"reply":1}' }));
  const before = Date.now();
  await send('{"n":7}').response;
  const message = await outcome(proxy, 'responded');
  expect(message).toMatchObject({
    seq: 1,
    from: 'node1',
    to: 'node2',
    method: 'POST',
    path: '/message',
    body: '{"n":7}',
    status: 201,
    response: '{"reply":1}',
    faults: [],
  });
  const times = [before - 10, message.sentAt, message.deliveredAt, message.respondedAt, message.returnedAt];
  expect(times).toEqual([...times].sort((a, b) => a! - b!));
});

test('the record keeps the last 5,000 messages with 4 KiB of each body, and can be read starting at any message', async () => {
  const { proxy, send } = await pair();
  await send('x'.repeat(10_000)).response;
  expect((await proxy.onlyMessage()).body).toHaveLength(4_096);
  const url = `${proxy.url('node1', 'node2')}/message`;
  for (let sent = 0; sent < 5_100; sent += 100) {
    await Promise.all(Array.from({ length: 100 }, () => call(url, { body: '1' }).response));
  }
  const messages = await proxy.client.messages(0);
  expect([messages.length, messages[0]!.seq, messages.at(-1)!.seq]).toEqual([5_000, 102, 5_101]);
  expect((await proxy.client.messages(5_099)).map(({ seq }) => seq)).toEqual([5_100, 5_101]);
});

test("the record keeps fewer messages if they're large, and always the latest", async () => {
  const { proxy, send } = await pair(({ body }) => ({ body }));
  const large = 'x'.repeat(4_096);
  for (let sent = 0; sent < 1_200; sent += 100) {
    await Promise.all(Array.from({ length: 100 }, () => send(large).response));
  }
  const messages = await proxy.client.messages(0);
  expect(messages.length).toBe((8 * 1024 * 1024) / (2 * 4_096));
  expect(messages.map(({ seq }) => seq)).toEqual(
    messages.map((_, index) => 1_200 - messages.length + 1 + index),
  );
});

test('a cut request never arrives, even after healing, and its caller waits until then', async () => {
  const { node2, proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node1', to: 'node2', cut: true });
  const cut = send('{"n":"cut"}');
  expect(await outcome(proxy, 'request-lost')).toMatchObject({ deliveredAt: null, faults: ['cut'] });
  expect(cut.settled()).toBe(false);
  await proxy.client.heal();
  await expect(cut.response).rejects.toMatchObject({ code: 'ECONNRESET' });
  await send('{"n":"after"}').response;
  expect(node2.received.map(({ body }) => String(body))).toEqual(['{"n":"after"}']);
  expect(await proxy.client.rules()).toEqual([]);
});

test('undoing one fault leaves other faults on the same links in force', async () => {
  const { proxy, send } = await pair();
  const link = { from: 'node1', to: 'node2' };
  await proxy.client.setRule({ fault: 'slow', ...link, delayMs: 600_000 });
  const delayed = send();
  await until(async () => (await proxy.client.messages(0)).length === 1, { ...WITHIN, what: 'the request' });
  await proxy.client.setRule({ fault: 'slower', ...link, delayMs: 500_000 });
  await proxy.client.undo('slow');
  expect(await proxy.client.rules()).toEqual([{ ...link, delayMs: 500_000 }]);
  expect(delayed.settled()).toBe(false);
  await proxy.client.undo('slower');
  expect((await delayed.response).status).toBe(200);

  await proxy.client.setRule({ fault: 'cut', ...link, cut: true });
  await proxy.client.setRule({ fault: 'cut again', ...link, cut: true });
  await proxy.client.setRule({ fault: 'lossy', ...link, loss: 0.5 });
  const cut = send();
  const lost = async () => (await proxy.client.messages(0)).at(-1)?.outcome === 'request-lost';
  await until(lost, { ...WITHIN, what: 'the cut' });
  await proxy.client.undo('cut');
  expect(cut.settled()).toBe(false);
  await proxy.client.undo('cut again');
  await expect(cut.response).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(await proxy.client.rules()).toEqual([{ ...link, loss: 0.5 }]);
});

test('a cut in one direction stops requests that way, and responses to requests from the other side', async () => {
  const nodes = { node1: await startNode(), node2: await startNode() };
  const proxy = await startProxy({ 'node1>node2': nodes.node2.url, 'node2>node1': nodes.node1.url });
  await proxy.client.setRule({ from: 'node2', to: 'node1', cut: true });
  call(`${proxy.url('node1', 'node2')}/there`, { body: '{}' });
  call(`${proxy.url('node2', 'node1')}/back`, { body: '{}' });
  expect(await outcome(proxy, 'response-lost')).toMatchObject({
    path: '/there',
    status: 200,
    returnedAt: null,
  });
  expect(await outcome(proxy, 'request-lost')).toMatchObject({ path: '/back', deliveredAt: null });
  expect([nodes.node2.received.length, nodes.node1.received.length]).toEqual([1, 0]);
});

test("a request that's on its way during a cut is lost", async () => {
  const { node2, proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node1', to: 'node2', delayMs: ON_ITS_WAY_MS });
  send();
  await until(async () => (await proxy.client.messages(0)).length === 1, { ...WITHIN, what: 'the request' });
  await proxy.client.setRule({ from: 'node1', to: 'node2', cut: true });
  expect(await outcome(proxy, 'request-lost')).toMatchObject({
    delayMs: ON_ITS_WAY_MS,
    faults: [`delayed ${ON_ITS_WAY_MS} ms`, 'cut'],
  });
  expect(node2.received).toEqual([]);
});

test('a response that would arrive during a cut is lost, even if the request arrived before it', async () => {
  const { open, opened } = gate();
  const { node2, proxy, send } = await pair(async () => {
    await opened;
    return { body: 'late' };
  });
  const sent = send();
  await until(() => node2.received.length === 1, { ...WITHIN, what: 'the request to arrive' });
  await proxy.client.setRule({ from: 'node2', to: 'node1', cut: true });
  open();
  expect(await outcome(proxy, 'response-lost')).toMatchObject({ status: 200, faults: ['response cut'] });
  expect(sent.settled()).toBe(false);
});

test("a response that's on its way during a cut is lost", async () => {
  const { proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node2', to: 'node1', delayMs: ON_ITS_WAY_MS });
  const sent = send();
  await until(async () => (await proxy.client.messages(0))[0]?.respondedAt, {
    ...WITHIN,
    what: 'the response',
  });
  await proxy.client.setRule({ from: 'node2', to: 'node1', cut: true });
  const lost = await outcome(proxy, 'response-lost');
  expect(lost).toMatchObject({
    returnedAt: null,
    faults: [`response delayed ${ON_ITS_WAY_MS} ms`, 'response cut'],
  });
  expect(sent.settled()).toBe(false);
});

test('a cut stops requests to a fake peer, and to a callee that would refuse them', async () => {
  const { node2, proxy, send } = await pair();
  const { id } = await proxy.client.addInterceptor(intercept('fake-peer'));
  await proxy.client.setRule({ from: 'node1', to: 'node2', delayMs: ON_ITS_WAY_MS });
  const toFakePeer = send('1');
  await until(async () => (await proxy.client.messages(0)).length === 1, { ...WITHIN, what: 'the first' });
  node2.close();
  const refused = send('2');
  await until(async () => (await proxy.client.messages(0)).length === 2, { ...WITHIN, what: 'the second' });
  await proxy.client.setRule({ from: 'node1', to: 'node2', cut: true });
  const bothLost = async () => (await proxy.client.messages(0)).every((m) => m.outcome === 'request-lost');
  await until(bothLost, { ...WITHIN, what: 'both requests to be lost' });
  expect([toFakePeer.settled(), refused.settled()]).toEqual([false, false]);
  expect((await proxy.client.interceptor(id)).caught).toEqual([]);
});

test('loss 1 loses every request, and in the other direction every response', async () => {
  const { node2, proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node1', to: 'node2', loss: 1 });
  send();
  expect(await outcome(proxy, 'request-lost')).toMatchObject({ deliveredAt: null, faults: ['request lost'] });
  expect(node2.received).toHaveLength(0);
  await proxy.client.setRule({ from: 'node1', to: 'node2', loss: 0 });
  await proxy.client.setRule({ from: 'node2', to: 'node1', loss: 1 });
  send();
  expect(await outcome(proxy, 'response-lost')).toMatchObject({ status: 200, faults: ['response lost'] });
  expect(node2.received).toHaveLength(1);
});

test('the same seed loses the same messages of a link, whatever happens on other links, and another seed loses others', async () => {
  const node = await startNode();
  const proxy = await startProxy({ 'node1>node2': node.url, 'node3>node2': node.url });
  await proxy.client.setRule({ from: 'node1', to: 'node2', loss: 0.3 });
  await proxy.client.setRule({ from: 'node2', to: 'node1', loss: 0.3 });
  async function outcomes(seed: number, noise: number): Promise<string> {
    await proxy.client.seed(seed);
    const before = (await proxy.client.messages(0)).at(-1)?.seq ?? 0;
    for (let index = 0; index < 40; index++) {
      for (let other = 0; other < noise; other++) await call(`${proxy.url('node3', 'node2')}/`).response;
      const { giveUp } = call(`${proxy.url('node1', 'node2')}/${index}`);
      const path = `/${index}`;
      await until(
        async () =>
          (await proxy.client.messages(before)).find((m) => m.path === path && m.outcome !== 'waiting'),
        { ...WITHIN, what: `the effect of ${path}`, everyMs: 2 },
      );
      giveUp();
    }
    const messages = (await proxy.client.messages(before)).filter(({ from }) => from === 'node1');
    return messages.map((message) => message.outcome).join(' ');
  }
  const first = await outcomes(7, 0);
  expect(new Set(first.split(' '))).toEqual(new Set(['responded', 'request-lost', 'response-lost']));
  expect(await outcomes(7, 2)).toBe(first);
  expect(await outcomes(8, 0)).not.toBe(first);
});

test('each direction has its own delay', async () => {
  const { proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node1', to: 'node2', delayMs: 60 });
  await proxy.client.setRule({ from: 'node2', to: 'node1', delayMs: 120 });
  await send().response;
  const { sentAt, deliveredAt, respondedAt, returnedAt, faults } = await outcome(proxy, 'responded');
  // By the record's clock, a timer can fire a millisecond early.
  expect(deliveredAt! - sentAt).toBeGreaterThanOrEqual(58);
  expect(returnedAt! - respondedAt!).toBeGreaterThanOrEqual(118);
  expect(faults).toEqual(['delayed 60 ms', 'response delayed 120 ms']);
});

test('a delayed request arrives even if its caller has given up', async () => {
  const { node2, proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node1', to: 'node2', delayMs: ON_ITS_WAY_MS });
  const { giveUp } = send();
  await until(async () => (await proxy.client.messages(0)).length === 1, { ...WITHIN, what: 'the request' });
  giveUp();
  await until(() => node2.received.length === 1, { ...WITHIN, what: 'the late request' });
  const message = await until(
    async () => (await proxy.client.messages(0)).find((m) => m.respondedAt !== null),
    {
      ...WITHIN,
      what: 'the late response',
    },
  );
  expect(message).toMatchObject({ outcome: 'abandoned', status: 200, returnedAt: null });
  expect(message.faults).toContain('delivered after the caller gave up');
});

test('if a delayed request finds no one after its caller has given up, the record says so', async () => {
  const { proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node1', to: 'node2', delayMs: 600_000 });
  const { giveUp } = send();
  await outcome(proxy, 'waiting');
  giveUp();
  await outcome(proxy, 'abandoned');
  await proxy.client.retarget('node2', 'http://127.0.0.1:1');
  await proxy.client.heal();
  const { sentAt, dueAt, faults } = await outcome(proxy, 'unreachable');
  expect(dueAt! - sentAt).toBeLessThan(600_000);
  expect(faults).toEqual([expect.stringMatching(/^delayed \d{1,5} ms$/)]);
});

test('an interceptor delivers a request twice at the same time, and the caller gets one response', async () => {
  const { open, opened } = gate();
  const { node2, proxy, send } = await pair(async () => {
    // Responds only after both copies have arrived, so delivering them one by one would never end.
    if (node2.received.length === 2) open();
    await opened;
    return { body: 'same' };
  });
  await proxy.client.addInterceptor(intercept('duplicate'));
  expect((await send('{"n":2}').response).body.toString()).toBe('same');
  expect(node2.received.map(({ body }) => String(body))).toEqual(['{"n":2}', '{"n":2}']);
  expect((await outcome(proxy, 'responded')).faults[0]).toBe('delivered twice');
});

test('healing sends delayed and held messages immediately', async () => {
  const { proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node1', to: 'node2', delayMs: 600_000 });
  const delayed = send();
  await until(async () => (await proxy.client.messages(0)).length === 1, { ...WITHIN, what: 'the request' });
  await proxy.client.setRule({ from: 'node1', to: 'node2' });
  const { id } = await proxy.client.addInterceptor(intercept('hold-response'));
  const held = send();
  await caughtBy(proxy, id, 1);
  await proxy.client.heal();
  expect((await delayed.response).status).toBe(200);
  expect((await held.response).status).toBe(200);
});

async function caughtBy(proxy: RunningProxy, id: number, count: number): Promise<number[]> {
  return until(
    async () => {
      const { caught } = await proxy.client.interceptor(id);
      return caught.length === count && caught;
    },
    { ...WITHIN, what: `${count} messages in the interceptor` },
  );
}

test('lose-request loses exactly as many requests as it says', async () => {
  const { node2, proxy, send } = await pair();
  const { id } = await proxy.client.addInterceptor(intercept('lose-request', { times: 2 }));
  send('1');
  await caughtBy(proxy, id, 1);
  send('2');
  expect(await caughtBy(proxy, id, 2)).toEqual([1, 2]);
  await send('3').response;
  expect(node2.received.map(({ body }) => String(body))).toEqual(['3']);
  const outcomes = (await proxy.client.messages(0)).map((message) => message.outcome);
  expect(outcomes).toEqual(['request-lost', 'request-lost', 'responded']);
});

test('lose-response loses only the response, after the callee has handled the request', async () => {
  const { node2, proxy, send } = await pair();
  const { id } = await proxy.client.addInterceptor(intercept('lose-response'));
  const lost = send();
  await caughtBy(proxy, id, 1);
  expect(node2.received).toHaveLength(1);
  expect(await proxy.onlyMessage()).toMatchObject({
    outcome: 'response-lost',
    status: 200,
    returnedAt: null,
  });
  expect(lost.settled()).toBe(false);
  expect((await send().response).status).toBe(200);
});

test('an interceptor whose response never comes catches the next one', async () => {
  const { proxy, send, node2 } = await pair();
  const { port } = node2;
  node2.close();
  const { id } = await proxy.client.addInterceptor(intercept('lose-response'));
  await expect(send().response).rejects.toMatchObject({ code: 'ECONNRESET' });
  const again = createServer((_, response) => response.end()).listen(port, '127.0.0.1');
  onTestFinished(() => void again.close());
  await once(again, 'listening');
  send();
  expect(await caughtBy(proxy, id, 1)).toEqual([2]);
});

test("hold-request holds the request until it's released, and hold-response holds the response", async () => {
  const { node2, proxy, send } = await pair();
  const request = await proxy.client.addInterceptor(intercept('hold-request'));
  const first = send('1');
  await caughtBy(proxy, request.id, 1);
  await send('2').response;
  expect(node2.received.map(({ body }) => String(body))).toEqual(['2']);
  await proxy.client.releaseInterceptor(request.id);
  await first.response;
  expect(node2.received.map(({ body }) => String(body))).toEqual(['2', '1']);

  const response = await proxy.client.addInterceptor(intercept('hold-response'));
  const third = send('3');
  await caughtBy(proxy, response.id, 1);
  expect([node2.received.length, third.settled()]).toEqual([3, false]);
  await proxy.client.removeInterceptor(response.id);
  expect((await third.response).status).toBe(200);
  await expect(proxy.client.interceptor(response.id)).rejects.toMatchObject({ code: 'proxy-refused' });
});

test("a held request is lost if the link is cut when it's released", async () => {
  const { node2, proxy, send } = await pair();
  const { id } = await proxy.client.addInterceptor(intercept('hold-request'));
  send();
  await caughtBy(proxy, id, 1);
  await proxy.client.setRule({ from: 'node1', to: 'node2', cut: true });
  await proxy.client.releaseInterceptor(id);
  await outcome(proxy, 'request-lost');
  expect(node2.received).toEqual([]);
});

test('reset breaks the connection before the callee gets the request', async () => {
  const { node2, proxy, send } = await pair();
  await proxy.client.addInterceptor(intercept('reset'));
  await expect(send().response).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(await outcome(proxy, 'reset')).toMatchObject({ deliveredAt: null, faults: ['connection reset'] });
  expect(node2.received).toEqual([]);
});

test('an interceptor can match path and body, and never ends without a limit', async () => {
  const { node2, proxy, send } = await pair();
  const { id } = await proxy.client.addInterceptor(
    intercept('reset', { path: '/vote', contains: '"term":7', times: 0 }),
  );
  await send('{"term":7}', '/append').response;
  await send('{"term":6}', '/vote').response;
  for (let index = 0; index < 3; index++)
    await expect(send('{"term":7}', '/vote').response).rejects.toThrow();
  expect(node2.received).toHaveLength(2);
  expect((await proxy.client.interceptor(id)).caught).toEqual([3, 4, 5]);
});

test('after healing, an interceptor still knows what it caught, but catches nothing more', async () => {
  const { proxy, send } = await pair();
  const { id } = await proxy.client.addInterceptor(intercept('reset', { times: 0 }));
  await expect(send().response).rejects.toThrow();
  await proxy.client.heal();
  expect((await send().response).status).toBe(200);
  expect((await proxy.client.interceptor(id)).caught).toEqual([1]);
});

test("dsc responds in a node's place, and the node gets nothing", async () => {
  const { node2, proxy, send } = await pair();
  await proxy.client.addInterceptor(intercept('fake-peer', { times: 0 }));
  expect(await proxy.client.nextFakePeerCall('node2', 0)).toBeUndefined();
  const waiting = proxy.client.nextFakePeerCall('node2', 5_000);
  const first = send('{"term":3}');
  const message = await waiting;
  expect(message).toMatchObject({ from: 'node1', to: 'node2', body: '{"term":3}' });
  const longerThanTheRecord = JSON.stringify({ term: 4, value: 'x'.repeat(10_000) });
  const second = send(longerThanTheRecord);
  const next = await proxy.client.nextFakePeerCall('node2', 5_000);
  expect(next!.body).toBe(longerThanTheRecord);
  expect(await proxy.client.respondAsFakePeer(next!.seq, { status: 409, body: { no: 1 } })).toBe(true);
  expect(await proxy.client.respondAsFakePeer(message!.seq, { status: 200, body: { yes: 1 } })).toBe(true);
  expect((await first.response).body.toString()).toBe('{"yes":1}');
  expect(await second.response).toMatchObject({ status: 409, body: Buffer.from('{"no":1}') });
  expect(await proxy.client.respondAsFakePeer(message!.seq, { status: 200 })).toBe(false);
  expect(node2.received).toEqual([]);
});

test("a fake peer's response is subject to the faults of the other direction", async () => {
  const { proxy, send } = await pair();
  await proxy.client.addInterceptor(intercept('fake-peer'));
  await proxy.client.setRule({ from: 'node2', to: 'node1', cut: true });
  send();
  const message = await proxy.client.nextFakePeerCall('node2', 5_000);
  await proxy.client.respondAsFakePeer(message!.seq, { status: 200, body: {} });
  expect(await outcome(proxy, 'response-lost')).toMatchObject({ status: 200, returnedAt: null });
});

test("healing drops fake peer calls and breaks their callers' connections", async () => {
  const { proxy, send } = await pair();
  await proxy.client.addInterceptor(intercept('fake-peer'));
  const dropped = send();
  const message = await proxy.client.nextFakePeerCall('node2', 5_000);
  await proxy.client.heal();
  await expect(dropped.response).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(await proxy.client.respondAsFakePeer(message!.seq, { status: 200 })).toBe(false);
  expect((await proxy.onlyMessage()).outcome).toBe('reset');
});

test("if the callee refuses the connection, the caller's breaks, too", async () => {
  const { node2, proxy, send } = await pair();
  node2.close();
  await expect(send().response).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect(await outcome(proxy, 'unreachable')).toMatchObject({ deliveredAt: null, status: null });
});

test('if the callee dies during a request, the connection breaks, and the record says that the request arrived', async () => {
  const { node2, proxy, send } = await pair(() => {
    node2.server.closeAllConnections();
    return undefined;
  });
  await expect(send().response).rejects.toMatchObject({ code: 'ECONNRESET' });
  expect((await outcome(proxy, 'unreachable')).deliveredAt).not.toBeNull();
  expect(node2.received).toHaveLength(1);
});

test('a callee that hangs keeps a request even if the caller gives up, and can respond later', async () => {
  const { open, opened } = gate();
  let connectionLost = false;
  const { node2, proxy, send } = await pair(async () => {
    await opened;
    return { body: 'too late' };
  });
  node2.server.on('request', (request) => request.socket.once('close', () => (connectionLost = true)));
  const { giveUp } = send();
  await until(() => node2.received.length === 1, { ...WITHIN, what: 'the request to arrive' });
  giveUp();
  await outcome(proxy, 'abandoned');
  expect(connectionLost).toBe(false);
  open();
  await until(async () => (await proxy.onlyMessage()).response === 'too late', {
    ...WITHIN,
    what: 'the response',
  });
  expect(await proxy.onlyMessage()).toMatchObject({ outcome: 'abandoned', returnedAt: null });
});

test('200 simultaneous requests each get their own response', async () => {
  const { proxy, send } = await pair(({ body }) => ({ body }));
  const bodies = Array.from({ length: 200 }, (_, index) => `{"n":${index}}`);
  const responses = await Promise.all(bodies.map((body) => send(body).response));
  expect(responses.map(({ body }) => String(body))).toEqual(bodies);
  const messages = await proxy.client.messages(0);
  expect(messages.every(({ body, response }) => body === response)).toBe(true);
});

test('a caller can reuse its connection for many requests', async () => {
  const { proxy } = await pair();
  const responses = await Promise.all(
    Array.from({ length: 5 }, () => fetch(`${proxy.url('node1', 'node2')}/`, { method: 'POST', body: '{}' })),
  );
  expect(await Promise.all(responses.map((response) => response.json()))).toEqual(
    Array(5).fill({ ok: true }),
  );
});

test('the proxy survives malformed requests, huge headers, incomplete requests, and half-open connections', async () => {
  const { node2, proxy, send } = await pair();
  const junk = [
    'nonsense\r\n\r\n',
    `GET / HTTP/1.1\r\nHost: x\r\nX-Big: ${'y'.repeat(200_000)}\r\n\r\n`,
    'POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\nhello',
    'POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\nhalf',
    'CONNECT x:1 HTTP/1.1\r\nHost: x\r\n\r\n',
    'GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n',
  ];
  for (const text of junk) {
    const socket = connect({ port: proxy.port('node1', 'node2'), host: '127.0.0.1', allowHalfOpen: true });
    onTestFinished(() => void socket.destroy());
    socket.on('error', () => {});
    await once(socket, 'connect');
    socket.end(text);
  }
  for (let index = 0; index < 20; index++) {
    const socket = connect(proxy.port('node1', 'node2'), '127.0.0.1');
    socket.on('error', () => {});
    await once(socket, 'connect');
    socket.write('POST / HTTP/1.1\r\nHost: x\r\nContent-Le');
    socket.resetAndDestroy();
  }
  expect((await send('{"n":"fine"}').response).status).toBe(200);
  expect(node2.received.map(({ body }) => String(body))).toContain('{"n":"fine"}');
  expect(node2.received.map(({ body }) => String(body))).not.toContain('half');
});

test('without the right token, the control API does nothing', async () => {
  const { proxy } = await pair();
  const stranger = proxyClient({ url: proxy.controlUrl, token: 'wrong' });
  const ask = (path: string, authorization?: string) =>
    fetch(proxy.controlUrl + path, {
      method: 'POST',
      body: '[]',
      headers: authorization ? { authorization } : {},
    });
  for (const authorization of [undefined, 'Bearer wrong', proxy.token, `Bearer ${proxy.token}x`]) {
    expect((await ask('/call/messages', authorization)).status).toBe(401);
    expect((await ask('/call/heal', authorization)).status).toBe(401);
  }
  expect(await proxy.client.alive()).toBe(true);
  expect(await stranger.alive()).toBe(false);
  expect((await ask('/call/rules', `Bearer ${proxy.token}`)).status).toBe(200);
  await expect(stranger.rules()).rejects.toMatchObject({
    code: 'proxy-foreign',
  });
});

test('a node that has moved gets all messages at its new address, even those already on their way', async () => {
  const { node2, proxy, send } = await pair();
  const moved = await startNode(() => ({ body: 'moved' }));
  const { id } = await proxy.client.addInterceptor(intercept('hold-request'));
  const held = send('{"n":1}');
  await until(async () => (await proxy.client.interceptor(id)).caught.length === 1, {
    ...WITHIN,
    what: 'the interceptor',
  });
  await proxy.client.retarget('node2', moved.url);
  await proxy.client.releaseInterceptor(id);
  expect(String((await held.response).body)).toBe('moved');
  expect(String((await send('{"n":2}').response).body)).toBe('moved');
  expect(node2.received).toEqual([]);
});

test("calls that the control API doesn't know are refused", async () => {
  const { proxy } = await pair();
  const request = { method: 'POST', headers: { authorization: `Bearer ${proxy.token}` }, body: '[]' };
  for (const path of ['/call/nothing', '/call/constructor', '/rules'])
    expect((await fetch(proxy.controlUrl + path, request)).status, path).toBe(404);
  await expect(proxy.client.releaseInterceptor(9)).rejects.toMatchObject({ code: 'proxy-refused' });
});

test("SIGTERM ends the proxy immediately with code 0, and then the client says that it isn't responding", async () => {
  const { proxy, send } = await pair();
  await proxy.client.setRule({ from: 'node1', to: 'node2', cut: true });
  send();
  await outcome(proxy, 'request-lost');
  proxy.process.kill('SIGTERM');
  expect(await proxy.exit).toBe(0);
  expect(await proxy.client.alive()).toBe(false);
  await expect(proxy.client.rules()).rejects.toMatchObject({ name: 'UserError', code: 'proxy-silent' });
});

test('if a port is taken, the proxy prints one line and exits with 3', async () => {
  const node = await startNode();
  const [free = 0] = await freePorts(1);
  const control = { listenHost: '127.0.0.1', listenPort: free, token: 't' };
  const link = { from: 'a', to: 'b', target: node.url, listenHost: '127.0.0.1', listenPort: node.port };
  const { exit, output } = spawnProxy({ control, links: [link] });
  expect(await exit).toBe(3);
  expect(output()).toBe(`the proxy can't listen on 127.0.0.1:${node.port}: the port is taken\n`);
});
