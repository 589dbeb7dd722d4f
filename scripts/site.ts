/**
 * Builds the book with its editors into dist/site, and serves it on this machine.
 *   node scripts/site.ts [--build-only] [--port n]
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parseArgs } from 'node:util';
import sirv from 'sirv';
import { buildSite } from '../src/book/site/build-site.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { UserError } from '../src/machine/user-error.ts';

/** A browser keeps a reader's code under the site's address, so the port has to be the same every time. */
const PORT = '4173';

const { values } = parseArgs({
  options: { 'build-only': { type: 'boolean' }, port: { type: 'string', default: PORT } },
});
const folder = packagePath('dist', 'site');
try {
  await buildSite(folder, console.log);
  console.log(`The site is in ${folder}`);
  if (!values['build-only']) await serve();
} catch (error) {
  if (!(error instanceof UserError)) throw error;
  console.error([error.message, error.why, error.fix].filter(Boolean).join('\n'));
  process.exitCode = error.exitCode;
}

async function serve(): Promise<void> {
  const server = createServer(sirv(folder, { dev: true }));
  try {
    await once(server.listen(Number(values.port), '127.0.0.1'), 'listening');
  } catch (cause) {
    throw new UserError(`The site can't be served on port ${values.port}.`, {
      code: 'port-taken',
      why: (cause as Error).message,
      fix: 'Stop the program that uses that port, or choose another: npm run site -- --port 4174',
    });
  }
  console.log(`Open http://127.0.0.1:${(server.address() as AddressInfo).port}/ (Ctrl-C stops the server)`);
}
