import type { Language } from '../../course/lessons/languages.ts';

/** The smallest module of WebAssembly: its magic number, and its version. */
const EMPTY_MODULE = new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]);

const INSTEAD = 'so use another browser, or continue on your computer.';

/** @returns one sentence if this browser can't judge code in this language */
export function whyUnsupported(language: Language): string | undefined {
  // `JSON.rawJSON` is the newest feature that the judge uses.
  if (!('rawJSON' in JSON)) return `This browser is too old to run the checks, ${INSTEAD}`;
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
