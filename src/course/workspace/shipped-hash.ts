import { hash } from 'node:crypto';

/** The hash that `Progress.shipped` has for a text, in hex. */
export function sha256(text: string): string {
  return hash('sha256', text);
}
