import { fromModule } from '../host.ts';

/* What the wire needs of `node:http`. */

export const createServer = fromModule('http', 'createServer');
export const request = fromModule('http', 'request');

/** In a simulated world, each request has a connection of its own. */
export class Agent {}
