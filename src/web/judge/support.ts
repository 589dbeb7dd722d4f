import type { Language } from '../../course/lessons/languages.ts';

/** The smallest module of WebAssembly: its magic number, and its version. */
const EMPTY_MODULE = new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]);

const INSTEAD = 'so use another browser, or continue on your computer.';

/** @returns one sentence if this browser can't judge code in this language */
export function whyUnsupported(language: Language): string | undefined {
  // These are the newest features that the judge uses.
  if (!('any' in AbortSignal && 'withResolvers' in Promise && 'groupBy' in Map))
    return `The checks need at least Chrome 119, Firefox 124, or Safari 17.4, ${INSTEAD}`;
  if (throws(() => new Function('')))
    return `This browser doesn't let the page run your code (eval is blocked), ${INSTEAD}`;
  if (language === 'python' && throws(() => new WebAssembly.Module(EMPTY_MODULE)))
    return 'Python needs WebAssembly, which this browser blocks, so choose TypeScript, or continue on your computer.';
  return undefined;
}

/** Whether calling this function ends in an error. */
export function throws(attempt: () => unknown): boolean {
  try {
    attempt();
    return false;
  } catch {
    return true;
  }
}
