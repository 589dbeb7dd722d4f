const RESYNC_MS = 5;

/** How far the wall clock has drifted from the steady clock since this process started, ms. */
let drift = 0;

/**
 * Epoch ms with three decimals. Later timestamps are never smaller, unless the machine's clock is adjusted in
 * between.
 */
export function now(): number {
  const steady = performance.timeOrigin + performance.now();
  const behind = Date.now() - steady;
  // Catches up after the machine slept or its clock was set.
  if (Math.abs(behind - drift) > RESYNC_MS) drift = behind;
  return Math.round((steady + drift) * 1_000) / 1_000;
}
