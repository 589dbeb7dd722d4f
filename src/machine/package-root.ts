import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** A checkout runs `src/`. The published package runs `dist/src/`. */
const built = import.meta.filename.endsWith('.js');

const root = join(import.meta.dirname, built ? '../../..' : '../..');

/** The extension of this package's own modules, for imports with a computed path. */
export const moduleExtension = built ? '.js' : '.ts';

/**
 * @param parts a path inside this package, e.g. `compose/01-queue`
 * @returns the absolute path
 */
export function packagePath(...parts: string[]): string {
  return join(root, ...parts);
}

/** The same as a URL, which `import` needs on Windows. */
export function packageUrl(path: string): string {
  return pathToFileURL(packagePath(path)).href;
}

/** The folder with the lessons' modules. */
export function lessonsPath(...parts: string[]): string {
  return built ? packagePath('dist', 'lessons', ...parts) : packagePath('lessons', ...parts);
}
