/** A model of session 10's store, for bad days. */
import { isDeepStrictEqual } from 'node:util';
import type { CheckContext, NodeResponse } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { UNAVAILABLE } from '../shared/repeat-until.ts';
import { below, oneOf, type RandomSource, streamOf } from '../shared/rng.ts';
import { padded, timeoutOf } from '../shared/swarm.ts';
import { headersOf, KeyValues, type Numbered, pathOf } from './key-values.ts';

const SHORT_TIMEOUT_MS = 1_000;
const CLIENTS = 3;
/** More than the 64 KiB that many buffers hold. */
const MAX_VALUE_BYTES = 70_000;
/** Pairs of different keys. */
const ALIKE_KEYS = [
  ['\u00eb', 'e\u0308'],
  ['a', 'A'],
  ['a/b', 'a%2Fb'],
  ['a b?', 'a+b?'],
];
/** Values as JSON. In each row, some are equal, and the others only look like it. */
const ALIKE_VALUES = [
  ['1', '1.0', 'true', '"1"'],
  ['0', 'false', '""', 'null'],
  ['[1]', '[1.0]', '[true]', '[1,1]'],
  ['{"a":1,"b":2}', '{"b":2,"a":1}', '{"a":1}', '{"a":true,"b":2}'],
  ['"\u00eb"', '"\\u00eb"', '"e\u0308"'],
];
/** How far a client's next number can be from its last one. Some clients use a clock. */
const GAPS = [1, 9, 3e9, 2e12];

interface Request {
  method: string;
  key: string;
  /** The body, as JSON. */
  raw?: string;
  numbered?: Numbered;
  /** The status and the fields that the response must have, and why. */
  expected: Record<string, unknown>;
  why: string;
  /** Whether it changes the key, to `expected.value`. */
  writes?: boolean;
  /** That value, as it's spelled in JSON. */
  json?: string;
  /** If it's a repetition: the first result. */
  first?: NodeResponse;
}

/**
 * A few clients that take turns using two keys of their own. They number their writes, and repeat each request until
 * it has a result. So the model always knows what the keys hold, and exactly what each response has to be.
 */
export class StoreModel {
  /** How many requests have had a result. */
  size = 0;
  readonly #context: CheckContext;
  readonly #rng: RandomSource;
  readonly #name: string;
  readonly #keys: readonly string[];
  readonly #held = new Map<string, { value: unknown; json: string; version: number }>();
  /** By client: its latest write, which expects the result that it got the first time. */
  readonly #latest = new Map<string, Request>();
  /** By key: the response to its last write. */
  readonly #written = new Map<string, NodeResponse>();
  #version = 0;
  #pending: Request | undefined;

