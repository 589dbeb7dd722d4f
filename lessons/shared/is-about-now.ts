const A_YEAR_MS = 365 * 86_400_000;

/** Whether this is the current time in epoch ms. Clocks may differ, and days may have passed, but the unit must be right. */
export function isAboutNow(time: unknown): time is number {
  return typeof time === 'number' && Math.abs(time - Date.now()) < A_YEAR_MS;
}
