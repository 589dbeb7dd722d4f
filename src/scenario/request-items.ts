import { ExitCode, UserError } from '../machine/user-error.ts';

/** What the words after a request's path add to it. */
export interface RequestItems {
  /** Undefined if no item sets a field. */
  body: object | undefined;
  /** By name, in lowercase. */
  headers: Record<string, string>;
  query: URLSearchParams;
}

export interface Request {
  method: string;
  /** With the query. */
  path: string;
  headers: Record<string, string>;
  body: string | undefined;
}

/**
 * Builds a request from the words of `dsc call`. If there's `data`, that's the whole body.
 * @throws UserError if the words contradict each other, or one of them makes no sense
 */
export function buildRequest(typed: {
  method: string;
  path: string;
  items: readonly string[];
  data: string | undefined;
}): Request {
  const { method, path, items, data } = typed;
  const { body: fields, headers, query } = parseItems(items);
  if (fields && data !== undefined)
    throw misusedCall('The request has two bodies.', 'Use either --data or items such as to=node2.');
  if (!/^[a-z]+$/i.test(method))
    throw misusedCall(`"${method}" isn't a method.`, 'dsc call node1 GET /health');
  const body = data ?? (fields && JSON.stringify(fields));
  const more = query.size === 0 ? '' : `${path.includes('?') ? '&' : '?'}${query}`;
  // A URL would end at #, turn a backslash into a slash, and drop this whitespace.
  const escaped = path.replace(/[#\\\t\r\n]| $/g, encodeURIComponent);
  return {
    method: method.toUpperCase(),
    path: `${path.startsWith('/') ? '' : '/'}${escaped}${more}`,
    headers: { ...(body !== undefined && { 'content-type': 'application/json' }), ...headers },
    body,
  };
}

/** The first separator counts, so a value can contain any of them. */
const ITEM = /^(?<name>[^:=]+)(?<separator>:=|==|=|:)(?<value>.*)$/s;

/**
 * Reads HTTPie's way to write a request, which needs no quotes in any shell: `to=node2` is a string, `count:=3` is
 * JSON, `limit==5` goes into the query, and `X-Client-Id:ann` is a header. A field inside another is `data.n` or
 * `data[n]`, and an element of a list is `nodes.0` or `nodes[]`.
 * @throws UserError `bad-item` if an item has none of these forms, or contradicts an earlier one
 */
export function parseItems(items: readonly string[]): RequestItems {
  const request: RequestItems = { body: undefined, headers: {}, query: new URLSearchParams() };
  for (const item of items) {
    const { name = '', separator, value = '' } = ITEM.exec(item)?.groups ?? {};
    if (separator === '==') request.query.append(name, value);
    else if (separator === ':' && /^[\w-]+$/.test(name) && /^[ -~]*$/.test(value)) {
      request.headers[name.toLowerCase()] = value.trim();
    } else if (separator?.endsWith('=') && /^[^.[\]]+(\.[^.[\]]+|\[[^[\]]*\])*$/.test(name)) {
      const path = name.replaceAll(']', '').split(/[.[]/);
      request.body = put(
        request.body ?? {},
        path,
        separator === '=' ? value : json(value, item),
        item,
      ) as object;
    } else throw badItem(item, "It's not a field, a header, or a query parameter.");
  }
  return request;
}

/** Returns `parent` with the value at this path. Creates the objects and lists on the way. */
function put(parent: unknown, [key, ...rest]: readonly string[], value: unknown, item: string): unknown {
  if (key === undefined) {
    if (parent === undefined) return value;
  } else if (parent === undefined) {
    return put(/^\d*$/.test(key) ? [] : {}, [key, ...rest], value, item);
  } else if (Array.isArray(parent) && /^\d*$/.test(key)) {
    const index = key === '' ? parent.length : Number(key);
    if (index > parent.length)
      throw badItem(item, `The list's next element has the number ${parent.length}.`);
    return parent.toSpliced(index, 1, put(parent[index], rest, value, item));
  } else if (typeof parent === 'object' && parent !== null && !Array.isArray(parent) && key !== '') {
    const before = Object.hasOwn(parent, key) ? Reflect.get(parent, key) : undefined;
    return { ...parent, [key]: put(before, rest, value, item) };
  }
  throw badItem(item, 'An earlier item already gave this field a value.');
}

function json(text: string, item: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw badItem(item, 'After ":=" comes JSON, such as 3, true, or null. For a string, use "=".');
  }
}

function badItem(item: string, why: string): UserError {
  return new UserError(`dsc can't add "${item}" to the request.`, {
    code: 'bad-item',
    why,
    fix: 'dsc call --help',
    exitCode: ExitCode.usage,
  });
}

export function misusedCall(what: string, fix: string): UserError {
  return new UserError(what, { code: 'call-usage', fix, exitCode: ExitCode.usage });
}
