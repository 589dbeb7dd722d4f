import { expect, test } from 'vitest';
import {
  readRequest,
  readResponse,
  requestText,
  responseText,
} from '../../../../../src/simulator/python/http-bytes.ts';

const body = Buffer.from('{"name":"Zoë"}');

test('messages stay the same when they are written as bytes and read again', () => {
  const request = { method: 'POST', url: '/kv/a?b=c', headers: ['Host', 'node1'], body };
  expect(readRequest(requestText(request))).toMatchObject({ method: 'POST', url: '/kv/a?b=c', body });
  const response = { status: 404, statusText: 'Not Found', headers: ['X-Id', '1'], body };
  expect(readResponse(responseText(response), 'GET', false)).toMatchObject({
    status: 404,
    statusText: 'Not Found',
    body,
  });
});

test('a message is complete with its last byte', () => {
  const text = requestText({ method: 'PUT', url: '/', headers: [], body });
  for (let length = 0; length < text.length; length++)
    expect(readRequest(text.slice(0, length))).toBeUndefined();
});

test('a response can come in chunks, or end with its connection', () => {
  const head = 'HTTP/1.1 200 OK\r\n';
  const chunks = `${head}Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n`;
  expect(readResponse(chunks, 'GET', false)?.body.toString()).toBe('abcde');
  expect(readResponse(chunks.slice(0, -2), 'GET', false)).toBeUndefined();
  expect(readResponse(`${head}\r\nabc`, 'GET', false)).toBeUndefined();
  expect(readResponse(`${head}\r\nabc`, 'GET', true)?.body.toString()).toBe('abc');
});

test.each(['HTTP/1.1 OK', '200 OK', 'HTTP/1.1 200 OK\r\nno colon', 'HTTP/1.1 200 OK\r\nKey: a\nb'])(
  'a response that begins with %j is malformed',
  (head) => expect(readResponse(`${head}\r\n\r\n{}`, 'GET', true)).toBeUndefined(),
);

test("what isn't a plain request is left to a real connection", () => {
  expect(readRequest('GET /ws HTTP/1.1\r\nUpgrade: websocket\r\n\r\n')).toBe('other');
  expect(readRequest('hello\n')).toBe('other');
});
