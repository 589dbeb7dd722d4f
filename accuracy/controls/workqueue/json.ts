// Parsing and validation. Anything that's wrong with a request is thrown as a Refusal.

export type Fields = Record<string, unknown>;

const MAX_DEPTH = 500;

export class Refusal extends Error {
  readonly status: number;
  readonly code: string;

  constructor(status: number, code: string, message: string) {
    super(message);
    this.status = status;
    this.code = code;
  }
}

export function badField(name: string, expected: string): never {
  throw new Refusal(400, 'bad_request', `"${name}" must be ${expected}.`);
}

export function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** JSON.parse accepts any depth, but JSON.stringify would overflow the stack later. */
function fits(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return levels > 0 && Object.values(value).every((child) => fits(child, levels - 1));
}

function parse(raw: Buffer): unknown {
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(raw));
  } catch {
    throw new Refusal(400, 'bad_json', "The body isn't JSON.");
  }
}

export function fields(raw: Buffer): Fields {
  const body = parse(raw);
  if (!fits(body, MAX_DEPTH)) throw new Refusal(400, 'bad_json', 'The body is nested too deeply.');
  return isObject(body) ? body : badField('body', 'an object');
}

export function text(body: Fields, name: string): string {
  const value = body[name];
  return typeof value === 'string' && value !== '' ? value : badField(name, 'a non-empty string');
}

/** The same text for the same JSON, regardless of the order of its fields. */
export function canonical(value: unknown): string {
  return JSON.stringify(value, (_key, child: unknown) =>
    isObject(child) ? Object.fromEntries(Object.entries(child).sort(([a], [b]) => (a < b ? -1 : 1))) : child,
  );
}
