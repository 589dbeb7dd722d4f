/** Headers that apply to only one connection (RFC 9110, 7.6.1), and `expect`, which the proxy has already handled. */
const HOP_BY_HOP = new Set([
  'connection',
  'keep-alive',
  'proxy-authenticate',
  'proxy-authorization',
  'proxy-connection',
  'te',
  'trailer',
  'transfer-encoding',
  'upgrade',
  'expect',
]);

/**
 * The headers to forward, with their order and case unchanged.
 * @param raw alternating names and values, as in Node's `rawHeaders`
 */
export function endToEnd(raw: readonly string[]): string[] {
  const options: string[] = [];
  for (const [name, value] of pairs(raw)) {
    if (name.toLowerCase() !== 'connection') continue;
    for (const option of value.split(',')) options.push(option.trim().toLowerCase());
  }
  return without(raw, (name) => HOP_BY_HOP.has(name) || options.includes(name));
}

/** Sets one header. */
export function withHeader(headers: readonly string[], name: string, value: string): string[] {
  return [name, value, ...without(headers, (other) => other === name.toLowerCase())];
}

/** The first value of a header; undefined if there's none. @param name in lowercase */
export function headerValue(headers: readonly string[], name: string): string | undefined {
  const at = headers.findIndex((other, index) => index % 2 === 0 && other.toLowerCase() === name);
  return at < 0 ? undefined : headers[at + 1];
}

/** @param name in lowercase */
export function hasHeader(headers: readonly string[], name: string): boolean {
  return headerValue(headers, name) !== undefined;
}

/** Every message gets here, and `flat` is many times slower than a loop. @param isDropped gets names in lowercase */
function without(raw: readonly string[], isDropped: (name: string) => boolean): string[] {
  const kept: string[] = [];
  for (const [name, value] of pairs(raw)) if (!isDropped(name.toLowerCase())) kept.push(name, value);
  return kept;
}

function pairs(raw: readonly string[]): [string, string][] {
  const list: [string, string][] = [];
  for (let index = 0; index + 1 < raw.length; index += 2) list.push([raw[index]!, raw[index + 1]!]);
  return list;
}
