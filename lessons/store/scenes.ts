import * as fc from 'fast-check';
import { json } from '../shared/inputs.ts';

/** Not a whole number, so that nothing else happens at the same moment. */
export const DISK_MS = 10.3;

/** Compares two moments, ms. */
export const isBefore = (a: number, b: number) => a < b - 0.1;

/** Any JSON, but often the same string, so that the value doesn't always change. */
export const value = fc.oneof({ withCrossShrink: true }, fc.constant<unknown>('a'), json, json);

/** What a client does to a key: it writes a value, or deletes the key. */
export const change = fc.oneof(
  { withCrossShrink: true },
  value.map((value) => ({ value, deleted: false })),
  fc.constant({ value: null, deleted: true }),
);
