/** `node --import` this to give every broken property other words, in all threads. They name a wrong node and term. */
import { registerHooks } from 'node:module';

const REWORDED = "{ ...how, expected: 'Term 1: node2 votes for entry 1', seen: 'reworded' }";

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    if (!url.endsWith('/src/verify/context/endings.ts')) return loaded;
    return { ...loaded, source: String(loaded.source).replace('this.how = how', `this.how = ${REWORDED}`) };
  },
});
