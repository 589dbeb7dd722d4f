/** These schemas have their own file, so that the book's figures don't have to load valibot. */
import * as v from 'valibot';

const LINK_ENDS = { node: v.optional(v.string()), other: v.optional(v.string()) };

export const FaultSchema = v.variant('kind', [
  v.object({ kind: v.literal('kill'), node: v.string() }),
  v.object({ kind: v.literal('pause'), node: v.string() }),
  v.object({ kind: v.literal('slow'), node: v.string(), share: v.number() }),
  v.object({ kind: v.literal('isolate'), node: v.string() }),
  v.object({ kind: v.literal('partition'), groups: v.array(v.array(v.string())) }),
  v.object({ kind: v.literal('cut'), from: v.string(), to: v.string() }),
  v.object({ kind: v.literal('loss'), share: v.number(), ...LINK_ENDS }),
  v.object({ kind: v.literal('delay'), ms: v.number(), ...LINK_ENDS }),
]);

export const InjectedFaultSchema = v.intersect([
  FaultSchema,
  v.object({
    id: v.string(),
    /** Epoch ms. */
    at: v.number(),
    /** In words: "node2 paused". */
    what: v.string(),
  }),
]);
