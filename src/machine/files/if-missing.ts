/** There's nothing at the path, or a part of it is a file rather than a folder. */
const MISSING = ['ENOENT', 'ENOTDIR'];

/**
 * Makes a handler for `catch`, for a file or a folder that doesn't have to exist:
 * `await readdir(folder).catch(ifMissing([]))`. It rethrows any other error, such as a denied permission.
 */
export function ifMissing<T>(fallback: T): (error: unknown) => T {
  return (error) => {
    if (MISSING.includes((error as NodeJS.ErrnoException).code ?? '')) return fallback;
    throw error;
  };
}
