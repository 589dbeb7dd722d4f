/* What the stack and its proxy import in a page, in place of what they import in Node. */
import { fromModule } from '../host.ts';

// node:crypto. Ids depend on the world's seed.
export { createHash } from './hash.ts';
export const randomUUID = fromModule('crypto', 'randomUUID');
export const timingSafeEqual = (one: Buffer, other: Buffer): boolean => one.equals(other);

// node:timers/promises
export const setTimeout = /* @__PURE__ */ fromModule('timers/promises', 'setTimeout');

// node:http. In a simulated world, each request has a connection of its own.
export const createServer = fromModule('http', 'createServer');
export const request = fromModule('http', 'request');
export class Agent {}

// Pages run only our own code, whose headers are valid.
export function validateHeaderName(): void {}
export function validateHeaderValue(): void {}

// Never used in a page: names are ports there, and no check plays a node.
export const lookup = undefined;
export class FakePeerCalls {
  dropAll(): void {}
}
