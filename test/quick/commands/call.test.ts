import type { ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { json } from '../../support/dsc.ts';
import type { CallOutput } from '../../support/outputs.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';

/** Starts nodes of which node2 responds with the request that it got. */
async function withEcho() {
  const nodes = await madeUpNodes('3');
  nodes.respond('node2', async (request, response) => {
    const { method, url, headers } = request;
    const got = { method, url, client: headers['x-client-id'], body: await text(request) };
    response.writeHead(201, { 'x-session-token': 'abc' }).end(JSON.stringify({ got }));
  });
  return nodes;
}

test('the named node gets the fields, query, and headers, or exactly the body of --data', async () => {
  const { run } = await withEcho();
  const { stdout, stderr } = await run('call node2 put /kv/a value=1 data.n:=2 limit==5 X-Client-Id:ann');
  expect(JSON.parse(stdout).got).toEqual({
    method: 'PUT',
    url: '/kv/a?limit=5',
    client: 'ann',
    body: '{"value":"1","data":{"n":2}}',
  });
  expect(stderr).toMatch(/^PUT http.*\/kv\/a\?limit=5 -> 201 in \d+ ms, X-Session-Token: abc$/);

  expect(json<CallOutput>(await run('call node2 POST /raw --data {n}... --json'))).toMatchObject({
    node: 'node2',
    status: 201,
    body: { got: { body: '{n}...' } },
  });
});

test('--only shows the named fields, or the whole response if it has none of them', async () => {
  const { run } = await withEcho();
  expect((await run('call node2 GET /a --only url method')).stdout).toBe(
    '{ "got": { "method": "GET", "url": "/a" } }',
  );
  expect((await run('call node2 GET /a --only value')).stdout).toContain('"body": ""');
});

test('--repeat numbers the path, the items, and the body', async () => {
  const { run } = await withEcho();
  const sent = async (words: string) => {
    const { stdout } = await run(`call node2 PUT ${words} --repeat 2 --json`);
    return stdout.split('\n').map((line) => JSON.parse(line).body.got);
  };
  expect(await sent('/k{n} n:={n}')).toMatchObject([
    { url: '/k1', body: '{"n":1}' },
    { url: '/k2', body: '{"n":2}' },
  ]);
  expect(await sent('/k -d v{n}')).toMatchObject([{ body: 'v1' }, { body: 'v2' }]);
});

test("with --every, a request doesn't wait for the response to the one before it", async () => {
  const { run, respond } = await madeUpNodes('3');
  const waiting: ServerResponse[] = [];
  respond('node2', (_, response) => {
    waiting.push(response);
    if (waiting.length === 3) for (const each of waiting) each.end('done');
  });
  expect(await run('call node2 GET /slow --repeat 3 --every 1ms')).toMatchObject({
    exitCode: 0,
    stdout: 'done\ndone\ndone',
  });
  expect(await run('call node2 GET /slow --every 1ms')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('--every works only with --repeat'),
  });
});

test("a request without a response fails the command, but doesn't stop the other requests", async () => {
  const { run } = await madeUpNodes('3');
  await run('chaos kill node3');
  const { exitCode, stderr } = await run('call node3 GET /health --repeat 2');
  expect(exitCode).toBe(3);
  expect(stderr.match(/node3 didn't respond to GET \/health/g)).toHaveLength(2);
  expect(stderr).toContain("the node isn't running");
});