  constructor(context: CheckContext) {
    const name = context.unique('k');
    this.#context = context;
    this.#name = name;
    this.#rng = streamOf(context, name);
    const endings = context.turnsOn('keys that look alike') ? oneOf(this.#rng, ALIKE_KEYS) : ['x', 'y'];
    this.#keys = endings.map((ending) => `${name}${ending}`);
  }

  /** Sends the request that has no result yet, or else a new one. @returns whether it has a result now */
  async step(node: string): Promise<boolean> {
    this.#pending ??= this.#choose();
    const { method, key, raw, numbered, json, writes, expected } = this.#pending;
    const timeoutMs = timeoutOf(this.#context, SHORT_TIMEOUT_MS);
    const options = { timeoutMs, ...(raw && { raw }), ...(numbered && { headers: headersOf(numbered) }) };
    const { response } = await this.#context.node(node).try(method, pathOf(key), undefined, options);
    if (!response || UNAVAILABLE.includes(response.status)) return false;
    this.#expect(this.#pending, response, node);
    const { version } = response.body;
    if (writes) this.#version = version;
    if (writes) this.#written.set(key, response);
    if (writes && json) this.#held.set(key, { value: expected.value, json, version });
    else if (writes) this.#held.delete(key);
    if (numbered && expected.error !== 'stale_request') {
      const again = {
        expected: { ...expected, ...(writes && { version }) },
        writes: false,
        first: this.#pending.first ?? response,
      };
      const why = 'the client is repeating its latest request, which gets the same result as before';
      this.#latest.set(numbered.client, { ...this.#pending, ...again, why });
    }
    this.#pending = undefined;
    this.size += 1;
    return true;
  }

  /** Once all nodes are healthy: expects them to remember every client, and each copy to be up to date. */
  async expectAll(nodes: readonly string[]): Promise<void> {
    const finish = async (request: Request | undefined) => {
      this.#pending = request;
      const node = oneOf(this.#rng, nodes);
      if (request)
        await this.#context.eventually(`${describe(request, node)} gets a result`, () => this.step(node));
    };
    await finish(this.#pending);
    for (const request of this.#latest.values()) await finish(request);
    for (const key of this.#keys) {
      await finish(this.#read(key));
      await new KeyValues(this.#context).expectLocal(
        nodes,
        key,
        this.#held.get(key)?.value,
        'the last write',
      );
    }
  }

  #choose(): Request {
    const key = oneOf(this.#rng, this.#keys);
    const client = `${this.#name}-client${1 + below(this.#rng, CLIENTS)}`;
    const latest = this.#latest.get(client);
    const last = latest?.numbered?.request ?? -1;
    const chance = this.#rng.random();
    if (chance < 0.25) return this.#read(key);
    if (chance < 0.4 && latest) return latest;
    if (chance < 0.45 && last > 0) {
      const numbered = { client, request: oneOf(this.#rng, [0, last - 1]) };
      const expected = { status: 409, error: 'stale_request' };
      return {
        method: 'DELETE',
        key,
        numbered,
        expected,
        why: `the client has already made request ${last}`,
      };
    }
    const gap = this.#context.turnsOn('large request numbers', 3) ? oneOf(this.#rng, GAPS) : 1;
    return { key, numbered: { client, request: last + gap }, ...this.#write(key) };
  }

  #read(key: string): Request {
    const held = this.#held.get(key);
    const expected = held ? { status: 200, value: held.value, version: held.version } : { status: 404 };
    return { method: 'GET', key, expected, why: "that's what the last acknowledged write left" };
  }

  #write(key: string): Omit<Request, 'key'> {
    const held = this.#held.get(key);
    const why = held ? `the key holds ${brief(held.value)}` : "the key doesn't exist";
    const current = held && { value: held.value, version: held.version };
    const refused = { why, expected: { status: 409, error: 'mismatch', exists: Boolean(held), ...current } };
    const done = (json: string) => ({
      why,
      json,
      writes: true,
      expected: { status: 200, value: JSON.parse(json) },
    });
    const text = padded(this.#context, `v${this.size}`, MAX_VALUE_BYTES);
    const isAlike = this.#context.turnsOn('values that look alike') && below(this.#rng, 4) > 0;
    const json = isAlike ? oneOf(this.#rng, oneOf(this.#rng, ALIKE_VALUES)) : JSON.stringify(text);
    const chance = this.#rng.random();
    if (chance < 0.1 && held) return { method: 'DELETE', why, writes: true, expected: { status: 200 } };
    if (chance < 0.3) return { method: 'PUT', raw: `{"value":${json}}`, ...done(json) };
    if (chance < 0.55) {
      const before = held ? held.value : '';
      const result = typeof before === 'string' ? done(JSON.stringify(before + text)) : refused;
      return { method: 'POST', raw: JSON.stringify({ append: text }), ...result };
    }
    const own = held?.json ?? 'null';
    const guess = oneOf(
      this.#rng,
      ALIKE_VALUES.find((row) => row.includes(own)) ?? [own, own, 'null', '"v"'],
    );
    const fits = guess === 'null' ? !held : isDeepStrictEqual(JSON.parse(guess), held?.value);
    return { method: 'PUT', raw: `{"value":${json},"expected":${guess}}`, ...(fits ? done(json) : refused) };
  }

  #expect(request: Request, response: NodeResponse, node: string): void {
    const { method, key, expected, why, writes, first } = request;
    const got = { ...response.body, status: response.status };
    const wrong = Object.keys(expected).find((name) => !isDeepStrictEqual(got[name], expected[name]));
    if (!wrong && (!writes || (Number.isInteger(got.version) && got.version > this.#version))) return;
    const wanted = wrong ? `the ${wrong} ${brief(expected[wrong])}` : `a version above ${this.#version}`;
    const how = {
      expected: `${describe(request, node)} gets ${wanted}, because ${wrong ? why : 'it comes after that write'}`,
      seen: `${response.status} ${brief(response.body)}`,
      about: { values: [key] },
      conclusive: true,
    };
    if (first) {
      const impact = `a client repeats a write of ${key}, and gets a different result`;
      this.#context.broken({ ...how, impact, shownBy: [first, response] });
    }
    const written = this.#written.get(key);
    if (written && method === 'GET' && [200, 404].includes(response.status)) {
      const impact = `a read of ${key} at ${node} doesn't return what the last acknowledged write left`;
      this.#context.broken({ ...how, impact, shownBy: [written, response] });
    }
    this.#context.broken({ ...how, shownBy: [response] });
  }
}

function describe({ method, key, raw, numbered }: Request, node: string): string {
  const body = raw && raw.length > 60 ? `${raw.slice(0, 60)}...` : raw;
  const number = numbered && `(request ${numbered.request} of ${numbered.client})`;
  return [method, pathOf(key), body, number, `at ${node}`].filter(Boolean).join(' ');
}
