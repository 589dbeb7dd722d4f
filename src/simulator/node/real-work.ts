/** How many real operations are in progress. */
let underWay = 0;

/** Settles when the last operation has settled. */
let last: Promise<unknown> = Promise.resolve();

/** Whether a real operation is in progress, such as reading a file. Virtual time stands still until it's done. */
export function isWorking(): boolean {
  return underWay > 0;
}

/**
 * Stops virtual time until a real operation has settled. Operations settle in the order they started, so that
 * every run is the same.
 */
export async function standStill<T>(operation: Promise<T>): Promise<T> {
  const before = last;
  const settled = operation.then(
    () => before,
    () => before,
  );
  last = settled;
  underWay++;
  try {
    await settled;
    return await operation;
  } finally {
    underWay--;
  }
}
