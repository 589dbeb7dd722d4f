import { join } from 'node:path';
import open from 'open';
import { atomicWrite, PRIVATE } from './files/atomic-write.ts';
import { isWindows } from './system.ts';

/**
 * Opens a URL in the user's browser.
 * @param url only with characters that need no escaping in HTML
 * @param privateIn if the URL contains a secret, a folder. Other users can read command lines, so the browser
 *   gets a private page in this folder that leads to the URL.
 * @throws Error if the page can't be written, or there's no way to start a browser
 */
export async function openInBrowser(url: string, privateIn?: string): Promise<void> {
  // Windows hides command lines from other users.
  const isWindowsBrowser = isWindows || process.env.WSL_DISTRO_NAME !== undefined;
  // A dev container has only one user, whose browser can't read its files.
  const isDevContainer = process.env.REMOTE_CONTAINERS || process.env.CODESPACES;
  if (privateIn === undefined || isWindowsBrowser || isDevContainer) return void (await open(url));
  const page = join(privateIn, 'open.html');
  const html = `<!DOCTYPE html><meta http-equiv="refresh" content="0; url=${url}"><a href="${url}">${url}</a>\n`;
  await atomicWrite(page, html, PRIVATE);
  await open(page);
}
