import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { rethrowIfBug } from '../../machine/bugs.ts';
import { httpRequest } from '../../stack/http.ts';

// Anyone on this machine can connect to the book's server, so its address starts with a secret:
// `http://127.0.0.1:<port>/<secret>/`. A cookie wouldn't do, because browsers send it to every port.

/** The only path that needs no secret. With `?challenge=`, the server responds with `proof`. */
export const PROOF_PATH = '/proof';

const RESPONSE_WITHIN_MS = 3_000;

/** 96 random bits, as 16 characters that are safe in a URL. */
export function newSecret(): string {
  return randomBytes(12).toString('base64url');
}

/** Compares digests in constant time, so that the timing reveals nothing about the secret. */
export function isSecret(text: string, secret: string): boolean {
  const digest = (each: string) => createHash('sha256').update(each).digest();
  return timingSafeEqual(digest(text), digest(secret));
}

/** Shows that a server knows the secret, without revealing it. */
export function proof(secret: string, challenge: string): string {
  return createHmac('sha256', secret).update(challenge).digest('hex');
}

/**
 * Whether the book is being served at this address. Someone else's program might have its port by now, so the
 * secret isn't sent.
 * @param url with the secret, and without a trailing slash
 */
export async function isServed(url: string): Promise<boolean> {
  const { origin, pathname } = new URL(url);
  const challenge = newSecret();
  const options = { timeoutMs: RESPONSE_WITHIN_MS };
  const response = await httpRequest('GET', `${origin}${PROOF_PATH}?challenge=${challenge}`, options).catch(
    rethrowIfBug,
  );
  return response?.body.toString() === proof(pathname.slice(1), challenge);
}

/**
 * The relative link from a page to the book's root. With relative links, pages don't have to contain the secret.
 * @param pathname the page's path in the book: `/fundamentals/01-what-is-ds.html` gives `../`
 */
export function pathToRoot(pathname: string): string {
  return '../'.repeat(pathname.split('/').length - 2);
}
