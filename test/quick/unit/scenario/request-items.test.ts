import { expect, test } from 'vitest';
import { onlyFields, showJson } from '../../../../src/cli/commands/call.ts';
import { buildRequest, parseItems } from '../../../../src/scenario/request-items.ts';

test.each([
  [
    'to=node2 count:=3 n=3 ok:=true none:=null empty=',
    '{"to":"node2","count":3,"n":"3","ok":true,"none":null,"empty":""}',
  ],
  ['url=http://a:1/?b==c:=d', '{"url":"http://a:1/?b==c:=d"}'],
  ['data.op=sleep data[ms]:=5', '{"data":{"op":"sleep","ms":5}}'],
  ['nodes.0=a nodes[1]=b nodes[]=c', '{"nodes":["a","b","c"]}'],
  ['log.0.term:=1 log.0.index:=1 log.1.term:=2', '{"log":[{"term":1,"index":1},{"term":2}]}'],
  ['data:={"a":[]} data.a.0:=1 7=seven', '{"7":"seven","data":{"a":[1]}}'],
  ['__proto__.a=b constructor=c', '{"__proto__":{"a":"b"},"constructor":"c"}'],
])('%s is the body %s', (items, body) => {
  expect(JSON.stringify(parseItems(items.split(' ')).body)).toBe(body);
});

test('headers and query parameters make no body', () => {
  const { body, headers, query } = parseItems(['X-Client-Id:ann', 'X-Request-Id: 1', 'from==1', 'q==a&b']);
  expect([body, headers, String(query)]).toEqual([
    undefined,
    { 'x-client-id': 'ann', 'x-request-id': '1' },
    'from=1&q=a%26b',
  ]);
});

test.each([
  'hello',
  '=1',
  '{to:node2}',
  '{"to":"node2"}',
  'X-Name:コース',
  'a..b=1',
  'a[=1',
  'n:=one',
  'n:=',
  'a=1 a=2',
  'a=1 a.b=2',
  'a:=null a.b=2',
  'a.b=1 a=2',
  'a.0=1 a.b=2',
  'a.b=1 a[]=2',
  'a.1=1',
])('%s is a usage error', (items) => {
  const words = items.split(' ');
  expect(() => parseItems(words)).toThrow(
    expect.objectContaining({
      code: 'bad-item',
      exitCode: 2,
      message: expect.stringContaining(words.at(-1)!),
    }),
  );
});

const LOG = {
  id: 'a\n  b',
  entries: [
    { index: 1, command: null },
    { index: 2, command: { key: 'k' } },
  ],
  none: [],
};

test('JSON is broken into lines only where it has to be', () => {
  expect(showJson(LOG, 50).split('\n')).toEqual([
    '{',
    '  "id": "a\\n  b",',
    '  "entries": [',
    '    { "index": 1, "command": null },',
    '    { "index": 2, "command": { "key": "k" } }',
    '  ],',
    '  "none": []',
    '}',
  ]);
  for (let width = 1; width < 130; width++) expect(JSON.parse(showJson(LOG, width))).toEqual(LOG);
});

test('fields are found at any depth', () => {
  expect(onlyFields(LOG, ['command', 'none'])).toEqual({
    entries: [{ command: null }, { command: { key: 'k' } }],
    none: [],
  });
  expect(onlyFields(LOG, ['key'])).toEqual({ entries: [{ command: { key: 'k' } }] });
  expect(onlyFields(LOG, ['term'])).toBeUndefined();
});

test.each(['c#', 'a#b', 'DOMAIN\\ann', 'last '])('the key %j reaches the node whole', (key) => {
  const { path } = buildRequest({ method: 'PUT', path: `/kv/${key}`, items: [], data: undefined });
  expect(decodeURIComponent(new URL(`http://node1${path}`).pathname)).toBe(`/kv/${key}`);
});
