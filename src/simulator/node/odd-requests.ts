import { METHODS, maxHeaderSize } from 'node:http';
import { hasHeader, headerValue } from '../../stack/proxy/headers.ts';
import type { WholeRequest } from '../world/network.ts';

/** Unless a program says otherwise, Node sends a body in chunks, except with these methods. */
const NOT_CHUNKED = ['GET', 'HEAD', 'DELETE', 'OPTIONS'];

/**
 * A simulated server gets each request whole, and never parses it. So only live nodes can show what becomes of a request
 * that a parser might refuse.
 * @returns what's odd about it, as `Unsimulated.what`; undefined if nothing is
 */
export function oddityOf({ method, url, headers, body }: WholeRequest): string | undefined {
  if (!METHODS.includes(method)) return `the method ${method}`;
  if (/[^!-~]/.test(url)) return "a path that isn't percent-encoded";
  if (url.length + headers.join(': ').length > maxHeaderSize)
    return `headers of more than ${maxHeaderSize} bytes`;
  const isChunked = !NOT_CHUNKED.includes(method) || hasHeader(headers, 'transfer-encoding');
  const length = headerValue(headers, 'content-length') ?? (isChunked ? body.length : 0);
  return Number(length) === body.length
    ? undefined
    : "a request whose Content-Length isn't its body's size in bytes";
}
