import type { UncheckedJson } from '../../src/verify/authoring.ts';

/** Parses a text. Returns undefined if it isn't JSON. */
export function parseJson(text: string | null | undefined): UncheckedJson {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
}
