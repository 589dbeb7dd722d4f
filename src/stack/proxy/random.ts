/**
 * Seeded pseudo-random numbers (mulberry32, public domain): the same seed gives the same numbers on every
 * machine.
 * @param purpose different purposes get different numbers from the same seed
 * @returns a function that returns 0 <= x < 1
 */
export function seededRandom(seed: number, purpose?: string): () => number {
  let state = (purpose === undefined ? seed : seed ^ hash(purpose)) >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
}

/** FNV-1a, 32 bits. */
function hash(text: string): number {
  let value = 0x811c9dc5;
  for (const byte of Buffer.from(text)) value = Math.imul(value ^ byte, 0x01000193);
  return value >>> 0;
}
